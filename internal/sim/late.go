package sim

import (
	"context"
	"regexp"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file watches the goroutines and timers that an ordinary test leaves behind.

const lateHint = "this happens after the test has returned, so go test shows it only if the process still runs, " +
	"as it may with -count or further tests"

// failsLater begins the Note of a test that leaves behind something that fails on purpose. That may be an assertion
// that nothing waits for, or only a watchdog, so it is neither an accusation nor a success.
const failsLater = "what it leaves behind fails after it has returned: "

func (t Test) failsLater() bool { return strings.HasPrefix(t.Note, failsLater) }

// runtimeFault matches the panics that no program raises on purpose.
var runtimeFault = regexp.MustCompile(`^(?:panic: (?:runtime error|assignment to entry in nil map)|fatal error)`)

// failsLate reports whether a run has failed while it lingered.
func (r *Run) failsLate() bool {
	return r.late && r.end.Kind != simnet.ReportDone && r.Problem != nil &&
		r.Problem.Kind != Leak && r.Problem.Verdict() != "INCOMPLETE"
}

// afterwards repeats an undisturbed run that has passed, lets it linger, and returns a note on what the test leaves
// behind. If that has a fault, all later runs of the test linger, so that the search reports it.
func (p *Program) afterwards(ctx context.Context, name string, seed uint64) (string, error) {
	task := simnet.Task{Test: name, Seed: seed, Plan: &simnet.Plan{Seed: seed}, NoEvents: true, Leaks: true, Linger: true}
	r, err := p.run(ctx, task)
	switch {
	case err != nil:
		return "", err
	case r.Problem == nil: // a worker may still outlast the test if its work takes time, which no seed repeats
		task.Longer = -1
		if r, err = p.run(ctx, task); err != nil || !r.failsLate() {
			return "", err
		}
		return failsLater + r.Problem.Summary(), nil
	case r.Problem.Kind == Leak:
		return r.Problem.Summary(), nil
	case !r.failsLate():
		return "", nil
	case r.Problem.doubtable() && !runtimeFault.MatchString(r.Problem.Message):
		return failsLater + r.Problem.Summary(), nil
	}
	p.lingering.Store(name, true)
	return "", nil
}
