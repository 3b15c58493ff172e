package sim

import (
	"context"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// doubtStopwatch repeats a run of a wrapped test, whose assertion has failed, without the stalls before the test's own
// readings of the clock. A test in a bubble may expect the time that it measures to be exact.
func (p *Program) doubtStopwatch(ctx context.Context, task simnet.Task, r *Run) (*Run, error) {
	if r.Problem == nil || r.Problem.Kind != Assertion || r.Plan.Nodes > 0 || p.Ordinary(r.Test) ||
		!slices.ContainsFunc(r.Plan.Steps, p.delaysStopwatch) {
		return r, nil
	}
	plan := r.Plan
	plan.Steps = slices.DeleteFunc(slices.Clone(plan.Steps), p.delaysStopwatch)
	task.Plan = &plan
	return p.run(ctx, task)
}

// delaysStopwatch reports whether a step is a stall before a reading in a test file: in a function that is given a
// testing.T or the like, or that returns the elapsed time.
func (t *Target) delaysStopwatch(s simnet.Step) bool {
	file, number, _ := strings.Cut(path.Base(s.Site), ":")
	if s.Op != "before time.Now" || s.For <= 0 || !isTestFile(file) {
		return false
	}
	source, _ := os.ReadFile(filepath.Join(t.Dir, file))
	lines := strings.Split(string(source), "\n")
	n, _ := strconv.Atoi(number)
	if n < 1 || n > len(lines) {
		return false
	}
	for _, line := range slices.Backward(lines[:n]) {
		if strings.HasPrefix(line, "func ") {
			return strings.Contains(line, "testing.") ||
				strings.HasPrefix(strings.TrimSpace(lines[n-1]), "return time.Since(")
		}
	}
	return false
}
