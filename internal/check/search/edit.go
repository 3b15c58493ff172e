package search

// This file chooses the sizes at which the safety of an edited copy is searched after the first.

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// The limits on the states of further searches.
const (
	firstStates     = 1_500_000 // of the first size at which the edit takes effect
	furtherStates   = 100_000
	likeliestStates = 700_000
	clusterStates   = 40_000 // where only the number of nodes suggests a size
)

// followEdit tries to refute a copy that holds, and checks each piece of its edit where that takes effect. It
// returns the first violation that the original does not have, or else the largest size that holds, or else held.
func followEdit(ctx context.Context, e *catalog.Entry, held *Result, req Request) *Result {
	if variant.Of(e) == nil || variant.Unedited(e) || held.Constants.Bug != "" || held.Verdict != explorer.Holds {
		return held
	}
	notTemporal := func(p *machine.Property) bool { return req.selects(p) && !p.Kind.Temporal() }
	if len(req.Options.Properties) > 0 && propertyAt(e, held.Constants, notTemporal) == "" {
		return held // the plan has the sizes for progress
	}
	here := variant.CompareHeld(ctx, e, held.Constants, held.Result)
	seenHere := here.Seen() || here.Kind != variant.None
	// A result at another size must not replace the answer about the properties that the user has selected.
	selected := req.Options.Liveness || req.Options.Properties != nil
	req = req.forSafety()
	pieces := pursuit{entry: e, req: req, held: held, here: here, best: held, mayReplace: !seenHere && !selected}
	pieces.pieces = variant.Uncovered(ctx, e, here, held.Ledger.NeverEnabled)
	pieces.run(ctx, whereEditTakesEffect(ctx, e, pieces.pieces, seenHere))
	best := pieces.best
	if best.Verdict == explorer.Violated {
		req.reserveOtherSize(e, best, held)
		return best
	}

	sizes := req.furtherSizes(ctx, e, held.Constants)
	if best != held { // the edit may be in another form of the protocol, whose larger clusters come next
		sizes = append(sizes, req.furtherSizes(ctx, e, best.Constants)...)
		noteSize(e, best, "the edit showed no effect at first")
	}
	if req.inquiry.outdated != nil { // such a property often fails in a smaller cluster than a promise does
		sizes = append(sizes, ofPromises(e, req.largerMajority(ctx, e, held.Constants))...)
	}
	if unsafe := req.refute(ctx, e, sizes); unsafe != nil {
		req.reserveOtherSize(e, unsafe, held)
		return unsafe
	}
	pieces.reserve(best)
	return best
}

// whereEditTakesEffect returns the sizes of the pieces of an edit that the first search has not covered. If the edit
// was not seen in that search at all, they follow all sizes at which a sample shows it.
func whereEditTakesEffect(
	ctx context.Context, e *catalog.Entry, pieces []variant.Piece, seen bool,
) (sizes []catalog.Constants) {
	if !seen {
		for _, f := range variant.Survey(ctx, e) {
			sizes = append(sizes, f.Constants)
		}
	}
	for _, piece := range pieces {
		for _, at := range piece.Sizes {
			if !piece.Unseen && !containsSize(sizes, at) {
				sizes = append(sizes, at)
			}
		}
	}
	return sizes
}

// SeekHarmAt searches the guarantees of an edited copy at sizes at which a lemma of its proof is false. It returns a
// violation that the original does not have, or nil. The error is a panic of the copy's code.
func SeekHarmAt(ctx context.Context, e *catalog.Entry, sizes []catalog.Constants) (*Result, error) {
	var attempts []attempt
	for _, at := range sizes {
		if promises(e, at) != nil && !InProgressForm(e, at) {
			attempts = append(attempts, attempt{why: forLemma, at: at, states: likeliestStates})
		}
	}
	req := Request{inquiry: &inquiry{}, panics: &panics{}}
	if harm := req.refute(ctx, e, ofPromises(e, attempts)); harm != nil {
		return harm, nil
	}
	return nil, req.panics.ofSafety
}

// forSafety returns the request for a further search, which checks no temporal property, shows no interim result and
// writes no checkpoint.
func (req Request) forSafety() Request {
	req.Model, req.Options.Level, req.Options.Found = nil, nil, nil
	req.Options.Checkpoints, req.Waiting = nil, Waiting{}
	req.Liveness, req.Options.Liveness, req.Options.SparseLiveness = false, false, false
	return req
}

// within returns the request with a limit on its states, unless the user's limit is lower.
func (req Request) within(states uint64) Request {
	req.Options.MaxStates = min(cmp.Or(req.Options.MaxStates, states), states)
	return req
}

// forgetLimit removes from the options of a result a limit on states that has played no part.
func (r *Result) forgetLimit() {
	if r.Reason == "" {
		r.Options.MaxStates = 0
	}
}

// noteSize records why a result has other constants than the first search.
func noteSize(e *catalog.Entry, r *Result, why string) {
	r.forgetLimit()
	r.Ledger.Notes.Add(reservation.Method, why+", so the check went on to "+exposure(e, variant.Given(e, r.Constants)))
}

