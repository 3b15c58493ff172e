package proof

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"github.com/mcheck/mcheck/internal/base/input"
)

// Document is a write-up.
type Document struct {
	Claims []*Step // lemmas and theorems, in order
	Bugs   []*BugSection
	// Title is the first heading, and Intro is the Markdown below it, without a table of contents.
	Title, Intro string
	// Sketch is the section "Proof sketch", or nil.
	Sketch *Sketch
	// Sections holds the other sections in order, except for the generated appendix.
	Sections []*Section

	source   []byte
	prose    []string  // paragraphs outside of claims
	appendix *appendix // nil if results are stored in the CHECKED paragraphs

	instances []string // of the INSTANCE lines, as on the command line
	misplaced []string // defects of the layout
}

// Step is a step of a proof. A lemma or theorem is a step, too, without a parent.
type Step struct {
	Name      string // ⟨2⟩3, or Lemma 1
	Statement string
	Proof     []string // the paragraphs that justify it; none if it has steps of its own
	Steps     []*Step
	Checks    []Citation
	Parent    *Step
	// Text is the statement as Markdown, without the step's number.
	Text string
	// Argument is the justification as Markdown, without "PROOF:". It is empty if the step has substeps.
	Argument string
	// AllSizes lists the TLA+ invariants, each as Module!Name, that state the step for mcheck prove --all-sizes.
	AllSizes []string
	// AllSizesFor restricts what those invariants are about, as in "the voting rules". It may be empty.
	AllSizesFor string
	// Induction is the part of a solver's induction that the step cites, or nil.
	Induction *Induction
	// Needs is the generated list of the lemmas that the step needs, as Markdown, without "NEEDS:". It may be empty.
	Needs string

	needs *edit // the range of the NEEDS paragraph, or nil
}

// Path names the step with those above it, as in Lemma 1 ⟨1⟩4 ⟨2⟩3: there may be another
// ⟨2⟩3 below ⟨1⟩5.
func (s *Step) Path() string {
	if s.Parent == nil {
		return s.Name
	}
	return s.Parent.Path() + " " + s.Name
}

// level is 0 for a claim.
func (s *Step) level() int {
	if s.Parent == nil {
		return 0
	}
	return s.Parent.level() + 1
}

// all visits the step and those below it, in order.
func (s *Step) all(visit func(*Step)) {
	visit(s)
	for _, below := range s.Steps {
		below.all(visit)
	}
}

// Citation is a paragraph that cites an obligation.
type Citation struct {
	Obligation string
	Found      string // what the write-up says was found
	begin, end int    // of the paragraph's text after CHECKED:
}

// BugSection says where the proof breaks with a bug.
type BugSection struct {
	Bug     string
	FailsAt string // the path of a step
	Checks  []Citation
	Text    string // the explanation as Markdown, without the FAILS AT and CHECKED paragraphs
	prose   []string
}

const (
	markProof   = "PROOF:"
	markChecked = "CHECKED:"
	markFails   = "FAILS AT:"

	markNeeds    = "NEEDS:"
	markInstance = "INSTANCE:"
)

var errEncoding = errors.New("the file is not UTF-8 text; save it as UTF-8")

var (
	claimHeading = regexp.MustCompile(`^(Lemma|Theorem) \d+`)
	stepNumber   = regexp.MustCompile(`^(⟨\d+⟩\d+)(\.|\s)\s*`)
	// typedNumber matches the other ways to type a step's number, such as <1>2.
	typedNumber = regexp.MustCompile(
		`(^|[^\pL\pN])(?:\\?<|&lt;|\x{2329}|\x{3008})(\d+)(?:\\?>|&gt;|\x{232a}|\x{3009})(\d)`)
)

// numbered writes all step numbers of a text with angle brackets.
func numbered(text string) string { return typedNumber.ReplaceAllString(text, "$1⟨$2⟩$3") }

