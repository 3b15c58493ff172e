// Package pluscal translates a PlusCal algorithm, in memory or into its file, and tells whether the translation that
// the file has is out of date.
//
// Two things can show that. One is a comparison with this package's translation. The other is the translator's CRC-32
// of the algorithm's syntax tree, printed after it has expanded macros, added labels, renamed what is ambiguous, and
// rewritten some statements in place. Neither takes comments or most changes of layout for edits.
package pluscal

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/syntax"
)

var (
	header    = regexp.MustCompile(`----[ \t]*MODULE\b`)
	beginning = regexp.MustCompile(`--(fair\s+)?algorithm\b`)
	optionSet = regexp.MustCompile(`PlusCal\s+options\s*\(([^)]*)\)`)
	recorded  = regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(givenOptions) + `(.*)`)
	opening   = regexp.MustCompile(`^(\{|variables?|define|macro|procedure|process|fair|begin)$`)
	code      = regexp.MustCompile(`:=|\bend\s+algorithm\b`)
	oldSyntax = regexp.MustCompile(`^1\.[0-4]$`)
	markers   = regexp.MustCompile(`(?m)\\\*+ *(BEGIN +TRANSLATION.*)\n((?s:.*?))^.*\bEND +TRANSLATION`)
	ofTree    = regexp.MustCompile(`(?i)ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*"([0-9a-f]+)"`)
	ofText    = regexp.MustCompile(`(?i)ch(?:ec)?ksum\(tla\+?\)\s*=\s*"([0-9a-f]+)"`)
	numbered  = regexp.MustCompile(`(?m)^((\w+?)\d+)(?:\(self\))? ==`)
	wrapped   = regexp.MustCompile(`^ +(?:"` + assertionFailed + `|\w+(?:, \w+)*(?:,| ?>>)?$)`)
)

// givenOptions begins the line of a translation that records the options on the translator's command line.
const givenOptions = `\* Translated with: `

// options are what a file says about the translation of its algorithm.
type options struct {
	fair           bool   // --fair algorithm
	option         string // wf, sf, wfNext, nof or empty
	root           string // of the labels that are added
	old            bool   // the language before version 1.5
	noDoneDisjunct bool
	label          bool // missing labels are added
	termination    bool
	repair         bool   // see Reader.Repair
	given          string // those of the command line, which the others override
}

// read returns the first module of a file, and the options and the tokens of its algorithm, if it has one. That is the
// first mention of --algorithm that is followed by code, whether or not the code is valid.
func read(file string) (module [2]int, o options, tokens []token) {
	return readWith(file, strings.TrimSpace(submatch(recorded, file)))
}

// readWith is read with the options of a command line, in place of those that the file's translation was made with.
func readWith(file, given string) (module [2]int, o options, tokens []token) {
	start := header.FindStringIndex(file)
	if start == nil || !strings.Contains(file, "algorithm") {
		return module, o, nil
	}
	module = [2]int{start[0], len(file)}
	if m, err := syntax.Parse(&source.File{Text: file}); err == nil {
		module[1] = m.End
	}
	from := module[0]
	if !beginning.MatchString(file[from:module[1]]) { // it may also come before or after the module
		from = 0
	}
	o = options{root: "Lbl_", given: given}
	words := strings.Fields(strings.NewReplacer(",", " ", "-", " ").Replace(given + " " + submatch(optionSet, file)))
	for k, word := range words {
		switch previous := words[max(0, k-1)]; {
		case k > 0 && previous == "labelRoot":
			o.root = word
		case previous == "version" && oldSyntax.MatchString(word):
			o.old = true
		case among(word, "wf sf wfNext nof"):
			o.option = word
		case word == "termination":
			o.option, o.termination = cmp.Or(o.option, "wf"), true
		case among(word, "label reportLabels"):
			o.label = true
		case word == "noDoneDisjunct":
			o.noDoneDisjunct = true
		}
	}
	mentions := beginning.FindAllStringSubmatchIndex(file[from:], maxMentions) // prose may mention the word
	for k, begin := range mentions {
		found, end := scan(file, from+begin[1]), len(file)
		if k+1 < len(mentions) {
			end = from + mentions[k+1][0]
		}
		if len(found) < 2 || found[1].pos.end > end {
			continue
		}
		end = min(end, found[len(found)-1].pos.end)
		if opening.MatchString(found[1].text) || code.MatchString(file[found[0].pos.end:end]) {
			o.fair = begin[2] >= 0
			return module, o, found
		}
	}
	return module, o, nil
}

// maxMentions limits the places that are tried as the beginning of the algorithm.
const maxMentions = 8

