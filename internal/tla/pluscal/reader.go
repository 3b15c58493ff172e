package pluscal

// This file puts a translation into its module: in memory, or in the text of the file.

import (
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

// Reader parses modules. It translates an algorithm in memory if its file has no translation, or if the checksums
// show that only the algorithm was edited.
type Reader struct {
	// Legacy makes it translate nothing.
	Legacy bool
	// Unsure makes it also translate an algorithm that may or may not be newer than its translation.
	Unsure bool
	// Repair makes it translate every algorithm, and restore the caller's parameters in a call before a return, which
	// pcal.trans fails to do.
	Repair bool
	// Algorithms lists those of the modules that were parsed.
	Algorithms []Algorithm
}

// Algorithm describes the algorithm of a module.
type Algorithm struct {
	File   *source.File
	Status Status // of the translation in the file
	// The other fields are set if it was translated in memory.
	Translation string
	LostOption  bool // only the translation in the file has fairness
	// Owners gives the process or procedure of each label, as in "process Worker".
	Owners map[string]string

	pitfalls []pitfall
}

var (
	fairness = regexp.MustCompile(`\b[WS]F_vars\(`)
	comments = regexp.MustCompile(`\\\*.*|(?s:\(\*.*?\*\))`)
	skipped  = regexp.MustCompile(`"(?:\\.|[^"\\\n])*"|\\\*.*|\(\*`)
	brackets = regexp.MustCompile(`\(\*|\*\)`)
)

// slot is the place of a translation in a file.
type slot struct {
	span           // of the text to replace, which includes the markers
	found     bool // there are markers, or there is a comment with the algorithm
	marked    bool
	sums, old string // the rest of the first marker, and the text between the two
}

func (s slot) empty() bool { return strings.TrimSpace(comments.ReplaceAllString(s.old, "")) == "" }

// slotOf returns the lines between the markers in a module, or else the end of the comment that has an offset.
func slotOf(file string, module [2]int, algorithm int) slot {
	text := file[module[0]:module[1]]
	if m := markers.FindStringSubmatchIndex(text); m != nil {
		rest, _, _ := strings.Cut(text[m[1]:], "\n")
		end := m[1] + len(strings.TrimSuffix(rest, "\r"))
		return slot{span{module[0] + m[0], module[0] + end}, true, true, text[m[2]:m[3]], text[m[4]:m[5]]}
	}
	for at := module[0]; at < min(algorithm, module[1]); {
		m := skipped.FindStringIndex(file[at:module[1]])
		if m == nil || at+m[0] > algorithm {
			break
		}
		at += m[1]
		if m[1]-m[0] != 2 || file[at-2:at] != "(*" {
			continue
		}
		for depth := 1; depth > 0; {
			if m = brackets.FindStringIndex(file[at:]); m == nil {
				return slot{}
			}
			depth += nesting(strings.Trim(file[at+m[0]:at+m[1]], "*"))
			at += m[1]
		}
		if at > algorithm {
			return slot{span: span{at, at}, found: true}
		}
	}
	return slot{}
}

// isOwnSpec reports whether a module without markers has a specification of its own, beside an algorithm.
func isOwnSpec(file *source.File) bool {
	m, err := syntax.Parse(file)
	return err == nil && slices.ContainsFunc(m.Units, func(u *syntax.Unit) bool { return u.Kind == syntax.Variables }) &&
		slices.ContainsFunc(m.Units, func(u *syntax.Unit) bool { return among(u.Name, "Init Next Spec vars") })
}

// Parse is like syntax.Parse. Positions in a translation that it makes are those of the algorithm.
func (r *Reader) Parse(file *source.File) (*syntax.Module, error) {
	module, o, tokens := read(file.Text)
	if tokens == nil {
		return syntax.Parse(file)
	}
	a, s := Algorithm{File: file}, slotOf(file.Text, module, tokens[0].pos.start)
	defer func() { r.Algorithms = append(r.Algorithms, a) }()
	if !s.empty() {
		a.Status = Check(file.Text)
	}
	missing := s.found && s.empty() && !isOwnSpec(file)
	tried := r.Unsure && a.Unsure(true) || r.Repair && s.found
	outdated := a.Status == Stale || a.Status == StaleFairness
	if r.Legacy || !missing && !outdated && !tried {
		if !s.empty() && (a.Status == Current || a.Status == OtherFairness) {
			a.pitfalls = pitfallsOf(tokens, o, s.old)
		}
		return syntax.Parse(file)
	}
	o.repair, o.label = r.Repair, o.label || tried // the translator may have had this option
	t, err := translate(file, tokens, o)
	if err != nil {
		return nil, err
	}
	a.Translation, a.Owners, a.pitfalls = t.text, t.owners(), t.pitfalls
	a.LostOption = fairness.MatchString(s.old) && !fairness.MatchString(t.text)
	return t.parse(file, s)
}

// parse parses a module with the translation in its slot.
func (t *translation) parse(file *source.File, s slot) (*syntax.Module, error) {
	whole := &source.File{Name: file.Name, Text: file.Text[:s.start] + "\n" + t.text + file.Text[s.end:]}
	generated := &source.File{Name: file.Name + " (translation)", Text: t.text}
	from, to := s.start+1, s.start+1+len(t.text)
	of := func(offset int) span { // the byte at an offset of whole
		switch k := sort.Search(len(t.origins), func(k int) bool { return from+t.origins[k].offset > offset }); {
		case offset < from:
			return span{offset, offset + 1}
		case offset >= to:
			return span{offset - to + s.end, min(offset-to+s.end+1, len(file.Text))}
		case k == 0:
			return t.pos
		default:
			return t.origins[k-1].span
		}
	}
	return syntax.ParseGenerated(whole, func(at source.Pos) source.Pos {
		if at.Start >= from+t.spec && at.End <= to {
			return source.Pos{File: generated, Start: at.Start - from, End: at.End - from}
		}
		first := of(at.Start)
		if at.End == at.Start {
			return span{first.start, first.start}.in(file)
		}
		return span{first.start, max(first.end, of(at.End-1).end)}.in(file)
	})
}

// owners returns Algorithm.Owners.
func (t *translation) owners() map[string]string {
	all := map[string]string{}
	for kind, units := range map[string][]*unit{"process ": t.processes, "procedure ": t.procedures} {
		for _, u := range units {
			for _, s := range u.steps {
				all[s.label] = kind + u.name
			}
		}
	}
	return all
}

// Write returns the text of a file with the translation of its algorithm, and the checksums that TLC expects. It
// refuses to replace a translation that may have been edited.
func Write(file *source.File) (string, error) {
	module, o, tokens := read(file.Text)
	t, err := translate(file, tokens, o)
	if err != nil {
		return "", err
	}
	return t.write(file, slotOf(file.Text, module, tokens[0].pos.start), false)
}

// Overwrite is Write as pcal.trans does it: with the options of a command line, and whatever translation the file has.
// It also returns the lines that pcal.trans puts into the configuration, other than SPECIFICATION.
func Overwrite(file *source.File, given []string) (text, statements string, err error) {
	module, o, tokens := readWith(file.Text, strings.Join(given, " "))
	t, err := translate(file, tokens, o)
	if err != nil {
		return "", "", err
	}
	if o.termination {
		statements += "PROPERTY Termination\n"
	}
	if t.needsDefault {
		statements += "CONSTANT " + DefaultValue + " = " + DefaultValue + "\n"
	}
	text, err = t.write(file, slotOf(file.Text, module, tokens[0].pos.start), true)
	return text, statements, err
}

var commentOrWord = regexp.MustCompile(`(?s:\(\*.*?\*\))|\\\*.*|\w+`)

// losesEdit reports whether replacing the translation by next may discard something that the user wrote.
func (s slot) losesEdit(next string) bool {
	dense := func(text string) string { return strings.Join(strings.Fields(text), "") }
	if sum := submatch(ofText, strings.ToLower(s.sums)); sum != "" {
		return !isUntouched(s.old, sum) && dense(s.old) != dense(next)
	}
	// A translator that wrote no checksum also laid out its definitions differently.
	isLost := func(part string) bool { return !strings.Contains(dense(next), dense(part)) }
	return !reflect.DeepEqual(outlineOf(s.old), outlineOf(next)) ||
		slices.ContainsFunc(commentOrWord.FindAllString(s.old, -1), isLost)
}

func (t *translation) write(file *source.File, s slot, force bool) (string, error) {
	if t.given != "" {
		t.text += "\n" + givenOptions + t.given + "\n"
	}
	switch {
	case !s.found || s.empty() && isOwnSpec(file):
		return "", source.Errorf(t.pos.in(file),
			`the translation has no place; add the lines \* BEGIN TRANSLATION and \* END TRANSLATION to the module, `+
				"around the definitions that it replaces")
	case !force && !s.empty() && s.losesEdit(t.text):
		return "", source.Errorf(span{s.start, s.start + 1}.in(file), "this translation may have been edited by hand; "+
			"to replace it, delete the lines between BEGIN TRANSLATION and END TRANSLATION")
	}
	if _, err := t.parse(file, s); err != nil {
		return "", err
	}
	tree := "fair" // as the translator has it
	if !t.fair {
		tree = t.algorithm.text("unfair", true)
		if among(t.option, "wf sf") {
			tree = t.algorithm.text(t.option, true)
		}
	}
	text := fmt.Sprintf("\\* BEGIN TRANSLATION (chksum(pcal) = %q /\\ chksum(tla) = %q)\n%s\n\\* END TRANSLATION",
		checksum(tree), checksum(strings.ReplaceAll(t.text, "\n", "")), t.text)
	if rest, _, _ := strings.Cut(file.Text[s.end:], "\n"); strings.TrimSpace(rest) != "" {
		text += "\n"
	}
	if !s.marked {
		text = "\n" + text
	}
	if strings.Contains(file.Text, "\r\n") {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	return file.Text[:s.start] + text + file.Text[s.end:], nil
}

// Unsure reports whether the algorithm and its translation differ, and nothing shows which is newer. Fairness matters
// only to properties.
func (a Algorithm) Unsure(properties bool) bool {
	return a.Status == Different || a.Status == OtherFairness && properties
}

// Warning returns what a user must know about the text that was checked, or "". Fairness matters only to properties.
func (a Algorithm) Warning(properties bool) string {
	const option = "a comment such as PlusCal options (wf)"
	name := filepath.Base(a.File.Name)
	checked := "the translation in " + name + " was checked, and "
	switch changed := "the PlusCal algorithm in " + name + " was checked, not its outdated translation; "; {
	case a.Translation != "" && a.LostOption && properties:
		return changed + "if its fairness was an option of the translator, record that in " + option
	case a.Translation != "" && a.Status != Current:
		return changed + "--translate updates that"
	case a.Status == Edited:
		return checked + "it was edited, so that it differs from the PlusCal algorithm"
	case a.Status == Different:
		return checked + "it differs from the PlusCal algorithm; to check the algorithm, delete the translation"
	case a.Status == OtherFairness && properties:
		return checked + "its fairness differs from the PlusCal algorithm's; delete the translation, " +
			"or record the translator's option in " + option
	}
	return ""
}
