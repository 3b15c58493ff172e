package search

// This file searches the pieces of an edit that the first search has not covered, such as a changed restart when
// crashes are off by default.

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// pursuit is the search for the pieces of an edit that a result which holds has not covered.
type pursuit struct {
	entry  *catalog.Entry
	req    Request // for safety
	held   *Result
	here   *variant.Effect // at the size of held
	pieces []variant.Piece
	// mayReplace is set if a larger size that holds becomes the result, because the edit has had no effect in held.
	mayReplace bool

	// best is the result so far: a violation, a size that has replaced held, or held.
	best *Result
	// finished has the sizes that hold, and unfinished those that a piece needs but that were too large.
	finished, unfinished []catalog.Constants
}

// run searches the given sizes as far as a small budget allows, and then those that each piece needs.
func (p *pursuit) run(ctx context.Context, promising []catalog.Constants) {
	left := uint64(firstStates)
	for _, size := range promising {
		at := p.req.allowed(p.entry, size)
		tooLarge := adequacy.Within(p.entry, p.held.Constants, at) && 2*p.held.Distinct > left
		if tooLarge || left == 0 || !p.isUseful(ctx, at) {
			continue
		}
		if r := p.search(ctx, attempt{why: forEffect, at: at, states: left, certified: true}); r != nil {
			left = min(furtherStates, left-min(left, r.Distinct))
		}
	}
	for _, at := range p.needed(ctx) {
		states := uint64(firstStates)
		if p.unfinished != nil { // the verdict has its reservation, so only a violation could change it
			states = furtherStates
		}
		r := p.search(ctx, attempt{why: forPiece, at: at, states: states, certified: true})
		if r != nil && r.Verdict == explorer.Incomplete {
			p.unfinished = append(p.unfinished, at)
		}
	}
}

// isUseful reports whether the edit still takes effect at a size that the typed constants may have changed.
func (p *pursuit) isUseful(ctx context.Context, at catalog.Constants) bool {
	if maps.Equal(at.Values, p.held.Constants.Values) || p.best.Verdict == explorer.Violated {
		return false
	}
	f := variant.Look(ctx, p.entry, at)
	return f.Seen() || f.Panicked
}

// search runs an attempt, and records its result. It returns nil if the attempt was not run, or has failed.
func (p *pursuit) search(ctx context.Context, a attempt) *Result {
	if p.best.Verdict == explorer.Violated || ctx.Err() != nil {
		return nil
	}
	e := p.entry
	r, err := p.req.try(ctx, e, a)
	switch {
	case err != nil:
		if p.req.Options.Properties == nil { // a selected property need not exist there
			p.req.panics.ofSafetyAt(e, a.at, err)
		}
		return nil
	case r.Verdict == explorer.Violated && r.counts(ctx, e):
		p.best = r
	case r.Verdict == explorer.Holds:
		p.finished = append(p.finished, a.at)
		nodes := variant.Nodes(e)
		larger := p.best == p.held || adequacy.Within(e, p.best.Constants, a.at)
		keepsCluster := a.at.Values[nodes] >= p.held.Constants.Values[nodes] // a smaller cluster would be a weaker claim
		if p.mayReplace && larger && keepsCluster && p.req.keepsFixed(a.at) && variant.Look(ctx, e, a.at).Seen() {
			p.best = r
		}
	}
	return r
}

// needed returns the sizes without which the verdict says nothing about some piece: each failure that reaches the piece
// at the bounds of the first search, and one of the piece's own sizes if those bounds may be too small for it.
func (p *pursuit) needed(ctx context.Context) (all []catalog.Constants) {
	if p.best.Verdict == explorer.Violated {
		return nil
	}
	e := p.entry
	for _, piece := range p.pieces {
		sizes := p.permitted(piece)
		if sizes == nil {
			continue
		}
		wasSearched := func(at catalog.Constants) bool { return containsSize(p.finished, at) }
		if !slices.ContainsFunc(sizes, wasSearched) && !containsSize(all, sizes[0]) {
			all = append(all, sizes[0])
		}
		for _, at := range leastFailures(e, p.held.Constants, sizes) {
			if !containsSize(all, at) && !wasSearched(at) && ctx.Err() == nil {
				all = append(all, at)
			}
		}
	}
	return all
}

