package sim

import (
	"context"
	"maps"
	"slices"
	"time"
)

// A company is the selected ordinary tests of a package, which go test would run in one process. The simulator gives
// each its own, where a test fails if it relies on an earlier or a parallel one.
type company struct {
	program *Program
	rounds  [repetitions]round
}

// A round gives each test of a company one turn without the simulator.
type round struct {
	tests  []string
	states map[string]string // the last word of package testing on each test that has begun
}

func newCompany(p *Program, selected []string) *company {
	c := &company{program: p}
	for i := range c.rounds {
		c.rounds[i].states = map[string]string{}
		for _, name := range selected {
			c.rounds[i].tests = append(c.rounds[i].tests, goName(name))
		}
	}
	return c
}

// neededBy reports whether a test that has failed alone keeps doing so, and keeps passing among the others. One run of
// each kind would say the same of a flaky test.
func (c *company) neededBy(ctx context.Context, name string) (bool, error) {
	for i := range c.rounds {
		if passes, err := c.rounds[i].passes(ctx, c.program, goName(name)); !passes {
			return false, err
		}
	}
	for i, end := 0, time.Now().Add(c.program.Patience); i < 2*trials && time.Now().Before(end); i++ {
		if problem, err := c.program.alone(ctx, name); problem == nil {
			return false, err
		}
	}
	return true, nil
}

// passes reports whether a test passes among the others. A test that hangs or ends the process before that is known is
// left out of the next attempt.
func (c *round) passes(ctx context.Context, p *Program, name string) (bool, error) {
	for len(c.tests) > 1 && waiting(c.states[name]) {
		r, err := p.runPlainly(ctx, c.tests, p.Patience, false, p.unlimitedParallel()...)
		if err != nil {
			return false, err
		}
		maps.Copy(c.states, r.states)
		before := len(c.tests)
		c.tests = slices.DeleteFunc(c.tests, func(t string) bool { return !waiting(c.states[t]) && c.states[t] != "PASS" })
		if len(c.tests) == before {
			break
		}
	}
	return c.states[name] == "PASS", nil
}

// waiting reports whether a test in this state has not had its turn.
func waiting(state string) bool { return state == "" || state == "PAUSE" }