// reserveOtherSize puts into the headline of a violation that mcheck has chosen its constants, and what the first
// search has found at the constants of the command.
func (req Request) reserveOtherSize(e *catalog.Entry, r, first *Result) {
	chosen := differences(e, r.Constants, first.Constants)
	if len(chosen) == 0 {
		return
	}
	if !adequacy.SameMode(e, r.Constants, first.Constants) { // a switch may change the defaults of other constants
		maps.Copy(chosen, variant.Given(e, r.Constants))
	}
	r.forgetLimit()
	typed := maps.Clone(req.Fixed)
	maps.DeleteFunc(typed, func(name string, v int) bool { return first.Constants.Int(name) != v })
	if len(typed) == 0 && !InProgressForm(e, first.Constants) { // the page has constants that its user has not fixed
		typed = variant.Given(e, first.Constants)
	}
	size := "the default size"
	if flags := Flags(e, typed); flags != "" {
		size = "your size (" + flags + ")"
	}
	outcome := "and " + size + " is undecided"
	if first.Verdict == explorer.Holds && !first.reductionsMayHideEdit(e) {
		outcome = "since " + size + " holds"
	} else if first.Ledger.Exhausted {
		outcome = "since " + size + " showed no such run"
	}
	r.reserve(reservation.OtherSize, "mcheck chose "+Flags(e, chosen)+" to find this, "+outcome)
}

// differences returns the constants of c that have another value in base.
func differences(e *catalog.Entry, c, base catalog.Constants) map[string]int {
	values := map[string]int{}
	for _, p := range e.Params {
		if v := c.Int(p.Name); v != base.Int(p.Name) {
			values[p.Name] = v
		}
	}
	return values
}

// refute runs the attempts in order. It returns the first violation of safety that the original does not have, or nil.
func (req Request) refute(ctx context.Context, e *catalog.Entry, attempts []attempt) *Result {
	for _, a := range attempts {
		r, err := req.try(ctx, e, a)
		if err != nil { // the user has not asked for this size, and Decide reports a panic
			continue
		}
		hadAllProperties := a.properties == nil && req.Options.Properties == nil
		if r.Verdict == explorer.Holds && hadAllProperties && !r.reductionsMayHideEdit(e) {
			variant.Searched(ctx, e, a.at)
		}
		if v := r.Violation(); v != nil && v.Kind == explorer.Safety && r.counts(ctx, e) {
			return r
		}
	}
	return nil
}

// furtherSizes returns the sizes at which an edit may behave unlike at one that holds: where it begins to add steps,
// the next larger clusters, odd and even, and for each action with an added step the likeliest size to expose it.
func (req Request) furtherSizes(ctx context.Context, e *catalog.Entry, held catalog.Constants) (all []attempt) {
	left := map[variant.Rank]int{variant.NewSteps: 1, variant.MoreNodes: 2}
	suggested, waiting := false, variant.LookLong(ctx, e, held).Adding() // the actions that have no likeliest size yet
	for _, x := range variant.Ranked(ctx, e, held) {
		if suggested && len(waiting) == 0 && x.Rank > variant.MoreNodes { // no later size would be added
			break
		}
		at := req.allowed(e, x.Constants)
		covered := !maps.Equal(at.Values, x.Constants.Values) && adequacy.Within(e, at, held)
		listed := slices.ContainsFunc(all, func(a attempt) bool { return maps.Equal(a.at.Values, at.Values) })
		if covered || listed {
			continue
		}
		servesWaiting := len(waiting) > 0 && slices.ContainsFunc(waiting, variant.Compare(ctx, e, at, variant.Brief).Concerns)
		likeliest := (!suggested || servesWaiting) && variant.Likely(ctx, e, x)
		if likeliest {
			waiting = slices.DeleteFunc(waiting, variant.Look(ctx, e, at).Concerns)
		}
		due := left[x.Rank] > 0 || x.Rank == variant.OtherChoice
		if due || likeliest && !onlyRemoves(variant.Look(ctx, e, at)) {
			all = append(all, attemptOfRank(e, at, x.Rank))
		}
		suggested = suggested || likeliest
		left[x.Rank]--
	}
	return all
}

func onlyRemoves(f *variant.Effect) bool { return f.Kind == variant.Removes && f.Redefined == nil }

// attemptOfRank returns the search of a size of [variant.Ranked].
func attemptOfRank(e *catalog.Entry, at catalog.Constants, rank variant.Rank) attempt {
	switch {
	case rank == variant.NewSteps: // the reductions may hide just those steps
		return attempt{why: forNewSteps, at: at, states: furtherStates, certified: true}
	case rank == variant.MoreNodes:
		return attempt{why: forCluster, at: at, states: clusterStates}
	case rank != variant.SameAction && e.Small != nil: // states with reduced messages are slow
		return attempt{why: forLikeliest, at: at, states: minBudget}
	}
	return attempt{why: forLikeliest, at: at, states: likeliestStates}
}
