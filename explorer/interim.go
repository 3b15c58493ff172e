package explorer

import "time"

// interim passes violations to CheckOptions.Found while the search goes on, so that they survive if the caller has to
// abandon it. A nil one does nothing.
type interim struct {
	found   func(*Result)
	seen    int     // how many violations
	last    *Result // with the confirmed ones, or nil
	counted uint64  // the distinct states at the last call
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
	violations := 0
	for _, f := range s.findings {
		if !f.witness {
			violations++
		}
	}
	// With confluent sends or renamed counters, a violation is confirmed only after the search.
	if violations > i.seen && !s.confluentSends() && !s.machine.CapsGaps {
		i.seen = violations
		i.confirm(s)
	}
	if i.last != nil && s.totals.distinct > i.counted+i.counted/64 { // a ledger for every round would be slow
		i.counted = s.totals.distinct
		r := *i.last
		r.Generated, r.Distinct, r.Elapsed = s.totals.generated, s.totals.distinct, time.Since(s.began)
		r.Ledger, r.Coverage = s.ledger(), s.coverage()
		r.Ledger.fillDeprecated()
		i.found(&r)
	}
}

// confirm replays the violations that s has found.
func (i *interim) confirm(s *search) {
	r := &Result{Model: s.machine.Name, Verdict: Violated, Stopped: true, Workers: s.opts.Workers}
	if err := s.violations(r); err != nil {
		return // the final result reports it
	}
	for _, v := range r.Violations {
		s.hideUnusedHistory(v)
	}
	i.last, i.counted = r, 0
}
