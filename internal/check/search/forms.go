package search

// This file keeps a form of a protocol from vouching for an edit that it lacks.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// LacksEdit says which edits of a copy the form at the constants lacks, and where to make them. It returns "" if the
// form has all edits, or if e is not a copy. It reads the copy's sources, and searches no states.
func LacksEdit(e *catalog.Entry, at catalog.Constants) string {
	if missing := missingEdits(e, at); missing != "" {
		return "at these constants the model lacks " + missing
	}
	return ""
}

// missingEdits names the edits that the form at the constants lacks, each with the place to make it.
func missingEdits(e *catalog.Entry, at catalog.Constants) string {
	var clauses []string
	for _, gap := range variant.Gaps(e, at) {
		clause := fmt.Sprintf("the edit of %s: make it in %s (%s) too", gap.Edited, gap.Place, gap.File)
		if gap.Added {
			clause = fmt.Sprintf("the action %s: add it in %s (%s) too", gap.Edited, gap.Place, gap.File)
		}
		if !slices.Contains(clauses, clause) {
			clauses = append(clauses, clause)
		}
	}
	return strings.Join(clauses, "; and ")
}

// reserveLacking records that a size which the typed constants allow has a form without the edit.
func (p *Plan) reserveLacking(r *Result) {
	e, req := p.entry, &p.request
	k := slices.IndexFunc(req.inquiry.lacking, func(at catalog.Constants) bool { return req.allows(e, at) })
	if k < 0 || r.Verdict != explorer.Holds || p.harm != nil {
		return
	}
	at := req.inquiry.lacking[k]
	r.Reserve(explorer.Reservation{
		Kind: reservation.FormLacksEdit, Text: "the edit is missing from the model that is used " + WithFlags(e)(at),
		Advice: "that model lacks " + missingEdits(e, at),
	}, nil)
}

// withdrawUnreached makes a result incomplete that found nothing in a form that lacks an edit of the copy. A violation
// of safety stands. So does a run that blocks, unless the form lacks an action, which might have continued that run.
// The result may be nil.
func (r *Result) withdrawUnreached(e *catalog.Entry) {
	if r == nil {
		return
	}
	unsafe := func(v *explorer.Behaviour) bool { return v.Kind == explorer.Safety }
	addsAction := func(gap variant.Gap) bool { return gap.Added }
	foundNothing := r.Verdict == explorer.Holds || r.Verdict == explorer.NotShown
	onlyBlocks := r.Verdict == explorer.Violated && !slices.ContainsFunc(r.Violations, unsafe)
	doubtful := foundNothing || onlyBlocks && slices.ContainsFunc(variant.Gaps(e, r.Constants), addsAction)
	if !doubtful {
		return
	}
	if reason := LacksEdit(e, r.Constants); reason != "" {
		r.leaveOpen(reason, "it was checked without the edit")
	}
}

// noPremise says why progress is undecided if it holds only vacuously.
const noPremise = "no run reaches the situation from which progress is claimed"

// heldVacuously reports whether temporal properties hold, but no run meets the premise of any. An edit that keeps a
// request from being made, for example, would otherwise pass for one that answers every request.
func (r *Result) heldVacuously() bool {
	tested := func(t explorer.TemporalStatus) bool { return t.Verdict == explorer.Holds && !t.Vacuous }
	return r.Verdict == explorer.Holds && r.heldTemporal() && !slices.ContainsFunc(r.Ledger.Temporal, tested)
}

// withdrawVacuous makes a result on the progress of an edit incomplete if it holds only vacuously.
func (r *Result) withdrawVacuous(e *catalog.Entry) {
	if r.heldVacuously() && isEdit(e, r.Constants) {
		r.leaveOpen(noPremise, "its premise is never true")
	}
}

// leaveOpen makes a result incomplete, and with it each temporal property that has a verdict.
func (r *Result) leaveOpen(reason, ofProperty string) {
	r.Verdict = explorer.Incomplete
	r.Reason = reason
	r.Violations = nil
	r.Reservations = nil
	r.Ledger.Properties = nil                           // they would be listed as holding
	r.Ledger.Temporal = slices.Clone(r.Ledger.Temporal) // r may be a copy of a result
	for k, t := range r.Ledger.Temporal {
		if t.Verdict == explorer.Holds || t.Verdict == explorer.Violated {
			r.Ledger.Temporal[k].Verdict, r.Ledger.Temporal[k].Why = explorer.Incomplete, ofProperty
		}
	}
}
