package proof

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing/fstest"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// A self-contained write-up names its instances in INSTANCE lines, and its CHECKED paragraphs are its obligations. The
// code declares nothing.
var instanceLine = regexp.MustCompile("(?m)^[ \t]*" + markInstance + "[\\s\u00a0]*`([^`\n]+)`\\.?")

const misplacedInstance = markInstance + " lines must be in a paragraph without other text, before the first lemma"

// SelfContained reports whether the write-up names its own instances.
func (d *Document) SelfContained() bool { return len(d.instances) > 0 }

// instanceBlock reads a top-level block if it consists of INSTANCE lines, and reports whether it does.
func (r *reader) instanceBlock(n ast.Node) bool {
	if n.Kind() != ast.KindParagraph || r.claim != nil {
		return false
	}
	text := markdown(n, r.source)
	if strings.TrimSpace(instanceLine.ReplaceAllString(text, "")) != "" {
		return false
	}
	for _, m := range instanceLine.FindAllStringSubmatch(text, -1) {
		r.instances = append(r.instances, m[1])
	}
	return true
}

// ModelOf returns the model that the first INSTANCE line of a write-up names, or "" if it has no such line.
func ModelOf(source []byte) string {
	if m := instanceLine.FindStringSubmatch(string(source)); m != nil {
		if words := strings.Fields(m[1]); len(words) > 0 {
			return words[0]
		}
	}
	return ""
}

