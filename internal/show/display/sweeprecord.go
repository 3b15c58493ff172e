package display

import (
	"errors"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// A SweptRecord is what a SweepTable shows of a run, in a form that can be stored as JSON.
type SweptRecord struct {
	Values     map[string]int   `json:"values"`
	Bug        string           `json:"bug,omitempty"`
	Assumption string           `json:"assumption,omitempty"` // that fails, if Verdict is empty
	Verdict    explorer.Verdict `json:"verdict,omitempty"`
	Reason     string           `json:"reason,omitempty"`
	Distinct   uint64           `json:"distinct"`
	Generated  uint64           `json:"generated"`
	Depth      int              `json:"depth"`
	Elapsed    time.Duration    `json:"elapsed_ns"`
	Warnings   []string         `json:"warnings,omitempty"`
	Violations [][2]string      `json:"violations,omitempty"` // kind and property
	Cases      [][4]string      `json:"cases,omitempty"`      // of JUnit

	Reservations reservation.List `json:"reservations,omitempty"`
}

// RecordSwept returns the record of a run.
func RecordSwept(s Swept) *SweptRecord {
	record := &SweptRecord{Values: s.Values, Bug: s.Bug}
	r := s.Result
	if r == nil {
		record.Assumption = s.Assumption.Err.Error()
		return record
	}
	record.Verdict, record.Reason, record.Warnings = r.Verdict, r.Reason, r.Warnings
	record.Reservations = Reservations(s.Run)
	counted := s.searched()
	record.Distinct, record.Generated, record.Depth = counted.Distinct, counted.Generated, counted.Depth
	record.Elapsed = r.Elapsed
	for _, v := range r.Violations {
		record.Violations = append(record.Violations, [2]string{string(v.Kind), v.Property})
	}
	record.Cases = outcome.Record(s.Suite())
	return record
}

// Swept returns a run that a SweepTable shows like the recorded one.
func (record *SweptRecord) Swept(e *catalog.Entry) (Swept, error) {
	constants, err := e.Constants(record.Values, record.Bug)
	if err != nil {
		return Swept{}, err
	}
	if record.Verdict == explorer.Violated && len(record.Violations) == 0 {
		return Swept{}, errors.New("the record of a failing run has no violation")
	}
	s := Swept{Values: constants.Values, Run: Run{Constants: Constants(e, constants), Bug: record.Bug}}
	if record.Verdict == "" {
		s.Assumption = &machine.AssumptionError{Err: errors.New(record.Assumption)}
		return s, nil
	}
	s.Result = &explorer.Result{
		Model: e.Name, Verdict: record.Verdict, Reason: record.Reason, Warnings: record.Warnings,
		Distinct: record.Distinct, Generated: record.Generated, Depth: record.Depth, Elapsed: record.Elapsed,
	}
	setReservations(&s.Run, record.Reservations.Waive(reservation.BugNotExposed))
	for _, v := range record.Violations {
		s.Result.Violations = append(s.Result.Violations,
			&explorer.Behaviour{Kind: explorer.BehaviourKind(v[0]), Property: v[1], Lasso: new(explorer.Lasso)})
	}
	s.recorded = new(outcome.Restore(s.Title(), record.Cases))
	return s, nil
}
