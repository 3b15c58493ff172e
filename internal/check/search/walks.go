package search

// This file takes random walks at the sizes of [variant.Walked], after all other searches for safety. Those come first
// because their runs are shortest.

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/check/walk"
)

// WalkedInCheck is the [walk.Walker.Work] that a check divides among the sizes. Only tests change it.
var WalkedInCheck = 90_000.0

// longerInAnswer is the factor for a command that also searches the list for longer.
const longerInAnswer = 3

// costOfLemmas divides the work of the walks that also test the lemmas of the proof, which are slow to evaluate.
const costOfLemmas = 10

// fewestSizes limits the share of the work that one size gets.
const fewestSizes = 3

// walks is a request with the work that it spends at each size.
type walks struct {
	Request
	work float64
}

// searchByWalks returns a violation of a promise that the original does not have, or nil. It walks once for each
// command, and only in a check that no typed size or limit restricts. A false lemma is recorded in the inquiry.
func (req Request) searchByWalks(ctx context.Context, e *catalog.Entry, first *Result) *Result {
	q := req.inquiry
	if !req.mayFollowEdit(e, first) || q.walked || req.limitsSize(e) || req.stops.reason(ctx) != "" {
		return nil
	}
	q.walked = true
	req = req.forSafety()
	sizes := slices.DeleteFunc(req.instances(e, variant.Walked(e)), func(at catalog.Constants) bool {
		return variant.Build(e, at) == nil || q.searched.Covers(e, at) || LacksEdit(e, at) != ""
	})
	w := walks{Request: req, work: WalkedInCheck / float64(max(fewestSizes, len(sizes)))}
	if req.listedStates() > ListedInCheck {
		w.work *= longerInAnswer
	}
	for _, at := range sizes {
		guarantees := req.guarantees(e, at)
		harm, _ := w.walk(ctx, e, at, guarantees, nil)
		var lemma *walk.Run
		if lemmas := variant.LemmasOfProof(e, at); harm == nil && lemmas != nil && q.passesLemmas {
			brief := walks{Request: req, work: w.work / costOfLemmas}
			harm, lemma = brief.walk(ctx, variant.WithLemmas(e), at, guarantees, lemmas)
		}
		if r := w.confirm(ctx, e, at, harm); r != nil {
			return r
		}
		if q.falseLemma == nil && harm == nil {
			q.falseLemma = w.confirm(ctx, variant.WithLemmas(e), at, lemma)
		}
	}
	return nil
}

// walk returns the first run at a size that violates a guarantee, and the first that violates a lemma, if any. A panic
// only ends the walks, since the rules may not be written for so large a size, nor a lemma for the edit's states.
func (w walks) walk(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, guarantees, lemmas []string,
) (harm, lemma *walk.Run) {
	m := variant.Build(e, at)
	if m == nil || len(guarantees) == 0 {
		return nil, nil
	}
	walker, err := walk.New(variant.Cut(m).Untyped(), guarantees, lemmas)
	if err != nil {
		return nil, nil
	}
	for ok := true; harm == nil && ok && walker.Work < w.work && !walker.Stale() && ctx.Err() == nil; {
		harm, ok = walker.Walk()
	}
	return harm, walker.FalseLemma
}

// confirm returns a result with a short form of a run, at the lowest bounds that allow it. It returns nil if the run is
// nil, or if the original may have the same violation.
func (w walks) confirm(ctx context.Context, e *catalog.Entry, at catalog.Constants, run *walk.Run) *Result {
	if run == nil || run.Shorten(ctx, variant.Build(e, at)) == nil {
		return nil
	}
	for _, p := range e.Params {
		for isSize(e, p) && run.Fits(variant.Build(e, at.With(p.Name, at.Int(p.Name)-1))) {
			at = at.With(p.Name, at.Int(p.Name)-1)
		}
	}
	if w.originalFails(ctx, e, at, run) {
		return nil
	}
	trace := run.Shorten(ctx, variant.Build(e, at)) // its states are those of the lower size
	w.Options.Properties = []string{run.Property}
	r := w.replayed(ctx, e, at, trace, "this run was found by a random walk, and shortened")
	if r == nil || r.Violation().Kind != explorer.Safety || !r.counts(ctx, e) {
		return nil
	}
	return r
}

// originalFails reports whether the original has a run too, or if its own walks violate the run's property. The search
// of [Result.counts] is too shallow to tell that at these sizes.
func (w walks) originalFails(ctx context.Context, e *catalog.Entry, at catalog.Constants, run *walk.Run) bool {
	shared, err := original.Constants(e, at)
	if err != nil { // the copy has added the choice that this size makes
		return false
	}
	theirs := variant.WithLemmas(e.Original)
	if run.Fits(variant.Build(theirs, shared)) {
		return true
	}
	if slices.Contains(variant.LemmasOfProof(e.Original, shared), run.Property) {
		w.work /= costOfLemmas
	}
	harm, _ := w.walk(ctx, theirs, shared, []string{run.Property}, nil)
	return harm != nil
}

// guarantees names the safety properties at a size that the user has selected, or else the promises.
func (req Request) guarantees(e *catalog.Entry, at catalog.Constants) []string {
	if req.Options.Properties == nil {
		return promises(e, at)
	}
	return namesAt(e, at, req.selectsSafety)
}
