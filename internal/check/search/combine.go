package search

// This file combines the results of a plan into one verdict.

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// standing orders the outcomes of parts. The highest one decides, so a plan holds only if all of its parts do.
type standing int

const (
	holds standing = iota - 1
	notRun
	undecided
	stalls // a witness is unreachable, but no run shows why
	refuted
)

func (x *part) standing() standing {
	r := x.result
	showsRun := func(v *explorer.Behaviour) bool { return v.Kind != explorer.Unreachable }
	switch {
	case r == nil:
		return notRun
	case r.Verdict == explorer.Holds:
		return holds
	case r.Verdict != explorer.Violated:
		return undecided
	case slices.ContainsFunc(r.Violations, showsRun):
		return refuted
	}
	return stalls
}

// combine returns the result of the part that decides, with a note on each of the others. If safety and progress both
// hold, that is the result for safety, with Live set.
func (p *Plan) combine() *Result {
	deciding := p.parts[0]
	for _, x := range p.parts[1:] {
		counts := x.role != roleFurther || x.standing() == refuted
		if counts && x.standing() > deciding.standing() {
			deciding = x
		}
	}
	r := deciding.result
	if r == nil {
		r = &Result{Constants: deciding.at, Result: &explorer.Result{
			Model: p.entry.Name, Verdict: explorer.Incomplete, Reason: "a planned search did not run",
		}}
	}
	for _, x := range p.parts {
		switch {
		case x == deciding:
		case deciding.standing() == holds && x.role == roleProgress && x.result.heldTemporal():
			r.Live = &Live{Result: x.result, Typed: p.request.Fixed}
			for _, found := range x.result.Reservations {
				r.Reserve(found, x.result.ReservationRuns[found.Kind])
			}
		case x.role == roleSafety && deciding.standing() == refuted && x.standing() == notRun:
			r.Reserve(explorer.Reservation{
				Kind: reservation.SafetyUndecided, Text: "safety was searched only briefly",
				Advice: "a check without progress decides safety",
			}, nil)
		default:
			r.Ledger.Notes.Add(reservation.Explanation, p.noteOn(x, deciding)...)
		}
	}
	return r
}

// heldTemporal reports whether a temporal property holds in the result.
func (r *Result) heldTemporal() bool {
	return slices.ContainsFunc(r.Ledger.Temporal, func(t explorer.TemporalStatus) bool {
		return t.Verdict == explorer.Holds
	})
}

// noteOn reports a part beside the one that decides, unless the verdict makes it irrelevant.
func (p *Plan) noteOn(x, deciding *part) []string {
	if x.role != roleSafety && deciding.standing() >= stalls {
		return nil
	}
	if q := p.request.inquiry; x.role == roleSafety && q != nil && q.passesLemmas { // the answer on safety says this
		return nil
	}
	at := x.at
	if x.result != nil {
		at = x.result.Constants
	}
	size := exposure(p.entry, entries.Given(p.entry, at))
	subject := "safety"
	temporal := propertyAt(p.entry, at, p.request.wantsTemporal)
	if x.role != roleSafety && temporal != "" {
		subject = "progress"
	}
	switch s := x.standing(); {
	case s == holds:
		return []string{fmt.Sprintf("a separate search with %s found no violation of %s", size, subject)}
	case s == undecided:
		return []string{fmt.Sprintf("%s is undecided with %s: %s", subject, size, cmp.Or(x.result.Reason, "no verdict"))}
	case s == notRun && x.role == roleProgress && temporal != "":
		return []string{"progress was not checked, since the search for safety comes first; " +
			"to check it alone, use --property " + temporal}
	}
	return nil
}
