package sim

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/sim/testproc"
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
		if err := c.run(ctx); err != nil {
			return false, err
		}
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

// run runs the tests in one process, and records their states.
func (c *company) run(ctx context.Context) error {
	p := c.program
	scratch, remove, err := p.scratch()
	if err != nil {
		return err
	}
	defer remove()
	process := testproc.Process{
		Path: p.path, Dir: p.Dir, Patience: p.Patience, Memory: p.Memory, Heartbeat: []byte("=== RUN"),
		Env: append(slices.Clone(p.env), "TMPDIR="+scratch, "TMP="+scratch),
		Args: append([]string{
			"-test.run=^(" + strings.Join(c.tests, "|") + ")$", "-test.v", "-test.timeout=0", unlimitedParallel,
		}, p.flags.Args...),
	}
	_, err = process.Run(ctx, func(line []byte) bool {
		if m := testState.FindSubmatch(line); m != nil {
			c.states[string(m[2])] = string(m[1])
		}
		return true
	})
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}

var testState = regexp.MustCompile(`(?:===|---) (RUN|PAUSE|CONT|PASS|FAIL|SKIP):? +(\S+)`)