func submatch(pattern *regexp.Regexp, text string) string {
	if m := pattern.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// DefaultValue is the constant that a variable without an initial value has.
const DefaultValue = "defaultInitValue"

// translation is the text that belongs between the lines BEGIN TRANSLATION and END TRANSLATION.
type translation struct {
	*algorithm
	text    string
	origins []origin
	spec    int // the offset of Spec, from which on no text has an origin
}

// translate returns the translation of the tokens of an algorithm in a file. Its errors are of type *source.Error.
func translate(file *source.File, tokens []token, o options) (*translation, error) {
	if tokens == nil {
		return nil, source.Errorf(source.Pos{File: file}, "the file has no PlusCal algorithm")
	}
	a, err := parse(tokens, o)
	if errors.Is(err, errTooLarge) {
		return nil, source.Unsupported(tokens[0].pos.in(file), "a PlusCal algorithm of this size or depth")
	}
	f, _ := errors.AsType[*fault](err)
	if f != nil {
		return nil, source.Errorf(f.pos.in(file), "%s", f.message)
	}
	if a.fault == nil && !a.mayAddLabels() {
		a.fault = a.unlabelled
	}
	g, t := newGenerator(a, o.old), &translation{algorithm: a}
	t.text, t.origins = layOutWithOrigins(strings.Join(g.definitions(), newline+newline) + newline + newline)
	if a.fault != nil {
		return nil, source.Errorf(a.fault.pos.in(file), "%s", a.fault.message)
	}
	t.spec = len(t.text)
	t.text += layOut(g.spec(o.option)) + "\n"
	if g.terminates() {
		t.text += "\nTermination == <>(" + g.done() + ")\n"
	}
	return t, nil
}

func (s span) in(file *source.File) source.Pos {
	return source.Pos{File: file, Start: s.start, End: s.end}
}

// Status says how the translation in a file relates to its algorithm.
type Status int

// The results of Check.
const (
	Current       Status = iota // also if there is no algorithm or no translation
	Edited                      // only the translation was edited
	OtherFairness               // the fairness was edited, or given on the translator's command line
	StaleFairness               // only the fairness was edited
	Different                   // the algorithm, the translation or both were edited
	Stale                       // only the algorithm was edited
)

// Check returns the status of the translation in a file.
func Check(file string) Status {
	if !strings.Contains(file, "TRANSLATION") {
		return Current
	}
	module, o, tokens := read(file)
	m := markers.FindStringSubmatchIndex(file[module[0]:module[1]])
	if m == nil || tokens == nil {
		return Current
	}
	text := file[module[0]:]
	sums, translation := strings.ToLower(text[m[2]:m[3]]), text[m[4]:m[5]]
	tree, untouched := submatch(ofTree, sums), isUntouched(translation, submatch(ofText, sums))
	if o.old || o.fair && tree == checksum("fair") { // which translators after 1.7.4 give every fair algorithm
		tree = ""
	}
	theirs, sameTree := outlineOf(translation), false
	certain := untouched && theirs.definitions != nil
	// The file need not record the translator's options, or its version, so any of them may explain what it has.
	for _, o.root = range roots(o.root, translation, tokens) {
		a, err := parse(tokens, o)
		if errors.Is(err, errTooLarge) {
			return Different
		} else if err != nil {
			break // the translator would not have accepted it either
		}
		g := newGenerator(a, theirs.hasPC)
		ours := outlineOf(layOut(strings.Join(g.definitions(), newline)))
		same := ours.definitions != nil && slices.Equal(ours.definitions, theirs.definitions)
		explains := func(option string) bool { return same && outlineOf(layOut(g.spec(option))).spec == theirs.spec }
		if explains(o.option) {
			return Current
		}
		sameTree = tree != "" && a.hasChecksum(tree)
		certain = certain && (same || !g.doubtful)
		if sameTree && !untouched {
			return Edited
		} else if sameTree && !same {
			return Current
		}
		if (sameTree || tree == "") && slices.ContainsFunc([]string{"wf", "sf", "wfNext", "nof"}, explains) {
			// Whoever writes fairness in the algorithm does not give it on the command line.
			stated := o.fair || slices.ContainsFunc(tokens, func(t token) bool { return t.text == "fair" })
			if stated && untouched {
				return StaleFairness
			}
			return OtherFairness
		}
		if sameTree || a.added == 0 {
			break
		}
	}
	if certain || untouched && tree != "" && !sameTree {
		return Stale
	}
	return Different
}

// maxRoots limits the prefixes that are tried for the labels that the translator adds.
const maxRoots = 8

// roots returns the stated prefix of added labels, and those of the numbered actions that the algorithm does not name.
func roots(stated, translation string, tokens []token) []string {
	all, written := []string{stated}, map[string]bool{}
	for _, t := range tokens {
		written[t.text] = true
	}
	for _, m := range numbered.FindAllStringSubmatch(translation, -1) {
		for _, root := range []string{m[2], m[1][:len(m[1])-1]} { // which may end with a digit
			if !written[m[1]] && !slices.Contains(all, root) && len(all) < maxRoots {
				all = append(all, root)
			}
		}
	}
	return all
}

// isUntouched reports whether a translation has a checksum, perhaps but for the spaces that editors remove: the
// translator leaves one where it breaks a list of variables or an assertion.
func isUntouched(translation, sum string) bool {
	lines := strings.Split(strings.ReplaceAll(translation, "\r", ""), "\n")
	if checksum(strings.Join(lines, "")) == sum {
		return true
	}
	for k := 1; k < len(lines); k++ {
		if strings.HasSuffix(lines[k-1], ",") && wrapped.MatchString(lines[k]) {
			lines[k-1] += " "
		}
	}
	return checksum(strings.Join(lines, "")) == sum
}

func (a *algorithm) hasChecksum(sum string) bool {
	return slices.ContainsFunc([]string{"unfair", "wf", "sf"}, func(fairness string) bool {
		return checksum(a.text(fairness, true)) == sum || checksum(a.text(fairness, false)) == sum
	})
}

func checksum(text string) string { return fmt.Sprintf("%x", crc32.ChecksumIEEE([]byte(text))) }