// Adopt returns a copy of the entry whose written proof is the given write-up. The name is a file name without a
// directory. If the write-up has INSTANCE lines, its obligations are those that it cites; otherwise they are those
// that the entry declares.
func Adopt(e *catalog.Entry, name string, source []byte) (*catalog.Entry, error) {
	d, err := Parse(source)
	var p catalog.Proof
	switch {
	case err != nil:
	case !utf8.Valid(source):
		err = errEncoding
	case d.SelfContained():
		p.Obligations, err = d.obligations(e)
	case e.Proof != nil && ModelOf(source) == "":
		p = *e.Proof
	case ModelOf(source) != "":
		err = errors.New(misplacedInstance)
	default:
		err = fmt.Errorf("expected a paragraph such as %s `%s` before the first lemma", markInstance, e.Name)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	p.Files, p.File = fstest.MapFS{name: {Data: source}}, name
	adopted := *e
	adopted.Proof = &p
	if copied := catalog.CopyOf(e); copied != nil {
		own := *copied
		own.InheritsProof = false
		catalog.SetCopy(&adopted, &own)
	}
	return &adopted, nil
}

// obligations returns the obligations that the write-up cites, on its instances.
func (d *Document) obligations(e *catalog.Entry) (all []catalog.Obligation, err error) {
	if _, err := d.selection(e); err != nil {
		return nil, err
	}
	var scopes []catalog.Scope
	for _, words := range d.instances {
		s, err := parseScope(e, words)
		if err != nil {
			return nil, fmt.Errorf("%s `%s`: %w", markInstance, words, err)
		}
		if !slices.Equal(omitted(e, words), d.omitted(e)) {
			return nil, fmt.Errorf("%s `%s`: expected the same --%s in all lines", markInstance, words, withoutFlag)
		}
		scopes = append(scopes, s)
	}
	for _, c := range d.citations() {
		if !slices.ContainsFunc(all, func(o catalog.Obligation) bool { return o.Name() == c.Obligation }) {
			all = append(all, parseObligation(c.Obligation, scopes))
		}
	}
	return all, nil
}

// parseScope reads a model and its constants as they are written on the command line.
func parseScope(e *catalog.Entry, text string) (catalog.Scope, error) {
	flags, err := parseFlags(e, text)
	if err != nil || tlafiles.Of(e) != nil {
		return catalog.Scope{}, err
	}
	given := map[string]string{}
	for _, f := range flags {
		if f.name != withoutFlag && f.name != allStatesFlag {
			given[f.name] = f.value
		}
	}
	values, err := e.Parse(given)
	return catalog.Scope{Values: values}, err
}

// withoutFlag names, in the INSTANCE line of a Go model, a lemma that is no part of the proof.
const withoutFlag = "without"

// allStatesFlag asks, in the INSTANCE line of a Go model, to generate all type-correct states, for the NEEDS
// paragraphs. It changes the counts, so it is not the default: stored results must stay valid.
const allStatesFlag = "all-states"

func (d *Document) wantsAllStates() bool {
	return d.SelfContained() && slices.Contains(strings.Fields(d.instances[0]), "--"+allStatesFlag)
}

// omitted returns the lemmas that the write-up leaves out.
func (d *Document) omitted(e *catalog.Entry) []string {
	if !d.SelfContained() {
		return nil
	}
	return omitted(e, d.instances[0])
}

func omitted(e *catalog.Entry, line string) (names []string) {
	flags, _ := parseFlags(e, line) // parseScope reports a malformed line
	for _, f := range flags {
		if f.name == withoutFlag {
			names = append(names, f.value)
		}
	}
	slices.Sort(names)
	return names
}

type flag struct{ name, value string }

// parseFlags returns the flags that follow the name of the model.
func parseFlags(e *catalog.Entry, text string) (flags []flag, err error) {
	words := strings.Fields(text)
	if len(words) == 0 || words[0] != e.Name {
		return nil, errors.New("expected the model " + e.Name)
	}
	for k := 1; k < len(words); k++ {
		word, ok := strings.CutPrefix(words[k], "--")
		if !ok {
			return nil, fmt.Errorf("unexpected %q; expected --NAME VALUE", words[k])
		}
		name, value, hasValue := strings.Cut(word, "=")
		switch {
		case hasValue:
		case k+1 < len(words) && !strings.HasPrefix(words[k+1], "--"):
			k++
			value = words[k]
		default:
			value = "true"
		}
		flags = append(flags, flag{name, strings.Trim(value, `'"`)})
	}
	return flags, nil
}

// parseObligation is the inverse of [catalog.Obligation.Name]. A bug is injected at the constants that expose it.
func parseObligation(name string, scopes []catalog.Scope) catalog.Obligation {
	if lemma, action, ok := strings.Cut(name, " by induction, "); ok {
		return catalog.ByInduction(lemma, scopes...).Case(action)
	}
	if lemma, ok := strings.CutSuffix(name, " by induction"); ok {
		return catalog.ByInduction(lemma, scopes...)
	}
	if property, bug, ok := strings.Cut(name, " under "); ok {
		return catalog.Violated(property, catalog.Scope{Bug: bug})
	}
	if property, ok := strings.CutPrefix(name, "not "); ok {
		return catalog.Violated(property, scopes[0])
	}
	return catalog.Holds(name, scopes...)
}

var (
	buriedMark = regexp.MustCompile(`\n\s*(` + markChecked + `|` + markProof + `|` + markNeeds + `)`)
	looseStep  = regexp.MustCompile(`^[*_]*⟨\d+⟩\d+([*_]*\.([*_]|\s)|[*_]+\s)`)
)

// layout reports text that looks like part of the structure but is not read as such. With declared obligations, the
// obligation that is then not cited reveals it; a self-contained write-up would silently lose a check or a step.
func (r *reader) layout(s *Step, n ast.Node) {
	if !r.SelfContained() || n.Kind() != ast.KindParagraph && n.Kind() != ast.KindTextBlock {
		return
	}
	text := markdown(n, r.source)
	if m := buriedMark.FindStringSubmatch(text); m != nil {
		r.misplaced = append(r.misplaced, fmt.Sprintf("%s: expected an empty line before %s", s.Path(), m[1]))
	}
	if instanceLine.MatchString(text) {
		r.misplaced = append(r.misplaced, s.Path()+": "+misplacedInstance)
	}
	if looseStep.MatchString(text) && !s.begins(n) {
		r.misplaced = append(r.misplaced, fmt.Sprintf("%s: the step %s is not a list item; begin it with \"- \"",
			s.Path(), stepReference.FindString(text)))
	}
}

// stray reports a paragraph of a step that follows the list of steps, because it is not indented.
func (r *reader) stray(n ast.Node) {
	words := plain(n, r.source)
	if r.SelfContained() && instanceLine.MatchString(markdown(n, r.source)) {
		r.misplaced = append(r.misplaced, misplacedInstance)
	}
	for _, mark := range []string{markChecked, markProof, markNeeds} {
		if r.SelfContained() && strings.HasPrefix(words, mark) {
			r.misplaced = append(r.misplaced, fmt.Sprintf("%.40q belongs to no step; indent it like its step", words))
		}
	}
}
