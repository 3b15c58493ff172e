package proof

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/induct"
	"github.com/mcheck/mcheck/internal/modelcall"
)

// ErrNotInductive is the error of [Skeleton] if the lemmas are not an inductive invariant that implies the properties.
var ErrNotInductive = errors.New("the lemmas are not inductive, or do not imply the invariants")

// ErrUndecided is the error of [Skeleton] if the check of the lemmas is incomplete.
var ErrUndecided = errors.New("the check of the lemmas is incomplete")

// Skeleton checks the model's lemmas by induction at the given constants, and returns a self-contained write-up: a step
// for the initial states, for each action and for each implied invariant, with the lemmas that the step needs and an
// empty PROOF paragraph.
func Skeleton(ctx context.Context, e *catalog.Entry, constants map[string]int, opts Options) ([]byte, error) {
	ctx, cancel := opts.limit(ctx)
	defer cancel()
	blank := *e
	blank.Proof = &catalog.Proof{}
	c := newChecker(&blank, opts)
	c.document = &Document{instances: []string{e.Name}}
	var text string
	var err error
	if failure := modelcall.Run(func() { text, err = c.skeleton(ctx, constants) }); failure != nil {
		return nil, fmt.Errorf("model %s %w", e.Name, failure)
	}
	if err != nil {
		return nil, err
	}
	if c.entry, err = Adopt(e, "the skeleton", []byte(text)); err != nil {
		return nil, err
	}
	r, err := c.check(ctx) // reuses the run
	if err != nil {
		return nil, err
	}
	return r.Updated()
}

func (c *checker) skeleton(ctx context.Context, constants map[string]int) (string, error) {
	in, err := c.instance(catalog.Scope{Values: constants})
	if err != nil {
		return "", err
	}
	r, err := c.induction(ctx, in)
	switch {
	case err != nil:
		return "", err
	case r.Verdict == induct.Refuted:
		return "", ErrNotInductive
	case r.Verdict != induct.Proved:
		return "", fmt.Errorf("%w: %s", ErrUndecided, r.Reason)
	}
	var implied []string
	for _, row := range r.Obligations {
		if row.Kind == induct.ImpliedRow {
			implied = append(implied, row.Name)
		}
	}
	w := &outliner{}
	w.text("# A proof for the model %s", c.entry.Name)
	if c.entry.Doc != "" {
		w.text("This proof is about the model `%s`: %s.", c.entry.Name, literal(strings.TrimSuffix(c.entry.Doc, ".")))
	}
	w.text("<!-- Write your argument after each PROOF label. Indent further paragraphs like the label.\n"+
		"The NEEDS and CHECKED paragraphs are generated: \"prove --update\" refreshes them. -->\n\n%s `%s`",
		markInstance, in.words)
	w.text("## The invariant\n\nInv is the conjunction of these lemmas:\n\n%s\n%s", lemmasBegin, lemmasEnd)
	w.invariance(r.Actions)
	for k, name := range implied {
		w.text("## Theorem %d (%s)", k+2, literal(name))
		w.text("`%s` is true in every reachable state%s.", name, c.meaning(name))
		w.open(1, 1, "Inv implies `"+name+"`.", name+" by induction", true)
		w.conclusion(1, 2, "By Lemma 1 and <1>1.")
	}
	w.text("## %s", appendixTitle)
	return w.String(), nil
}

// meaning returns the documentation of a property in parentheses, if it has any.
func (c *checker) meaning(property string) string {
	for _, p := range c.invariant.Machine.Properties {
		if p.Name == property && p.Doc != "" && !claimReference.MatchString(p.Doc) {
			return " (" + literal(p.Doc) + ")"
		}
	}
	return ""
}

// outliner writes the paragraphs of a skeleton.
type outliner struct{ strings.Builder }

func (w *outliner) text(format string, args ...any) { _, _ = fmt.Fprintf(w, format+"\n\n", args...) }

// step writes a step with its paragraphs.
func (w *outliner) step(level, number int, statement string, paragraphs ...string) {
	indent := strings.Repeat("  ", level)
	w.text("%s- **<%d>%d.** %s", indent[2:], level, number, statement)
	for _, p := range paragraphs {
		w.text("%s%s", indent, p)
	}
}

// open writes a step that the author is to prove.
func (w *outliner) open(level, number int, statement, obligation string, usesLemmas bool) {
	paragraphs := []string{markNeeds, markProof, markChecked + " `" + obligation + "`"}
	if !usesLemmas {
		paragraphs = paragraphs[1:]
	}
	w.step(level, number, statement, paragraphs...)
}

func (w *outliner) conclusion(level, number int, argument string) {
	w.step(level, number, "Q.E.D.", markProof+" "+argument)
}

// invariance writes the proof of Inv, with a case for each action.
func (w *outliner) invariance(actions []induct.Action) {
	const byInduction = catalog.Inv + " by induction, "
	w.text("## Lemma 1 (Inv is an invariant)\n\nInv is true in every reachable state.")
	w.open(1, 1, "Inv is true in every initial state.", byInduction+initial, false)
	w.step(1, 2, "ASSUME: Inv is true before a step. PROVE: Inv is true after it.")
	for k, a := range actions {
		statement := "CASE: The step is `" + a.Name + "`."
		if a.Steps == 0 { // nothing can be checked, but other sizes may enable it
			w.step(2, k+1, statement+" No such step is possible in the instance that was checked.", markProof)
		} else {
			w.open(2, k+1, statement, byInduction+a.Name, true)
		}
	}
	w.conclusion(2, len(actions)+1, "The cases above cover all actions of the model.")
	w.conclusion(1, 3, "By <1>1 and <1>2, and induction on the number of steps.")
}