// Parse reads a write-up.
func Parse(source []byte) (*Document, error) {
	if bytes.IndexByte(source, 0) >= 0 {
		return nil, errEncoding
	}
	if bytes.IndexByte(source, '\n') < 0 && bytes.IndexByte(source, '\r') >= 0 {
		return nil, errors.New("the lines end with CR; save the file with LF or CRLF line endings")
	}
	r := &reader{Document: &Document{source: source}}
	body := text.NewReader(source)
	body.Advance(len(input.FrontMatter(string(source))))
	root := goldmark.DefaultParser().Parse(body)
	for n := root.FirstChild(); n != nil; n = n.NextSibling() {
		if r.appendixBlock(n) || r.instanceBlock(n) {
			continue
		}
		if err := r.block(n); err != nil {
			return nil, err
		}
		r.outline(n)
	}
	r.resolveMarks()
	return r.Document, nil
}

// reader is in a claim, in a section about a bug, or in neither.
type reader struct {
	*Document
	claim *Step
	bug   *BugSection

	text       *string // receives the Markdown of the current section
	inAppendix bool
	inLemmas   bool // in the generated list, whose text is the model's and refers to no step
}

func (r *reader) block(n ast.Node) error {
	switch n := n.(type) {
	case *ast.Heading:
		return r.heading(n)
	case *ast.HTMLBlock:
		r.inLemmas = strings.HasPrefix(markdown(n, r.source), lemmasBegin)
	case *ast.List:
		if r.inLemmas && r.claim == nil {
			return nil
		}
		if r.claim != nil && r.isStep(n.FirstChild()) {
			return r.steps(r.claim, n)
		}
	case *ast.Paragraph:
		switch {
		case r.claim != nil && len(r.claim.Steps) == 0:
			return r.paragraph(r.claim, n)
		case r.bug != nil:
			return r.bugParagraph(n)
		}
		r.stray(n)
	}
	r.prose = append(r.prose, plain(n, r.source))
	return nil
}

func (r *reader) heading(n *ast.Heading) error {
	title := plain(n, r.source)
	r.claim, r.bug, r.inLemmas = nil, nil, false
	switch code, only := n.FirstChild().(*ast.CodeSpan); {
	case claimHeading.MatchString(title):
		r.claim = &Step{Name: claimHeading.FindString(title)}
		r.Claims = append(r.Claims, r.claim)
	case only && n.ChildCount() == 1:
		r.bug = &BugSection{Bug: plain(code, r.source)}
		r.Bugs = append(r.Bugs, r.bug)
	}
	return nil
}

// isStep reports whether an item of a list begins with a step's number. Without a period the number may be a
// reference, so the item must then have a proof too.
func (r *reader) isStep(item ast.Node) bool {
	if item == nil || item.FirstChild() == nil {
		return false
	}
	m := stepNumber.FindStringSubmatch(plain(item.FirstChild(), r.source))
	for n := item.FirstChild(); m != nil && n != nil; n = n.NextSibling() {
		if m[2] == "." || labelled(n, r.source, markProof) || n.Kind() == ast.KindList && r.isStep(n.FirstChild()) {
			return true
		}
	}
	return false
}

// labelled reports whether a block begins with the mark. In a code block, a mark is only text.
func labelled(n ast.Node, source []byte, mark string) bool {
	return n.Kind() != ast.KindFencedCodeBlock && strings.HasPrefix(plain(n, source), mark)
}

// begins reports whether a block of the step is the one with its number.
func (s *Step) begins(n ast.Node) bool { return s.Parent != nil && n.PreviousSibling() == nil }

func (r *reader) steps(parent *Step, list *ast.List) error {
	if len(parent.Steps) > 0 {
		return fmt.Errorf("%s: the steps are split into two lists; use one list, and indent each paragraph of a step",
			parent.Path())
	}
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		if !r.isStep(item) {
			return fmt.Errorf("%s: step without a number: %.60q", parent.Path(), plain(item, r.source))
		}
		s := &Step{Name: stepNumber.FindStringSubmatch(plain(item.FirstChild(), r.source))[1], Parent: parent}
		parent.Steps = append(parent.Steps, s)
		for n := item.FirstChild(); n != nil; n = n.NextSibling() {
			if err := r.part(s, n); err != nil {
				return err
			}
		}
	}
	return nil
}

