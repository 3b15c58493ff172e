package inherit

// This file finds the sizes that an answer about the proof names.

import (
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// TestedAt returns the sizes at which statements of the proof were found to hold.
func (a *Assessment) TestedAt() (sizes []catalog.Constants) {
	var scopes []string
	for _, c := range a.Claims {
		scopes = including(scopes, c.Scopes...)
	}
	for _, scope := range scopes {
		sizes = append(sizes, a.result.Constants(scope))
	}
	return sizes
}

// WithSmallestBreak returns the assessment with its false lemma at bounds that are as low as possible. The proof's own
// instance may allow a crash, for example, which a reader would then take for the cause.
func (a *Assessment) WithSmallestBreak(ctx context.Context) *Assessment {
	b := a.Broken
	refutedByRun := a.Answer == ProofBreaks && b.Result != nil && b.Constants.Values != nil
	if !refutedByRun || b.Mapping || b.Result.Violation().Kind != explorer.Safety {
		return a
	}
	for _, p := range a.entry.Params {
		least, _ := p.Range()
		for p.Bound && b.Constants.Values[p.Name] > least {
			lower := a.breakAt(ctx, *b, b.Constants.With(p.Name, b.Constants.Values[p.Name]-1))
			if lower == nil {
				break
			}
			b = lower
		}
	}
	smallest := *a
	smallest.Broken = b
	return &smallest
}

// breakAt returns the same break at other constants, or nil if no new step of the copy leads to it there.
func (a *Assessment) breakAt(ctx context.Context, b Break, at catalog.Constants) *Break {
	b.Constants = at
	if b.Result = b.search(ctx, withLemmas(a.entry)); b.Result == nil {
		return nil
	}
	trace := b.Result.Violation().Trace
	added := variant.AddedSteps(a.entry, at, trace)
	if added == nil {
		return nil
	}
	b.Scope, b.inWords, b.newStep = Instance(a.entry, at), a.size(at), trace[added[len(added)-1]].Label
	return &b
}
