package sim

import (
	"context"
	"errors"
	"fmt"
	"math/bits"
	"regexp"
	"strings"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// This file watches the goroutines and timers that a test leaves behind.

const lateHint = "this happens after the test has returned, so go test shows it only if the process still runs, " +
	"as it may with -count or further tests"

// failsLater begins the Note of a test that leaves behind something that fails on purpose. That may be an assertion
// that nothing waits for, or only a watchdog, so it is neither an accusation nor a success.
const failsLater = "a goroutine or timer fails if the process goes on after it: "

// notWatched begins the Note of a test whose runs cannot linger.
const notWatched = "the time after it was not checked: "

func (t Test) failsLater() bool { return strings.HasPrefix(t.Note, failsLater) }

// runtimeFault matches the panics that no program raises on purpose.
var runtimeFault = regexp.MustCompile(`^(?:panic: (?:runtime error|assignment to entry in nil map)|fatal error)`)

// The range of Task.Passes.
const (
	fewestPasses = 1 << 11
	mostPasses   = 1 << 20
)

// lingering sets how the run of a seed goes on after an ordinary test. With an even seed the process ends at once, as
// it does after the last test. Of the other seeds, half as many get twice the passes, so a ticker costs little.
func (p *Program) lingering(task simnet.Task) simnet.Task {
	if always, decided := p.lingers.Load(task.Test); decided {
		task.Linger, task.Passes = always.(bool), mostPasses
	} else if task.Seed%2 == 1 {
		_, known := p.leaky.Load(task.Test)
		task.Leaks = !known
		task.Linger = true
		task.Completed = task.Seed%3 == 0 // not always, since the panic of a t.Log hides what follows it
		task.Passes = fewestPasses << bits.TrailingZeros64((task.Seed+1)/2|mostPasses/fewestPasses)
	}
	return task
}

// runSeed is run for the search, and for repeating what that has found. A problem after the test that is no fault
// becomes a note, and the seed runs again without lingering.
func (p *Program) runSeed(ctx context.Context, task simnet.Task) (*Run, error) {
	if !p.Ordinary(task.Test) {
		return p.runWrapped(ctx, task)
	}
	late, err := p.run(ctx, p.lingering(task))
	if err != nil || !late.late || late.Problem == nil || late.lateFault() {
		return late, err
	}
	r, err := p.run(ctx, task)
	if note := p.lateNote(late); note != "" && err == nil {
		r.note = fmt.Sprintf("%s (seed %d)", note, task.Seed)
	}
	return r, err
}

// runOnward runs a wrapped test, and lets it linger with an odd seed. Under go test its clock stops when it returns, so
// a later problem is no accusation. It rules out a success unless the undisturbed runs have it too.
func (p *Program) runOnward(ctx context.Context, task simnet.Task) (*Run, error) {
	onward := task
	if task.Plan == nil {
		lingering := p.lingering(task)
		onward.Linger, onward.Passes = lingering.Linger, lingering.Passes
	}
	late, err := p.runSteadily(ctx, onward)
	if err != nil || !late.late || late.Problem == nil {
		return late, err
	}
	note := p.lateNote(late)
	if strings.HasPrefix(note, failsLater) {
		always, err := p.always(ctx, onward, func(r *Run) bool { return late.Problem.same(r.Problem) })
		if err != nil {
			return nil, err
		} else if always {
			p.lingers.Store(task.Test, false)
			note = notWatched + "it fails in every run: " + late.Problem.Summary()
		}
	}
	r, err := p.runSteadily(ctx, task)
	if note != "" && err == nil {
		r.note = fmt.Sprintf("%s (seed %d)", note, task.Seed)
	}
	return r, err
}

// always reports whether something holds for each of several undisturbed runs.
func (p *Program) always(ctx context.Context, task simnet.Task, holds func(*Run) bool) (bool, error) {
	const tries = 8
	for seed := range uint64(tries) {
		task.Seed, task.Plan, task.NoEvents = seed+1, &simnet.Plan{Seed: seed + 1}, true
		if r, err := p.run(ctx, task); err != nil || !holds(r) {
			return false, err
		}
	}
	return true, nil
}

// doubtWatchdog withdraws a charge against a wrapped test whose goroutines keep the clock running until a timer fires
// that every run leaves, such as a watchdog. Undisturbed runs then have the same problem, some only if they linger.
func (p *Program) doubtWatchdog(ctx context.Context, f *Failure) error {
	const leakCheck = 10 * time.Minute
	if !f.Found.outlasted || !f.Problem.doubtable() || f.Problem.Kind == Leak {
		return nil
	}
	task := simnet.Task{Test: f.Test, Siblings: f.siblings, Linger: true, LingerFor: leakCheck, Passes: fewestPasses}
	lingered := false
	always, err := p.always(ctx, task, func(r *Run) bool {
		lingered = lingered || r.late
		return f.Problem.same(r.Problem)
	})
	if always && lingered {
		f.Problem.withdraw("a goroutine outlasts it until a timer fires that it never stops")
	}
	return err
}

// lateFault reports whether a run has had a data race, a runtime error or a misused channel or lock while it lingered.
func (r *Run) lateFault() bool {
	p := r.Problem
	return r.late && r.end.Kind == "" && p != nil &&
		(p.Kind == Race || p.misusesSync() || p.Kind == Panic && runtimeFault.MatchString(p.Message))
}

// lateNote describes what has happened while a run lingered, or returns "". If that cannot be simulated, no further
// run of the test lingers, since each would use up the patience.
func (p *Program) lateNote(r *Run) string {
	switch {
	case !r.late || r.Problem == nil || r.end.Kind == simnet.ReportDone: // TestMain may not expect the delay
		return ""
	case r.Problem.Kind == Leak:
		return r.Problem.Summary()
	case r.Problem.Verdict() == "INCOMPLETE" && !r.Problem.doubted:
		p.lingers.Store(r.Test, false)
		return notWatched + strings.TrimPrefix(r.Problem.Summary(), "the test "+notSimulated)
	}
	return failsLater + r.Problem.Summary()
}

// afterwards repeats an undisturbed run that has passed, lets it linger, and notes what the test leaves behind. It
// does so again with work that takes time, since a worker may then outlast the test. No seed repeats that run.
func (p *Program) afterwards(ctx context.Context, test *Test, seed uint64) error {
	for _, task := range []simnet.Task{
		{Leaks: true, Passes: mostPasses},
		{Longer: -1, Completed: true, Passes: fewestPasses},
	} {
		task.Test, task.Seed, task.Plan = test.Name, seed, &simnet.Plan{Seed: seed}
		task.NoEvents, task.Linger = true, true
		r, err := p.runLimited(ctx, task)
		if errors.As(err, new(excess)) && task.Leaks {
			p.lingers.Store(test.Name, false)
			test.AddNote(notWatched + err.Error())
		}
		if errors.As(err, new(excess)) {
			return nil
		} else if err != nil {
			return err
		}
		if r.lateFault() && task.Leaks { // so that the search reports it, whatever its seeds
			p.lingers.Store(test.Name, true)
		}
		if task.Leaks && r.end.Kind == simnet.ReportLeak {
			p.leaky.Store(test.Name, true)
		}
		test.AddNote(p.lateNote(r))
		if _, decided := p.lingers.Load(test.Name); decided || test.failsLater() {
			break
		}
	}
	return nil
}
