package explorer_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// workday is a worker that does two jobs and then rests, beside a clock.
type workday struct{ Jobs, Now int }

func TestAClockThatHidesDeadlocksIsNamed(t *testing.T) {
	do := func(name string, guard func(*workday) bool, update func(*workday)) spec.Action[workday] {
		return spec.Do(name, func(s *workday) bool {
			if !guard(s) {
				return false
			}
			update(s)
			return true
		})
	}
	work := do("Work", func(s *workday) bool { return s.Jobs < 2 }, func(s *workday) { s.Jobs++ })
	tickIf := func(guard func(*workday) bool) spec.Action[workday] {
		return do("Tick", guard, func(s *workday) { s.Now = (s.Now + 1) % 3 })
	}
	always, done := func(*workday) bool { return true }, func(s *workday) bool { return s.Jobs == 2 }
	bounded := spec.Do("Tick", func(s *workday) bool { s.Now++; return true }).
		Bound("now < 3", func(s *workday) bool { return s.Now < 3 })
	flip := func(name string, from int) spec.Action[workday] {
		return do(name, func(s *workday) bool { return s.Now == from }, func(s *workday) { s.Now = 1 - from })
	}
	timeout := spec.Environment{"Tick": spec.Timeout}
	type model = spec.Model[workday]
	type actions = []spec.Action[workday]
	for name, c := range map[string]struct {
		model model
		want  []string
	}{
		"a bounded clock":     {model{Actions: actions{work, bounded}, Environment: timeout}, []string{"Tick"}},
		"an undeclared bound": {model{Actions: actions{work, bounded}}, []string{"Tick"}},
		"an undeclared clock": {model{Actions: actions{work, tickIf(always)}}, []string{"Tick"}},
		"a clock that stops at the end": {model{
			Actions: actions{work, tickIf(func(s *workday) bool { return !done(s) })}, Environment: timeout, Terminal: done,
		}, nil}, // it must end, so the clock hides nothing
		"requests that take turns": {model{
			Actions:     actions{work, flip("Open", 0), flip("Close", 1)},
			Environment: spec.Environment{"Open": spec.Request, "Close": spec.Request},
		}, []string{"Open", "Close"}},
		"a clock that waits for the work": {model{Actions: actions{work, tickIf(done)}, Environment: timeout}, nil},
		"only a clock":                    {model{Actions: actions{tickIf(always)}, Environment: timeout}, nil},
		"no check":                        {model{Actions: actions{work, bounded}, AllowDeadlock: true}, nil},
	} {
		c.model.Name, c.model.Init = "workday", spec.Only(workday{})
		r, err := explorer.Check(t.Context(), c.model, explorer.CheckOptions{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := r.Ledger.DeadlockHiddenBy; r.AsSearched().Verdict != explorer.Holds || !slices.Equal(got, c.want) {
			t.Errorf("%s: %s, and deadlocks are hidden by %v, want %v", name, r.Verdict, got, c.want)
		}
	}
}
