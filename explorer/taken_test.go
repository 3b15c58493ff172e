package explorer_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/spec"
)

type attemptNumber int

type chore struct {
	Stage   int
	Attempt attemptNumber
}

func stage(k int) spec.Formula[chore] {
	return spec.Pred([]string{"idle", "running", "done"}[k], func(s *chore) bool { return s.Stage == k })
}

// choreWith has the actions Start and Finish, and two with the same effect: Retry, and the fault Restart.
func choreWith(claim spec.Formula[chore], counted bool, fairness ...spec.Fairness) spec.Model[chore] {
	goes := func(name string, from, to int) spec.Action[chore] {
		return spec.Do(name, func(s *chore) bool {
			if s.Stage != from {
				return false
			}
			if s.Stage = to; counted && from == 0 {
				s.Attempt++
			}
			return true
		})
	}
	m := spec.Model[chore]{
		Name: "chore", Init: spec.Only(chore{}), Environment: spec.Environment{"Restart": spec.Restart},
		Actions:  []spec.Action[chore]{goes("Start", 0, 1), goes("Restart", 1, 0), goes("Retry", 1, 0), goes("Finish", 1, 2)},
		Terminal: func(s *chore) bool { return s.Stage == 2 }, Fairness: fairness,
		Properties: []spec.Property[chore]{spec.Temporal("Claim", claim)},
	}
	if counted {
		m.Counters = []spec.Counter{spec.NewCounter[attemptNumber](1)}
	}
	return m
}

func TestTakenIsTrueOfOneAction(t *testing.T) {
	stops := func(action string) spec.Formula[chore] {
		return spec.Diamond(spec.Box(spec.Not(spec.Taken[chore](action))))
	}
	done := spec.Diamond(stage(2))
	for _, counted := range []bool{false, true} {
		for _, c := range []struct {
			claim          spec.Formula[chore]
			retry, restart bool // the loop has such a step
		}{
			{spec.Implies(stops("Restart"), done), true, false},
			{spec.Implies(stops("Retry"), done), false, true},
			{spec.Or(stops("Retry"), stops("Restart")), true, true},
		} {
			r := checkAlone(t, choreWith(c.claim, counted, spec.Fair()), explorer.CheckOptions{Liveness: true})
			v := r.Violation()
			if v == nil {
				t.Fatalf("%+v: got %s: %s", c, r.Verdict, r.Reason)
			}
			onLoop := map[string]bool{v.Lasso.Back.Action: true}
			for _, step := range v.Trace[v.Lasso.Loop+1:] {
				onLoop[step.Action] = true
			}
			if onLoop["Retry"] != c.retry || onLoop["Restart"] != c.restart {
				t.Errorf("%+v: the loop has %v", c, onLoop)
			}
		}
		unreserved(t, choreWith(spec.Implies(spec.And(stops("Retry"), stops("Restart")), done), counted, spec.Fair()))
	}

	// That is how the reports of earlier releases are verified.
	earlier := choreWith(spec.Implies(stops("Restart"), done), false, spec.Fair()).Untyped()
	earlier.AsInTLA = true
	unreserved(t, earlier)
}

// The lamp goes on only through a crash.
func TestFairnessForcesNoFault(t *testing.T) {
	m := spec.Model[lamp]{
		Name: "lamp", Init: spec.Only(lamp{}), AllowDeadlock: true, Environment: spec.Environment{"Crash": spec.Crash},
		Actions: []spec.Action[lamp]{
			spec.Do("Crash", func(s *lamp) bool { s.Down = true; return true }),
			spec.Do("Boot", func(s *lamp) bool { s.On = s.Down; return s.Down }),
		},
		Properties: []spec.Property[lamp]{spec.Eventually("On", func(s *lamp) bool { return s.On })},
	}
	for _, fair := range []spec.Fairness{spec.WF(), spec.SF(), spec.WF("Boot")} {
		m.Fairness = []spec.Fairness{fair}
		if r := checkAlone(t, m, explorer.CheckOptions{Liveness: true}); r.Verdict != explorer.Violated {
			t.Errorf("%s: got %s", fair, r.Verdict)
		}
	}
	m.Fairness = []spec.Fairness{spec.WF("Boot"), spec.WF("Crash")}
	r := checkAlone(t, m, explorer.CheckOptions{Liveness: true})
	reservedAs(t, r, reservation.VacuousProgress, "the fault Crash must happen")
}
