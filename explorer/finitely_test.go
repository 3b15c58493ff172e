package explorer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// weather is a place in a random graph. In the oracle, the faults happen only until it is calm.
type weather struct {
	At     int
	IsCalm bool
}

// The oracle has a weakly fair action that turns the faults off for good.
func TestFinitelyAgreesWithAFlag(t *testing.T) {
	const n = 4
	verdicts := map[bool]int{}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 3))
		m := spec.Model[weather]{Name: "graph", Init: spec.Only(weather{}), AllowDeadlock: true}
		for k, name := range []string{"Work", "Retry", "Fault"} {
			var steps [n][n]bool
			for range 4 {
				steps[random.IntN(n)][random.IntN(n)] = true
			}
			m.Actions = append(m.Actions, spec.ForAll(name, spec.Range(0, n-1), func(s *weather, to int) bool {
				if !steps[s.At][to] || k == 2 && s.IsCalm {
					return false
				}
				s.At = to
				return true
			}))
		}
		isGoal := func(s *weather) bool { return s.At >= 2 }
		m.Properties = []spec.Property[weather]{
			spec.Eventually("P", isGoal), spec.AlwaysEventually("P", isGoal), spec.EventuallyAlways("P", isGoal),
		}[seed%3:][:1]
		fair := []spec.Fairness{spec.WF("Work", "Retry"), spec.SF("Work")}[:1+seed%2]
		oracle := m
		oracle.Actions = append(m.Actions[:3:3], spec.Do("Calm", func(s *weather) bool { s.IsCalm = true; return true }))
		oracle.Fairness = append([]spec.Fairness{spec.WF("Calm")}, fair...)
		m.Fairness = append([]spec.Fairness{spec.Finitely("Fault")}, fair...)
		isViolated := func(m spec.Model[weather]) bool {
			return checkAlone(t, m, explorer.CheckOptions{Liveness: true}).AsSearched().Verdict == explorer.Violated
		}
		got, want := isViolated(m), isViolated(oracle)
		if verdicts[want]++; got != want {
			t.Errorf("seed %d: violated is %t; want %t", seed, got, want)
		}
	}
	if verdicts[true] < 30 || verdicts[false] < 30 {
		t.Errorf("the verdicts are too alike: %v", verdicts)
	}
}

// A worker gives up after three failures, which a bound of two would hide.
func TestFinitelyHasNoBound(t *testing.T) {
	type job struct {
		Failures int
		IsDone   bool
	}
	patient := func(givesUp bool, fairness ...spec.Fairness) spec.Model[job] {
		return spec.Model[job]{
			Name: "job", Init: spec.Only(job{}), AllowDeadlock: true, Fairness: fairness,
			Actions: []spec.Action[job]{
				spec.Do("Fail", func(s *job) bool { s.Failures = (s.Failures + 1) % 4; return true }),
				spec.Do("Finish", func(s *job) bool {
					if s.IsDone || givesUp && s.Failures == 3 {
						return false
					}
					s.IsDone = true
					return true
				}),
			},
			Properties: []spec.Property[job]{spec.Eventually("Finishes", func(s *job) bool { return s.IsDone })},
		}
	}
	opts := explorer.CheckOptions{Liveness: true}
	// Fair must leave Fail out, although it is not in Environment: otherwise no behaviour would be fair.
	if r := checkAlone(t, patient(true, spec.Fair(), spec.Finitely("Fail")), opts); r.Verdict != explorer.Violated {
		t.Errorf("got %s for a worker that gives up", r.Verdict)
	}
	r := checkAlone(t, patient(false, spec.Fair(), spec.Finitely("Fail")), opts)
	if got := fmt.Sprintln(r.Verdict, r.Ledger.Fairness[1].Stops); got != "holds [Fail]\n" {
		t.Errorf("got %s", got)
	}
	for want, fairness := range map[string][]spec.Fairness{
		"cannot also": {spec.WF("Fail"), spec.Finitely("Fail")}, "Fial": {spec.Finitely("Fial")},
	} {
		_, err := explorer.Check(t.Context(), patient(false, fairness...), opts)
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v; want an error with %q", err, want)
		}
	}
}
