package explorer

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/internal/base/reservation"
)

// Reservation is a reason why a verdict may not be the answer to the request. It belongs in the headline.
type Reservation = reservation.Reservation

// ReservationKind identifies a reservation for programs. The reference of the JSON result lists the values.
type ReservationKind = reservation.Kind

// Reserve adds a reservation to the result. If run is not nil, it shows why the reservation applies.
func (r *Result) Reserve(x Reservation, run *Behaviour) {
	r.Reservations = r.Reservations.With(x)
	if run == nil || r.ReservationRuns[x.Kind] != nil {
		return
	}
	runs := map[ReservationKind]*Behaviour{x.Kind: run} // a new map, since r may be a copy of a result
	maps.Copy(runs, r.ReservationRuns)
	r.ReservationRuns = runs
}

// withdraw removes the reservations of a kind from a result that no caller has seen yet.
func (r *Result) withdraw(kind ReservationKind) {
	r.Reservations = r.Reservations.Without(kind)
	delete(r.ReservationRuns, kind)
}

// Warn adds warnings to the result. If it claims that no run exists, they put that in doubt, which x states briefly.
func (r *Result) Warn(x Reservation, warnings ...string) {
	for _, warning := range warnings {
		if !slices.Contains(r.Warnings, warning) {
			r.Warnings = append(slices.Clip(r.Warnings), warning)
		}
		if r.Verdict == Holds || r.Verdict == NotShown {
			r.Reserve(x, nil)
		}
	}
}

// Judged returns the result with the verdict that its reservations call for: Violated if one has a run that fails, and
// otherwise Incomplete if one is a doubt. [Check] returns such a result. It does not modify r.
func (r *Result) Judged() *Result {
	searched := r.AsSearched()
	if searched.Verdict == Violated {
		return searched
	}
	judged := *searched
	judged.SearchVerdict = searched.Verdict
	for _, x := range r.Reservations.Of(reservation.Failure) {
		if run := r.ReservationRuns[x.Kind]; run != nil && searched.Witness == nil {
			judged.Verdict, judged.Violations = Violated, []*Behaviour{run}
			return &judged
		}
	}
	// A failure that has lost its run, as in a stored result, is still no success.
	doubts := slices.Concat(r.Reservations.Of(reservation.Failure), r.Reservations.Of(reservation.Doubt))
	if len(doubts) == 0 || searched.Verdict == Incomplete {
		return searched
	}
	judged.Verdict, judged.Reason = Incomplete, doubts.Clauses()
	return &judged
}

// AsSearched undoes [Result.Judged], for a caller that goes on to other searches. It does not modify r.
func (r *Result) AsSearched() *Result {
	if r.SearchVerdict == "" {
		return r
	}
	searched := *r
	searched.Verdict, searched.SearchVerdict, searched.Violations = r.SearchVerdict, "", nil
	if searched.Verdict != Incomplete {
		searched.Reason = ""
	}
	return &searched
}
