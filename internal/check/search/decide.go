package search

import (
	"context"
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// The default limits of a search from a situation, or for one, and of a search after a story. The user has not chosen
// their constants, which are usually far too large for a search that is not narrowed.
const (
	situationStates = 200_000
	storyStates     = 2_000_000
)

// Decide runs all searches that a verdict needs. Every way of asking calls it, so that all give the same answer.
//
// The result may have other constants than at. A constant in req.Fixed limits only itself, and a bound or a number of
// nodes does not limit the search for the harm that an edit does.
//
// If an interrupt or a limit stops any of the searches, the result has a run or is incomplete.
func Decide(ctx context.Context, e *catalog.Entry, at catalog.Constants, req Request) (*Result, error) {
	req.stops = &stops{states: req.Options.MaxStates}
	req.inquiry = &inquiry{passesLemmas: isEdit(e, at) && req.Options.Properties == nil && req.maySplit(e)}
	req.panics = &panics{}
	req.limitStates(e)
	ctx = variant.WithComparer(ctx) // the searches compare a copy with its original at the same sizes

	plan := NewPlan(e, at, req)
	if err := plan.execute(ctx); err != nil {
		return nil, err
	}
	r := plan.combine()
	plan.seekBlocking(ctx, r)
	if err := req.panics.report(r); err != nil {
		return nil, err
	}
	plan.reserveLowered(r)
	plan.reserveUnseenEdit(ctx, r)
	plan.reserveLacking(r)
	plan.reserveDisabled(ctx, r)
	plan.reserveOpenProgress(r)
	if !req.staysAtConstants() { // otherwise the only search has reported its own stop
		reason := req.stops.reason(ctx)
		r.Withdraw(e, reason)
		if reason != "" && r.Verdict == explorer.Violated && r.Reason == "" && e.Original != nil {
			r.Ledger.Notes.Add(reservation.Explanation, reason+", so other sizes and the original may not have been searched")
		}
	}
	plan.reserveLemma(r)
	plan.reserveHarm(r)
	plan.answer(r)
	if !r.Harmful(e) && plan.harm == nil {
		r.Searched = req.inquiry.searched
	}
	r.Plain = variant.Of(e) != nil && req.unrestricted(e) && maps.Equal(at.Values, variant.Defaults(e).Values)
	r.Qualify(e, req.Selected || req.Properties != nil)
	if req.Pinned { // a row of a sweep keeps its constants, and only names the failure at others
		r.failure = nil
	}
	if req.Pinned || req.Blind {
		r.Reservations = r.Reservations.Waive(reservation.BugNotExposed)
	}
	return r.Judged(), nil
}

// settle searches one size, and then those that a question or the safety of an edit calls for. Its phases may take a
// stopped search for one that has found nothing. If r is not nil, it is a run at that size, and replaces its search.
func (req Request) settle(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, r *Result,
) (_ *Result, err error) {
	// The user's constants come first: a run that is found there needs no others.
	if r == nil {
		first, elsewhere := req, !req.Pinned && !req.staysAtConstants()
		first.warnOfLongStory(e, at)
		if r, err = first.runWithRivals(ctx, e, at, elsewhere); err != nil || r.RestsOnProof() {
			return r, err
		}
	}
	// A checkpoint belongs to the first search. The others are repeated after a resume.
	req.Options.Checkpoints = nil
	defer func() { // last, since a violation at other constants says more
		r.withdrawUnreached(e)
		r.withdrawRenumbered(ctx, e)
	}()
	if req.Pinned {
		return r, nil
	}

	// A search that finds nothing says little if a larger bound has a run, or the edit takes no effect.
	first := r
	if r.Verdict == explorer.Holds {
		r = req.orListed(ctx, e, first, r)
	}
	if r, err = req.widen(ctx, e, r); err != nil {
		return nil, err
	}

	// This is the most expensive phase, so it gets only what the others have not refuted.
	if req.Thorough != nil && r.Verdict == explorer.Holds {
		var coverage *Coverage
		r, coverage = req.Thorough.Run(ctx, e, r)
		r.Coverage = coverage
	}

	// Any search so far may have stopped at a failure that says nothing about the promises.
	r = req.orListed(ctx, e, first, req.seekHarm(ctx, e, first, r))
	r = req.orElsewhere(ctx, e, first, r, req.searchByWalks)

	// The constants are now final, so the description of the result needs no further search.
	r.CompareViolations(ctx, e)
	r.noteRedefined(ctx, e)
	if r.Verdict == explorer.Holds && variant.Of(e) != nil && req.unrestricted(e) {
		r.Cleared = []catalog.Constants{at} // a proof of the copy needs the same searches
	}
	return r, nil
}

// unrestricted reports whether neither a question, a typed constant nor an option leaves out a search or a property.
func (req *Request) unrestricted(e *catalog.Entry) bool {
	o := &req.Options
	limited := o.MaxStates > 0 || o.MaxDepth > 0 || o.Timeout > 0 || o.Memory > 0
	selects := o.Properties != nil || req.Properties != nil || catalog.AskedOf(e) != nil
	return !limited && !selects && len(req.Fixed) == 0 && !req.staysAtConstants()
}

// limitStates sets the default limit of a question's search, unless the user has set a limit.
func (req *Request) limitStates(e *catalog.Entry) {
	asked, o := catalog.AskedOf(e), &req.Options
	limited := o.MaxStates > 0 || o.Timeout > 0 || o.Order == explorer.Simulate
	switch {
	case asked == nil || limited || req.continuesTrace():
	case asked.Question.Situation != "":
		o.MaxStates = situationStates
	case asked.Question.Story != "":
		o.MaxStates = storyStates
	}
}

func (req *Request) continuesTrace() bool {
	return len(req.Options.From) > 0 || len(req.Options.States) > 0
}

// staysAtConstants reports whether no other search may follow the first. The ranks of a cluster and the states of a
// trace belong to one set of constants.
func (req *Request) staysAtConstants() bool {
	return req.Options.Cluster != nil || req.continuesTrace()
}

// settler is a model that answers a question. This package must not import the TLA+ front end, which defines it.
type settler interface {
	Settle(ctx context.Context, e *catalog.Entry, first *Result, req Request) *Result
}

// widen searches other constants if the first result may be due to its own. It returns the result that decides.
func (req Request) widen(ctx context.Context, e *catalog.Entry, first *Result) (*Result, error) {
	if req.staysAtConstants() {
		return first, nil
	}
	if catalog.AskedOf(e) == nil {
		return followEdit(ctx, e, first, req), nil
	}
	model, err := Make(e, first.Constants)
	if err != nil {
		return nil, err
	}
	return model.(entries.Questioned).Checkable.(settler).Settle(ctx, e, first, req), nil
}

// allowed returns the size nearest to c whose runs are also runs at the constants that the user has fixed: a fixed
// bound may be lower, and any other fixed constant keeps its value.
func (req *Request) allowed(e *catalog.Entry, c catalog.Constants) catalog.Constants {
	for _, p := range e.Params {
		v, fixed := req.Fixed[p.Name]
		if isFree := !fixed || req.anySize && isSize(e, p); !isFree && (!p.Bound || c.Int(p.Name) > v) {
			c = c.With(p.Name, v)
		}
	}
	return c
}

// allows reports whether [Request.allowed] leaves a size as it is.
func (req *Request) allows(e *catalog.Entry, c catalog.Constants) bool {
	return maps.Equal(req.allowed(e, c).Values, c.Values)
}

// isSize reports whether a constant only says how much to search. Any other is a setting, which selects a protocol.
func isSize(e *catalog.Entry, p catalog.Param) bool {
	return p.Bound && !selectsForm(e, p) || countsNodes(e, p)
}

// settings returns the typed constants that are no sizes.
func (req *Request) settings(e *catalog.Entry) map[string]int {
	typed := maps.Clone(req.Fixed)
	for _, p := range e.Params {
		if isSize(e, p) {
			delete(typed, p.Name)
		}
	}
	return typed
}

// limitsSize reports whether a typed bound or number of nodes limits the further searches.
func (req *Request) limitsSize(e *catalog.Entry) bool {
	return !req.anySize && len(req.settings(e)) < len(req.Fixed)
}

// keepsFixed reports whether c has every constant that the user has fixed.
func (req *Request) keepsFixed(c catalog.Constants) bool {
	for name, v := range req.Fixed {
		if c.Int(name) != v {
			return false
		}
	}
	return true
}
