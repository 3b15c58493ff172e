package search

// This file gives a result the verdict that its reservations call for. The searches before it see only what each has
// found, so a doubt never keeps a later search from finding a violation.

import (
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
)

// ReserveFailure records that a further search has found a run that fails. Of several, a violation of safety counts.
func (r *Result) ReserveFailure(x explorer.Reservation, found *Result) {
	r.Reserve(x, found.Violation())
	if r.failure == nil || found.violatesSafety() {
		r.failure = found
	}
}

// Judged returns the result that answers the request. If a further search has found a run that fails, it is the result
// of that search, whose constants and options repeat the run. It does not modify r.
func (r *Result) Judged() *Result {
	r = r.AsSearched()
	isViolatedAsBadly := r.Verdict == explorer.Violated && (r.failure == nil || !r.failure.violatesSafety())
	if r.failure == nil || isViolatedAsBadly {
		judged := *r
		judged.Result = r.Result.Judged()
		return &judged
	}
	judged := *r.failure
	judged.Result = new(*judged.Result) // other requests may share the search
	judged.searched, judged.Answers, judged.FalseLemma, judged.Searched = r, r.Answers, r.FalseLemma, r.Searched
	if !judged.violatesSafety() { // the first line says that no safety property has failed, and these qualify that
		judged.Warnings = slices.Concat(judged.Warnings, r.Warnings)
		judged.Reservations = r.Reservations.Without(reservation.EditWithoutEffect, reservation.PartWithoutEffect)
	}
	return &judged
}

// AsSearched undoes [Result.Judged], for a caller that goes on to judge a proof. It does not modify r, which may be
// nil.
func (r *Result) AsSearched() *Result {
	switch {
	case r != nil && r.searched != nil:
		return r.searched
	case r == nil || r.SearchVerdict == "":
		return r
	}
	searched := *r
	searched.Result = r.Result.AsSearched()
	return &searched
}

// Hangs reports whether this is the result of a search for progress that has followed a check of safety unasked.
func (r *Result) Hangs() bool { return r.searched != nil && !r.violatesSafety() }
