package explorer

import "time"

// interim passes violations to CheckOptions.Found while the search goes on, so that they survive if the caller has to
// abandon it. A nil one does nothing.
type interim struct {
	found  func(*Result)
	passed int // how many violations
}

func newInterim(o *CheckOptions) *interim {
	if o.Found == nil || o.Show != "" || o.Cluster != nil {
		return nil
	}
	return &interim{found: o.Found}
}

// update is called between two rounds of s.
func (i *interim) update(s *search) {
	if i == nil {
		return
	}
	r, violations := &Result{Model: s.machine.Name, Verdict: Violated, Stopped: true}, 0
	for _, f := range s.findings {
		if !f.witness {
			violations++
		}
	}
	// With confluent sends or renamed counters, a violation is confirmed only after the search.
	if violations == i.passed || s.confluentSends() || s.machine.CapsGaps {
		return
	}
	i.passed = violations
	if err := s.violations(r); err != nil {
		return // the final result reports it
	}
	for _, v := range r.Violations {
		s.hideUnusedHistory(v)
	}
	r.Generated, r.Distinct, r.Workers = s.totals.generated, s.totals.distinct, s.opts.Workers
	r.Ledger, r.Coverage, r.Elapsed = s.ledger(), s.coverage(), time.Since(s.began)
	r.Ledger.fillDeprecated()
	i.found(r)
}
