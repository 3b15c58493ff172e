package search

// This file looks for harm after the search of a copy has ended at a lesser failure.

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// Harmful reports whether a result violates a safety property that does not merely support others.
func (r *Result) Harmful(e *catalog.Entry) bool {
	return slices.ContainsFunc(r.Violations, func(v *explorer.Behaviour) bool {
		return v.Kind == explorer.Safety && !variant.IsSupporting(e, r.Constants, v.Property)
	})
}

// seekHarm goes on after a failure that says nothing about the promises: a deadlock, a run without progress, or a
// violation of a supporting property. It returns a violation of a promise if it finds one, and otherwise r.
func (req Request) seekHarm(ctx context.Context, e *catalog.Entry, first, r *Result) *Result {
	v := r.Violation()
	if v == nil || r.Harmful(e) || !isEdit(e, r.Constants) || req.staysAtConstants() {
		return r
	}
	req = req.forSafety()
	var harm *Result
	switch {
	case v.Kind == explorer.Deadlock: // other sizes may break the assumptions of the model, so none is tried
		harm = req.harmPastDeadlock(ctx, e, r)
	case req.Options.Properties != nil: // the user has asked about the property that fails
	case v.Kind == explorer.Safety:
		harm = req.harmPastSupport(ctx, e, first.Constants, r)
	default: // a fixed quorum, for example, is too large for a small cluster and too small for a large one
		sizes := append(req.smallerCluster(e, first.Constants), req.furtherSizes(ctx, e, first.Constants)...)
		if !r.checksSafety() && !InProgressForm(e, r.Constants) { // --thorough has searched only progress at that size
			sizes = slices.Insert(sizes, 0, attempt{why: forPromises, at: r.Constants, states: likeliestStates})
		}
		harm = req.refute(ctx, e, ofPromises(e, sizes))
	}
	if harm == nil {
		return r
	}
	if r.promised != nil && maps.Equal(r.Constants.Values, first.Constants.Values) {
		// The first size does not hold, but the search of its promises says whether it has a run like this one.
		first = &Result{Result: &explorer.Result{Ledger: r.promised.Ledger}, Constants: r.Constants}
	}
	harm.forgetLimit()
	harm.reserveOtherSize(e, first)
	harm.Coverage = r.Coverage
	return harm
}

// harmPastDeadlock repeats a search that has ended at a deadlock, and lets it go on. It returns a violation of safety
// that the original does not have, or nil.
func (req Request) harmPastDeadlock(ctx context.Context, e *catalog.Entry, stuck *Result) *Result {
	m := variant.Build(e, stuck.Constants)
	if req.Options.Properties == nil {
		req.Options.Properties = promises(e, stuck.Constants)
	} else {
		req.Options.Properties = namesAt(e, stuck.Constants, req.selectsSafety)
	}
	if m == nil || len(req.Options.Properties) == 0 {
		return nil
	}
	tolerant, past := *m, req.within(firstStates)
	tolerant.AllowDeadlock = true
	past.Model = &tolerant
	r, err := runOnce(withPurpose(ctx, forDeadlock), e, stuck.Constants, past)
	if err != nil {
		return nil
	}
	if !r.violatesSafety() {
		stuck.promised = r
		return nil
	}
	if r.withoutChange(ctx, e, r.Violation()) == explorer.Violated {
		return nil
	}
	return req.replayedPastDeadlock(ctx, e, r)
}

// replayedPastDeadlock returns a replay of a run that was found by ignoring deadlocks, or nil. The verification of a
// report can repeat that, while a search would stop at the deadlock again.
func (req Request) replayedPastDeadlock(ctx context.Context, e *catalog.Entry, r *Result) *Result {
	harm := req.replayed(ctx, e, r.Constants, r.Violation().Trace, "the edit also has a deadlock, which comes sooner")
	if harm != nil {
		harm.BeforeReplay = searched(r)
	}
	return harm
}

// harmPastSupport searches the promises after a supporting property has failed: at the size of that failure, and then
// at the sizes after first. It returns a violation that the original does not have, or nil.
func (req Request) harmPastSupport(ctx context.Context, e *catalog.Entry, first catalog.Constants, r *Result) *Result {
	same := req.within(firstStates)
	if same.Options.Properties = promises(e, r.Constants); len(same.Options.Properties) == 0 {
		return nil
	}
	same.Prover = nil // only a run is sought
	harm, err := same.runWithRivals(withPurpose(ctx, forPromises), e, r.Constants, false)
	harm.withdrawUnreached(e)
	if err != nil { // the rules may fail in a state that the supporting property excludes
		r.Ledger.Notes.Add(reservation.Explanation, "the search for a violation of the other properties failed: "+err.Error())
		return nil
	}
	if !harm.Harmful(e) {
		r.promised = harm
	}
	if !harm.Harmful(e) || !harm.counts(ctx, e) {
		sizes := append(req.furtherSizes(ctx, e, first), req.largerMajority(ctx, e, first)...)
		next := req.nextForHarm(ctx, e, first, r.Constants, sizes)
		if next != nil && req.keepsFixed(*next) {
			sizes = append(sizes, attempt{why: forNext, at: *next, states: clusterStates})
		}
		if harm = req.refute(ctx, e, ofPromises(e, sizes)); harm == nil {
			req.suggest(e, r, next)
			return nil
		}
	}
	harm.Ledger.Notes.Add(reservation.Explanation,
		r.Violation().Property+" fails too, but only the proof relies on that property")
	return harm
}

