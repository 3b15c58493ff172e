package sim

import (
	"cmp"
	"context"
	"errors"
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
		if _, err := c.run(ctx, unlimitedParallel); err != nil {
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

// run runs the tests in one process, and records their states. The test of the result is the first that has failed, or
// else the last that has run.
func (c *company) run(ctx context.Context, flag string) (*Run, error) {
	p := c.program
	scratch, remove, err := p.scratch()
	if err != nil {
		return nil, err
	}
	defer remove()
	process := testproc.Process{
		Path: p.path, Dir: p.Dir, Patience: p.Patience, Memory: p.Memory, Heartbeat: []byte("=== RUN"),
		Env: append(slices.Clone(p.env), "TMPDIR="+scratch, "TMP="+scratch),
		Args: append([]string{
			"-test.run=^(" + strings.Join(c.tests, "|") + ")$", "-test.v", "-test.fullpath", "-test.timeout=0",
			panicOnExit, flag,
		}, p.flags.Args...),
	}
	r, speaker := new(Run), ""
	output := map[string]*tail{}
	exit, err := process.Run(ctx, func(line []byte) bool {
		if m := testState.FindSubmatch(line); m != nil {
			speaker, _, _ = strings.Cut(string(m[2]), "/")
			c.record(r, string(m[2]), string(m[1]))
		} else if output[speaker] = cmp.Or(output[speaker], new(tail)); !progress.Match(line) {
			output[speaker].add(line)
		}
		return true
	})
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	r.stdout = *cmp.Or(output[r.Test], new(tail))
	r.Problem = p.diagnose(r, exit, true)
	return r, nil
}

// record notes the new state of a test or subtest.
func (c *company) record(r *Run, name, state string) {
	if state == "NAME" || strings.Contains(name, "/") {
		return
	}
	c.states[name] = state
	if !r.failed && state != "PAUSE" {
		r.Test = name
		r.failed = state == "FAIL"
		r.passed = state == "PASS" || state == "SKIP"
	}
}

// failure returns the first failure of the tests, or nil if there is none within the program's patience and memory.
func (c *company) failure(ctx context.Context) (*Run, error) {
	limited, cancel := context.WithTimeout(ctx, c.program.Patience)
	defer cancel()
	r, err := c.run(limited, "-test.failfast")
	switch {
	case limited.Err() != nil || errors.Is(err, testproc.ErrMemory):
		return nil, ctx.Err()
	case err != nil || r.Problem == nil || r.Problem.stuck() || r.Test == "":
		return nil, err
	}
	return r, nil
}

// FailsPlainly runs the ordinary tests of the package as go test does: in one process, and without the simulator. A
// test may fail only there, because of another test or of real time. If the same test fails first in two such runs,
// FailsPlainly returns it, with the reason in Skipped.
func (p *Program) FailsPlainly(ctx context.Context, tests []Test) (*Test, error) {
	c := &company{program: p, states: map[string]string{}}
	for _, t := range tests {
		if t.Package == p.Name && p.Ordinary(t.Name) && !t.FailsAnyway() {
			c.tests = append(c.tests, t.Name)
		}
	}
	if len(c.tests) == 0 {
		return nil, nil
	}
	first, err := c.failure(ctx)
	if first == nil {
		return nil, err
	}
	again, err := c.failure(ctx)
	if again == nil || again.Test != first.Test {
		return nil, err
	}
	reason := failsPlainly
	if !first.failed { // another test may have ended the process
		reason = endsPlainly
	}
	return &Test{Package: p.Name, Name: first.Test, Skipped: reason + first.Problem.Summary()}, nil
}

var testState = regexp.MustCompile(`(?:===|---) (RUN|PAUSE|CONT|NAME|PASS|FAIL|SKIP):? +(\S+)`)
