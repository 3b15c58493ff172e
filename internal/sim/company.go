package sim

import (
	"context"
	"maps"
	"slices"
)

// A company is the selected ordinary tests of a package, which go test would run in one process. The simulator gives
// each its own, where a test fails if it relies on an earlier or a parallel one.
type company struct {
	program *Program
	tests   []string
	states  map[string]string // the last word of package testing on each test that has begun
}

// passes reports whether a test passes among the others, without the simulator. A test that hangs or ends the process
// before that is known is left out of the next attempt.
func (c *company) passes(ctx context.Context, name string) (bool, error) {
	for len(c.tests) > 1 && waiting(c.states[name]) {
		r, err := c.program.runPlainly(ctx, c.tests, c.program.Patience, false, unlimitedParallel)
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
