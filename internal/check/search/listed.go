package search

// This file searches every edit at the sizes of [variant.Listed]. The heuristics of edit.go find deep violations, but
// an edit can mislead them. All limits count states, so the result depends on neither the clock nor the workers.

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// The states that a command spends on the list: a check, and one whose answer is handed in. Only tests change these.
var (
	ListedInCheck  uint64 = 100_000
	ListedInAnswer uint64 = 1_000_000
)

// rounds has the limit on the states of each size, for each pass over the list.
var rounds = []uint64{2_000, 10_000, 50_000, 250_000}

// orListed returns a violation of a promise at a listed size, unless r has one already. Otherwise it returns r.
func (req Request) orListed(ctx context.Context, e *catalog.Entry, first, r *Result) *Result {
	return req.orElsewhere(ctx, e, first, r, req.searchListed)
}

// orElsewhere is orListed with any search of other sizes.
func (req Request) orElsewhere(
	ctx context.Context, e *catalog.Entry, first, r *Result,
	search func(context.Context, *catalog.Entry, *Result) *Result,
) *Result {
	failsAsAsked := r.Violation() != nil && req.Options.Properties != nil
	if r.Harmful(e) || failsAsAsked || r.Stopped && r.Verdict == explorer.Incomplete {
		return r
	}
	harm := search(ctx, e, first)
	if harm == nil {
		return r
	}
	req.reserveOtherSize(e, harm, first)
	return harm
}

// mayFollowEdit reports whether a search is that of an edit, and other sizes may follow it.
func (req Request) mayFollowEdit(e *catalog.Entry, first *Result) bool {
	return req.inquiry != nil && variant.Of(e) != nil && isEdit(e, first.Constants) && req.maySplit(e)
}

// listedStates returns the budget of the list. A report with typed constants goes on to the check without them.
func (req Request) listedStates() uint64 {
	if req.Thorough != nil || req.HandedIn && len(req.Fixed) == 0 {
		return ListedInAnswer
	}
	return ListedInCheck
}

// searchListed returns a violation that the original does not have, or nil. It searches once for each check.
func (req Request) searchListed(ctx context.Context, e *catalog.Entry, first *Result) *Result {
	q := req.inquiry
	if !req.mayFollowEdit(e, first) || q.listed {
		return nil
	}
	q.listed = true
	req = req.forSafety()
	open, left := req.instances(e, variant.Listed(e)), req.listedStates()
	for _, round := range rounds {
		var cutOff []catalog.Constants
		for k, at := range open {
			isLarger := func(smaller catalog.Constants) bool { return adequacy.Within(e, smaller, at) }
			if left == 0 || ctx.Err() != nil {
				return nil
			}
			if at.Values == nil || q.searched.Covers(e, at) || slices.ContainsFunc(cutOff, isLarger) {
				continue
			}
			limit := min(round, left)
			r, harm := req.glance(ctx, e, at, limit)
			switch {
			case harm != nil:
				return harm
			case r != nil && r.Verdict == explorer.Incomplete && r.Stopped:
				cutOff, left = append(cutOff, at), left-limit
			case r != nil && r.Verdict == explorer.Holds:
				left -= min(limit, r.Distinct)
				fallthrough
			default: // a larger limit would change nothing
				open[k].Values = nil
			}
		}
	}
	return nil
}

// instances returns a list as the typed constants limit it, with each instance of the model once.
func (req Request) instances(e *catalog.Entry, list []catalog.Constants) (sizes []catalog.Constants) {
	for _, size := range list {
		at := (&frontier{entry: e}).asRead(req.allowed(e, size))
		if at = req.allowed(e, at); !InProgressForm(e, at) && !containsSize(sizes, at) {
			sizes = append(sizes, at)
		}
	}
	return sizes
}

// glance searches the promises at a size, and goes on after a deadlock. The result is nil if there is nothing to check,
// or after an error. If the edit is to blame for a violation, harm is a result with it that a check can repeat.
func (req Request) glance(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, states uint64,
) (r, harm *Result) {
	m := variant.Build(e, at)
	req.Options.Properties = req.guarantees(e, at)
	if m == nil || len(req.Options.Properties) == 0 {
		return nil, nil
	}
	tolerant, brief := *m, req.within(states)
	tolerant.AllowDeadlock, tolerant.Unexamined = true, true
	brief.Model, brief.Options.Glance, brief.Options.Certify = &tolerant, true, false
	r, err := runOnce(withPurpose(ctx, forListed), e, at, brief)
	if err != nil { // Decide reports a panic
		return nil, nil
	}
	if !r.violatesSafety() {
		return r, nil
	}
	if !r.counts(ctx, e) {
		req.inquiry.searched.note(&Size{Constants: at, Status: Excluded, Detail: r.Violation().Property})
		return r, nil
	}
	// An ordinary search looks for slips in the code too, and has room for a shortest run.
	if harm, err = req.try(ctx, e, attempt{why: forRepeat, at: at, states: likeliestStates}); err != nil {
		return nil, nil
	}
	if !harm.violatesSafety() {
		harm = req.replayedPastDeadlock(ctx, e, r)
	}
	return r, harm
}

// selectsSafety reports whether the request names a property, and that is one of safety.
func (req *Request) selectsSafety(p *machine.Property) bool {
	return req.selects(p) && !p.Kind.Temporal() && p.Kind != machine.KindReachable
}