// permitted returns those sizes of a piece whose runs the typed constants allow.
func (p *pursuit) permitted(piece variant.Piece) (sizes []catalog.Constants) {
	for _, size := range piece.Sizes {
		at := p.req.allowed(p.entry, size)
		if containsSize(piece.Sizes, at) || p.keepsFailures(at, size) && variant.Build(p.entry, at) != nil {
			sizes = append(sizes, at)
		}
	}
	return sizes
}

// keepsFailures reports whether a size that the typed constants have lowered still turns on the failures of another.
func (p *pursuit) keepsFailures(lowered, size catalog.Constants) bool {
	base := p.held.Constants
	wanted := withFailuresOf(p.entry, base, size)
	return !maps.Equal(wanted.Values, base.Values) && sameFailures(p.entry, withFailuresOf(p.entry, base, lowered), wanted)
}

// withFailuresOf returns base with what another size turns on: its switches, its choices, and the numbers that are
// zero in base, such as that of crashes.
func withFailuresOf(e *catalog.Entry, base, other catalog.Constants) catalog.Constants {
	for _, p := range e.Params {
		if p.Switch || p.Choices != nil || base.Int(p.Name) == 0 {
			base = base.With(p.Name, other.Int(p.Name))
		}
	}
	return base
}

// sameFailures reports whether two sizes allow the same kinds of failure, however many of each.
func sameFailures(e *catalog.Entry, a, b catalog.Constants) bool {
	differs := func(p catalog.Param) bool { return (a.Int(p.Name) == 0) != (b.Int(p.Name) == 0) }
	return adequacy.SameMode(e, a, b) && !slices.ContainsFunc(e.Params, differs)
}

// leastFailures returns base with each combination of failures that one of the sizes turns on, and with as few failures
// as these sizes have. It returns nil if one of them needs no failure.
func leastFailures(e *catalog.Entry, base catalog.Constants, sizes []catalog.Constants) (all []catalog.Constants) {
	for _, size := range sizes {
		at := withFailuresOf(e, base, size)
		if maps.Equal(at.Values, base.Values) {
			return nil
		}
		k := slices.IndexFunc(all, func(listed catalog.Constants) bool { return sameFailures(e, listed, at) })
		switch {
		case variant.Build(e, at) == nil:
		case k < 0:
			all = append(all, at)
		case adequacy.Within(e, at, all[k]):
			all[k] = at
		}
	}
	return all
}

func containsSize(sizes []catalog.Constants, c catalog.Constants) bool {
	return slices.ContainsFunc(sizes, func(other catalog.Constants) bool { return maps.Equal(other.Values, c.Values) })
}

// reserve records in a result that holds what the searches have left open about the pieces.
func (p *pursuit) reserve(r *Result) {
	e := p.entry
	if p.unfinished != nil {
		size := exposure(e, variant.Given(e, p.unfinished[0]))
		r.Smaller = p.req.inquiry.searched.largestLike(e, p.unfinished[0])
		r.Reserve(explorer.Reservation{
			Kind:   reservation.FurtherSearchUnfinished,
			Text:   "the edit needs a search with " + size + ", which was too large to finish",
			Advice: "give lower bounds, with which that search can finish",
		}, nil)
	}
	// The plain check searches a piece that only a typed size excludes.
	plain := *p
	plain.req.anySize = true
	var unseen, unchanged []string
	for _, piece := range p.pieces {
		// Each form declares an added action anew, and the typed settings may select one of them.
		excluded := piece.Sizes != nil && plain.permitted(piece) == nil && !p.here.Concerns(piece.Function)
		if (piece.Unseen || excluded) && piece.Function != "" && !slices.Contains(unseen, piece.Function) {
			if unseen = append(unseen, piece.Function); piece.Unseen {
				unchanged = append(unchanged, piece.Function)
			}
		}
	}
	if unseen = withoutRefactored(e, unseen); len(unseen) > 0 {
		r.Reserve(explorer.Reservation{
			Kind: reservation.PartWithoutEffect, Advice: unseenAdvice(withoutRefactored(e, unchanged)),
			Text: "the edit of " + strings.Join(unseen, " and ") + " was not seen to take effect in any search",
		}, nil)
	}
}