// part reads one block of a step.
func (r *reader) part(s *Step, n ast.Node) error {
	if list, ok := n.(*ast.List); ok && r.isStep(list.FirstChild()) {
		return r.steps(s, list)
	}
	if !r.isNeeds(s, n) {
		s.addMarkdown(n, r.source)
	}
	return r.paragraph(s, n)
}

// paragraph reads a block of a step or claim that holds no steps.
func (r *reader) paragraph(s *Step, n ast.Node) error {
	words := plain(n, r.source)
	r.layout(s, n)
	switch {
	case r.isNeeds(s, n):
		begin, end := r.extent(n)
		s.Needs = oneLine(strings.TrimPrefix(markdown(n, r.source), markNeeds))
		s.needs = &edit{begin: begin, end: end}
	case labelled(n, r.source, markChecked):
		check, err := r.check(n)
		s.Checks = append(s.Checks, check)
		return err
	case labelled(n, r.source, markAllSizes):
		return s.citeAllSizes(words)
	case labelled(n, r.source, markProof) || len(s.Proof) > 0:
		s.Proof = append(s.Proof, words)
	case s.begins(n):
		s.Statement = stepNumber.ReplaceAllString(words, "")
	default:
		s.Statement = strings.TrimSpace(s.Statement + " " + words)
	}
	return nil
}

func (r *reader) bugParagraph(n *ast.Paragraph) error {
	words := plain(n, r.source)
	if strings.HasPrefix(words, markChecked) {
		check, err := r.check(n)
		r.bug.Checks = append(r.bug.Checks, check)
		return err
	}
	if path, ok := strings.CutPrefix(words, markFails); ok {
		r.bug.FailsAt = failingStep.FindString(path)
	}
	r.bug.prose = append(r.bug.prose, words)
	return nil
}

var failingStep = regexp.MustCompile(`(Lemma|Theorem) \d+( ⟨\d+⟩\d+)*`)

// check reads a paragraph that cites an obligation: CHECKED: `name`, and what was
// found.
func (r *reader) check(n ast.Node) (Citation, error) {
	var c Citation
	if n.Lines().Len() == 0 { // a list or a quotation
		return c, fmt.Errorf("%.60q: expected %s in a paragraph of its own", plain(n, r.source), markChecked)
	}
	c.begin, c.end = r.extent(n)
	raw := string(n.Lines().Value(r.source))
	rest := strings.TrimSpace(strings.TrimPrefix(raw, markChecked))
	quoted, found, ok := strings.Cut(strings.TrimPrefix(rest, "`"), "`")
	if !strings.HasPrefix(rest, "`") || !ok {
		return c, fmt.Errorf("%q: expected %s followed by an obligation name in backquotes", raw, markChecked)
	}
	c.Obligation, c.Found = quoted, strings.Join(strings.Fields(found), " ")
	return c, nil
}

// extent returns the range of a paragraph's text in the source.
func (r *reader) extent(n ast.Node) (begin, end int) {
	lines := n.Lines()
	begin, end = lines.At(0).Start, lines.At(lines.Len()-1).Stop
	return begin, begin + len(bytes.TrimRight(r.source[begin:end], "\r\n"))
}

// isNeeds reports whether the block is the NEEDS paragraph of a step.
func (r *reader) isNeeds(s *Step, n ast.Node) bool {
	return r.SelfContained() && s.Parent != nil && s.needs == nil && n.Kind() == ast.KindParagraph &&
		strings.HasPrefix(markdown(n, r.source), markNeeds)
}

// plain returns the text of a node without markup.
func plain(n ast.Node, source []byte) string {
	var b strings.Builder
	// The visitor returns no error.
	_ = ast.Walk(n, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		switch n := n.(type) {
		case *ast.Text:
			if entering {
				b.Write(n.Segment.Value(source))
				if n.SoftLineBreak() || n.HardLineBreak() {
					b.WriteByte(' ')
				}
			}
		case *ast.FencedCodeBlock:
			if entering {
				b.Write(n.Lines().Value(source))
			}
		default:
			if !entering && n.Type() == ast.TypeBlock {
				b.WriteByte(' ')
			}
		}
		return ast.WalkContinue, nil
	})
	return numbered(strings.TrimSpace(b.String()))
}