// suggest records the size, which may be nil, that the user should search after a result that leaves safety undecided.
// A size that mcheck has tried itself would tell the user nothing new: it holds, or it is too large.
func (req Request) suggest(e *catalog.Entry, r *Result, next *catalog.Constants) {
	if next == nil {
		return
	}
	switch tried := req.inquiry.lastAt(*next); {
	case tried == nil:
		r.Elsewhere = next
	case tried.Verdict == explorer.Incomplete:
		r.Ledger.Notes.Add(reservation.Explanation, "the edit may be unsafe with "+exposure(e, variant.Given(e, *next))+
			", but that search was too large to finish, so mcheck knows no command that decides this")
	}
}

// largerMajority returns the search of the next cluster with a larger majority, if the model declares bounds at which
// that is feasible. An edit is often safe only because one node besides the leader already makes a majority.
func (req Request) largerMajority(ctx context.Context, e *catalog.Entry, first catalog.Constants) []attempt {
	larger := variant.LargerMajority(ctx, e, first)
	if _, typed := req.Fixed[variant.Nodes(e)]; typed || larger == nil || e.Feasible == nil {
		return nil
	}
	return []attempt{{why: forMajority, at: feasibleWith(e, *larger, variant.Nodes(e)), states: likeliestStates}}
}

// smallerCluster returns the search with one node less, if the model has that size. An edit that leaves out a message
// may stop the protocol only if a third node needs that message, and let two nodes go on to a wrong result.
func (req Request) smallerCluster(e *catalog.Entry, first catalog.Constants) []attempt {
	for _, p := range e.Params {
		if least, _ := p.Range(); p.Name != variant.Nodes(e) || first.Int(p.Name) <= least {
			continue
		}
		if at := first.With(p.Name, first.Int(p.Name)-1); req.keepsFixed(at) {
			return []attempt{{why: forSmaller, at: at, states: clusterStates}}
		}
	}
	return nil
}

// ofPromises restricts attempts to the promises, so that no lesser failure ends them.
func ofPromises(e *catalog.Entry, attempts []attempt) []attempt {
	for k := range attempts {
		attempts[k].properties = promises(e, attempts[k].at)
	}
	return attempts
}

// nextForHarm returns a size besides at and the planned ones that is likely to expose the edit, or nil.
func (req Request) nextForHarm(
	ctx context.Context, e *catalog.Entry, first, at catalog.Constants, planned []attempt,
) *catalog.Constants {
	tried := []catalog.Constants{at}
	for _, a := range planned {
		tried = append(tried, a.at)
	}
	next := variant.Next(ctx, e, first, tried...)
	if next == nil || ctx.Err() != nil {
		return nil
	}
	// Harm needs at least the room that the supporting property needed to fail.
	size := next.Constants
	for _, p := range e.Params {
		if p.Bound {
			size = size.With(p.Name, max(size.Int(p.Name), at.Int(p.Name)))
		}
	}
	// The promises hold in the usual cluster, where one node besides a leader already makes a majority. The check of a
	// larger cluster scouts the usual one at the same bounds, so it covers both.
	_, clusterIsTyped := req.Fixed[variant.Nodes(e)]
	if larger := variant.LargerMajority(ctx, e, size); larger != nil && !clusterIsTyped {
		return larger
	}
	return &size
}

// promises names the safety properties of a copy that are checked by default, and are not supporting ones.
func promises(e *catalog.Entry, at catalog.Constants) []string {
	m := variant.Build(e, at)
	if m == nil {
		return nil
	}
	return slices.DeleteFunc(SafetyProperties(m), func(name string) bool { return variant.IsSupporting(e, at, name) })
}

// noteRedefined warns that the steps of an unsafe copy may be harmless, if its edit also changes its properties.
func (r *Result) noteRedefined(ctx context.Context, e *catalog.Entry) {
	if !variant.Assessable(e) || r.Constants.Bug != "" || !r.Harmful(e) {
		return
	}
	if f := variant.Compare(ctx, e, r.Constants, variant.Brief); f.Kind == variant.Adds && f.Redefined != nil {
		r.Ledger.Notes.Add(reservation.Explanation, "the edit also changes the meaning of "+strings.Join(f.Redefined, ", ")+
			", and perhaps of other properties, so the cause may be there and not in a step")
	}
}
