package search

// This file turns a stop into a verdict.
//
// A further search or comparison finds a violation, finds none, or is stopped. Its caller need not tell the last two
// apart, since a stop leaves a trace that lasts: the context has ended, or stops has noted it.

import (
	"cmp"
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// stops notes the limits that end a search but not its context: those on memory, depth and states.
type stops struct {
	states uint64 // the user's limit; any other is the budget of a further search
	first  string // the reason for the first stop
}

// note records a search that was stopped before it had used its budget. The receiver may be nil.
func (s *stops) note(r *Result) {
	if s == nil || r.Verdict != explorer.Incomplete || !r.Stopped {
		return
	}
	budget := r.Options.MaxStates
	spent := budget != s.states && max(r.Distinct, r.FirstSearch) > budget
	if !spent {
		s.first = cmp.Or(s.first, r.Reason)
	}
}

// reason returns why some of the work so far was stopped, or "".
func (s *stops) reason(ctx context.Context) string { return cmp.Or(limit.Reason(ctx), s.first) }

// Withdraw makes a result incomplete if it claims that no run exists, because a check that might have found one was
// stopped for the given reason. A run that was found stands, and so does a proof. It reports whether r has changed.
func (r *Result) Withdraw(e *catalog.Entry, reason string) bool {
	unrefuted := r.Verdict == explorer.Holds
	if asked := catalog.AskedOf(e); asked != nil && r.Verdict != explorer.Incomplete {
		unrefuted = unrefuted || Unrefuted(asked.Question, r.Result) != nil && !hasRun(r.Result)
	}
	proved := r.Solution != nil && !r.Solution.Bounded || r.RestsOnProof()
	if reason == "" || !unrefuted || proved || r.failure != nil {
		return false
	}
	when := " before all checks had finished"
	if r.Coverage != nil {
		when = " during --thorough"
	}
	r.Verdict, r.Reason, r.Stopped, r.Withdrawn = explorer.Incomplete, reason+when, true, true
	if r.Solution != nil { // it has stood in for a search
		r.Ledger.Exhausted = false
	}
	r.Violations, r.Solution, r.Cleared, r.Live = nil, nil, nil, nil
	r.Reservations, r.Edit, r.Gaps, r.Progress = nil, nil, nil, nil // they qualify a claim that is no longer made
	return true
}
