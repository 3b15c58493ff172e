package report_test

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/spec"
)

// A property that is checked only on request may take very long to evaluate, as Raft's refinement does with long logs.
func TestVerifyEvaluatesNoPropertyThatWasNotRequested(t *testing.T) {
	var evaluations atomic.Int64
	e := catalog.Single(spec.Model[bool]{
		Name: "lamp", Init: spec.Only(false),
		Actions: []spec.Action[bool]{spec.Do("Flip", func(on *bool) bool { *on = !*on; return true })},
		Properties: []spec.Property[bool]{
			spec.Invariant("Dark", func(on *bool) error {
				if *on {
					return errors.New("the lamp is lit")
				}
				return nil
			}),
			spec.Invariant("Costly", func(*bool) error { evaluations.Add(1); return nil }).OnRequest(),
		},
	})
	files := saved(t, report.Subject{Entry: &e}, nil, "")
	evaluations.Store(0)

	verifier := &report.Verifier{Entries: []catalog.Entry{e}, Check: search}
	wantOutcome(t, verifier, files[report.EvidenceFile], report.Verified)
	if n := evaluations.Load(); n > 0 {
		t.Errorf("Costly was evaluated %d times, want 0", n)
	}
}
