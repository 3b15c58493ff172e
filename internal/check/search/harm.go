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

// seekHarm goes on after a failure that says nothing about the promises: a deadlock, or a run without progress. It
// returns a violation of a promise if it finds one, and otherwise r.
func (req Request) seekHarm(ctx context.Context, e *catalog.Entry, first, r *Result) *Result {
	v := r.Violation()
	if v == nil || v.Kind == explorer.Safety || r.Harmful(e) || !isEdit(e, r.Constants) || req.staysAtConstants() {
		return r
	}
	req = req.forSafety()
	var harm *Result
	switch {
	case v.Kind == explorer.Deadlock: // other sizes may break the assumptions of the model, so none is tried
		harm = req.harmPastDeadlock(ctx, e, r)
	case req.Options.Properties != nil: // the user has asked about the property that fails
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
	req.reserveOtherSize(e, harm, first)
	harm.Coverage = r.Coverage
	return harm
}

// harmPastDeadlock repeats a search that has ended at a deadlock, and lets it go on. It returns a violation of safety
// that the original does not have, or nil.
func (req Request) harmPastDeadlock(ctx context.Context, e *catalog.Entry, stuck *Result) *Result {
	m := variant.Build(e, stuck.Constants)
	req.Options.Properties = req.guarantees(e, stuck.Constants)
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

// largerMajority returns the search of the next cluster with a larger majority, if the model declares bounds at which
// that is feasible. An edit is often safe only because one node besides the leader already makes a majority.
func (req Request) largerMajority(ctx context.Context, e *catalog.Entry, first catalog.Constants) []attempt {
	larger := variant.LargerMajority(ctx, e, first)
	if larger == nil || e.Feasible == nil || !req.allows(e, *larger) {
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
		if at := first.With(p.Name, first.Int(p.Name)-1); req.allows(e, at) {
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
