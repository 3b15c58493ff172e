package induct_test

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/spec"
)

// A worker that exits has skipped states, so the run must not be a proof.
func TestGoexitIsAModelError(t *testing.T) {
	exitAtFour := func(s *clock) {
		if s.Hour == 4 {
			runtime.Goexit()
		}
	}
	action, lemma, initial := even(isEven, slow), even(isEven, slow), even(isEven, slow)
	action.Actions = append(action.Actions, spec.Do("Exit", func(s *clock) bool { exitAtFour(s); return false }))
	lemma.Induction.Lemmas[1] = spec.NewLemma("Exit", func(s *clock) error { exitAtFour(s); return nil })
	initial.Init = func(func(clock) bool) { runtime.Goexit() }
	for name, m := range map[string]spec.Model[clock]{"action": action, "lemma": lemma, "Init": initial} {
		proof, err := m.Untyped().CompileInduction()
		if err != nil {
			t.Fatal(err)
		}
		for mode, check := range checks {
			for _, o := range []induct.Options{{Workers: 1}, {Workers: 3}, {Samples: 50}} {
				r, err := check(t.Context(), proof, o)
				e, ok := errors.AsType[*induct.ModelError](err)
				if !ok || !strings.Contains(e.Error(), "runtime.Goexit") || name != "Init" && !strings.Contains(e.Where, "Exit") {
					t.Errorf("%s, %s, %+v: result %+v, error %v; want a ModelError", name, mode, o, r, err)
				}
			}
		}
	}
}

// Only the search for the counterexample's state visits hour 6, which is not type-correct.
func TestGoexitWhileSearchingForACounterexample(t *testing.T) {
	m := even(small("Small", 3))
	m.Init = spec.Only(clock{Hour: 6})
	m.Actions = append(m.Actions, spec.Do("Exit", func(s *clock) bool {
		if s.Hour == 6 {
			runtime.Goexit()
		}
		return false
	}))
	r := try(t, induct.Check, m, induct.Options{})
	last := r.Counterexamples[len(r.Counterexamples)-1]
	if r.Verdict != induct.Refuted || last.Reachable != induct.Unknown {
		t.Errorf("verdict %s, reachability %s; want refuted and unknown", r.Verdict, last.Reachable)
	}
}

func TestNoProofWithoutInitialStates(t *testing.T) {
	m := even(isEven, slow)
	m.Init = func(func(clock) bool) {}
	if r := try(t, induct.Check, m, induct.Options{}); r.Verdict != induct.Incomplete {
		t.Errorf("verdict %s, want incomplete", r.Verdict)
	}
}

type observerFunc func(induct.Progress)

func (f observerFunc) Observe(p induct.Progress) { f(p) }

// The total is 6 hours times 2 speeds, and the caller's reason for stopping is the one reported.
func TestObserveAndStop(t *testing.T) {
	proof, err := even(isEven, slow).Untyped().CompileInduction()
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancelCause(t.Context())
	defer cancel(nil)
	var total uint64
	r, err := induct.Check(ctx, proof, induct.Options{Observer: observerFunc(func(p induct.Progress) {
		total = p.Total
		cancel(errors.New("out of memory"))
	})})
	if err != nil || total != 12 || r.Verdict != induct.Incomplete || r.Reason != "out of memory" {
		t.Errorf("total %d, result %+v, error %v", total, r, err)
	}
}
