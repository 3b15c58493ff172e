package report

// This file composes the report of a copy that is safe but can block. It has the layout of a counterexample.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/prove/inherit"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/doc"
)

// showsBlocking reports whether the answer about a copy that holds is a run in which it blocks. A proof that the author
// has written keeps its own layout.
func (d *document) showsBlocking(found *inherit.Assessment) bool {
	b := found.Blocks
	hasRun := b != nil && b.Result != nil && len(b.Result.Violation().Trace) > 0
	ownProof := d.writeUp != nil && !inherit.Applies(d.subject.Entry)
	return hasRun && found.Answer != inherit.Unsafe && !ownProof && d.subject.moduleDifference() == ""
}

// tellBlocking makes the document that of a check with --liveness, whose search has the given constants and options. It
// reports whether it has succeeded.
func (d *document) tellBlocking(
	ctx context.Context, at catalog.Constants, options explorer.CheckOptions, result *explorer.Result,
) bool {
	s := d.subject
	s.Constants, s.Options = at, options
	s.Live, s.Proof, s.Pictured, s.assessed = nil, nil, nil, nil
	run, err := s.run(ctx, result)
	if d.check(err); err != nil {
		return false
	}
	run.Selected = false // the search has selected the temporal properties, and the user has not
	blocked := &document{subject: s, run: run, violation: run.Result.Violation(), writeUp: d.writeUp, files: d.files}
	blocked.Author = d.Author
	blocked.counterexample(ctx)
	blocked.refutedVariant()
	d.check(blocked.err)

	// The evidence is that of the search for safety, so its sections replace those about the other search.
	ofSearch := func(s doc.Section) bool { return slices.Contains([]string{"again", "verify", "ledger"}, s.ID) }
	d.Document, d.stepped, d.blocked = blocked.Document, blocked.stepped, true
	d.Sections = slices.DeleteFunc(d.Sections, ofSearch)
	grounds := blocked.provenance(*blocked.shown)
	if texts := blocked.shown.fairness(); blocked.shown.explainedWithoutFairness() && texts != nil {
		grounds = append(grounds, labelled("Fairness.", sentences(texts)))
	}
	d.add("run", "What the run assumes", append(grounds, blocked.premises()...)...)
	return true
}

// stalledRun returns a search with a run that shows why a copy can never do its work, or nil. The search of such a copy
// finds only that a witness is unreachable, which no run can show.
func (d *document) stalledRun() *search.Result {
	b := d.subject.Progress.Blocks()
	if b == nil || d.run.Result.Verdict != explorer.Violated || len(b.Violation().Trace) == 0 {
		return nil
	}
	return b
}

// stalledVariant composes the report of a copy for which stalledRun has a run.
func (d *document) stalledVariant(ctx context.Context) {
	if b := d.stalledRun(); d.tellBlocking(ctx, b.Constants, b.Options, b.Result) {
		d.conclude("answer", d.verdict())
		d.detail("ledger", "Scope and assumptions", d.ledger())
	}
}

// blockedVariant composes the report that a check with --liveness has, and adds what is known of safety after the run.
func (d *document) blockedVariant(ctx context.Context, found *inherit.Assessment) {
	if b := found.Blocks; !d.tellBlocking(ctx, b.Constants, b.Options, b.Result) {
		return
	}
	d.Subtitle = period(d.Subtitle) + " A separate search finds no violation of safety"
	afterRun := 1 + slices.IndexFunc(d.Sections, func(s doc.Section) bool { return s.ID == "why" })
	safety := doc.Section{ID: "safety", Title: "Safety"}
	page := d.answerPage(found) // the run is the answer on progress
	safety.Blocks = append(page.safety(), page.proof())
	if found.Answer == inherit.Proved {
		safety.Blocks = append(safety.Blocks, d.solverOnVariant()...)
	}
	d.Sections = slices.Insert(d.Sections, afterRun, safety)
	d.conclude("answer", d.verdict())
	d.detail("lemmas", "The original's lemmas in the variant", d.claims(found)...)
	d.detail("ledger", "Scope and assumptions", d.ledger())
}

// premises states the assumptions of the form for progress, if the model declares any.
func (d *document) premises() []doc.Block {
	live := d.subject.Entry.Liveness
	if live == nil || live.Premises == nil {
		return nil
	}
	assumes := live.Premises(d.subject.Constants).Assumes
	if assumes == nil {
		return nil
	}
	return []doc.Block{labelled("The model assumes:", period(strings.Join(assumes, "; ")))}
}

// whyEndless explains why a lasso never ends. The first sentence is true of every fair lasso of its shape.
func (p *pictured) whyEndless() []string {
	l := p.Behaviour.Lasso
	text := "The loop ends in the state in which it began, and postpones no step that must eventually happen"
	switch {
	case l.Back == nil:
		text = "In the last state, no step that must eventually happen is possible, so nothing needs to change any more"
	case l.Ranks != "" && (p.Turn > 0 || l.Raised > 0):
		text = "Each turn of the loop ends as it began, except for higher " + l.Ranks +
			", and postpones no step that must eventually happen"
	}
	if faulty := p.Run.Divergences[p.Behaviour]; faulty != nil && l.Back != nil && faulty.At > l.Loop {
		return []string{text, fmt.Sprintf("Step %d is part of the loop, so it recurs in every turn", faulty.At)}
	}
	return []string{text}
}

// blocksThroughEdit reports whether a behaviour is a fair lasso that the edit of a copy is known to cause.
func (d *document) blocksThroughEdit(p *pictured) bool {
	v := p.Behaviour
	endless := v.Kind == explorer.Liveness && v.Lasso != nil && !v.Lasso.Bounded
	differs := p.Run.Divergences[v] != nil || p.options.Contrast != ""
	otherCause := display.OriginalFails(d.run) || display.MissingFairness(d.run, d.violation) != ""
	return endless && differs && !otherCause && d.subject.ofVariant() && display.QuestionOf(d.run) == nil
}
