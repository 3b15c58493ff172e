package sim

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// This file tells whether a wrapped test fails only because of the clock or the network that simnet.Test gives it.

// seesRealTime matches the reports of files and child processes. Under go test the wrapped function's clock is not
// theirs either.
var seesRealTime = regexp.MustCompile(`real (?:clock|machine)$`)

// doubtWrapper withdraws a charge against a wrapped test that has the problem in every undisturbed run, if it passes
// without simnet.Test, or under go test.
func (p *Program) doubtWrapper(ctx context.Context, f *Failure) error {
	if !f.Problem.doubtable() || f.Problem.Kind == Leak || f.Plan.Nodes > 0 || f.siblings || p.Weak != "" {
		return nil
	}
	unwrapped, inexact := true, ""
	for seed := uint64(1); seed <= trials; seed++ {
		task := simnet.Task{Test: f.Test, Seed: seed, Plan: &simnet.Plan{Seed: seed}, NoEvents: true}
		if r, err := p.runSeed(ctx, task); err != nil || !f.Problem.same(r.Problem) {
			return err
		}
		if unwrapped {
			task.Test, task.Unwrapped = f.Test+asWhole, true
			r, err := p.run(ctx, task)
			if err == nil && r.Problem != nil {
				task.Longer = -1
				r, err = p.run(ctx, task)
			}
			if err != nil {
				return ctx.Err() // an older simnet does not know the task
			}
			unwrapped, inexact = r.Problem == nil && !r.Skipped, r.inexact
		}
	}
	switch {
	case unwrapped:
		f.Problem.withdraw("it passes without simnet.Test")
		f.Problem.hint = "inside simnet.Test the clock starts in 2000, work takes no time, and the network is " +
			"simpler; remove the wrapper if the test depends on one of these"
	case seesRealTime.MatchString(inexact):
		f.Problem.withdraw(inexact)
	case p.passesPlainly(ctx, f.Test, inexact != ""):
		f.Problem.withdraw(cmp.Or(inexact, "it fails in every undisturbed simulation, but passes under go test"))
		if slices.Contains(p.defaults, oldTimers) {
			f.Problem.hint = "the simulation has the timers of your module's Go version, which keep a value after " +
				"Stop or Reset; go test in the workspace has those of Go 1.23"
		}
	}
	return ctx.Err()
}

// doubtTimeout withdraws the charge of a deadlock if the test always outlasts the default timeout, and then passes.
func (p *Program) doubtTimeout(ctx context.Context, f *Failure) error {
	const year = 365 * 24 * time.Hour
	if f.Problem.Kind != Deadlock || f.Plan.Nodes > 0 {
		return nil
	}
	limited, cancel := context.WithTimeout(ctx, p.Patience/2) // a ticker may go on for all that time
	defer cancel()
	task := simnet.Task{Test: f.Test, Seed: f.Seed, Plan: &simnet.Plan{Seed: f.Seed}, NoEvents: true}
	if r, err := p.runSeed(limited, task); err != nil || !f.Problem.same(r.Problem) {
		return ctx.Err()
	}
	task.Timeout = year
	if r, err := p.runSeed(limited, task); err == nil && r.Problem == nil {
		f.Problem.withdraw("it needs " + rounded(r.Simulated).String() + " of simulated time")
		f.Problem.hint = "give it more with simnet.Timeout"
	}
	return ctx.Err()
}

// doubtLacks withdraws a charge if the run has used something that is not simulated. That does no harm if the run also
// uses it without faults and stalls, and then passes.
func (p *Program) doubtLacks(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Problem.Kind == Race || len(f.lacks) == 0 {
		return nil
	}
	plan := f.Found.Plan
	plan.Yield, plan.Conditions = 0, simnet.Conditions{MinDelay: time.Millisecond, MaxDelay: time.Millisecond}
	plan.Steps = slices.DeleteFunc(slices.Clone(plan.Steps), func(s simnet.Step) bool { return s.Do != simnet.Request })
	var harmless []string
	for seed := f.Seed; seed < f.Seed+trials && harmless == nil; seed++ {
		plan.Seed = seed
		calm, err := p.runSeed(ctx, simnet.Task{Test: f.Test, Seed: seed, Plan: &plan, NoEvents: true})
		if err != nil {
			return err
		} else if calm.Problem == nil {
			harmless = calm.lacks
		}
	}
	if i := slices.IndexFunc(f.lacks, func(what string) bool { return !slices.Contains(harmless, what) }); i >= 0 {
		f.Problem.withdraw("it uses " + f.lacks[i])
	}
	return nil
}

// passesPlainly reports whether a test passes without the simulator. A test with SimulatesNet may skip there.
func (p *Program) passesPlainly(ctx context.Context, test string, maySkip bool) bool {
	r, err := p.runPlainly(ctx, []string{test}, p.Patience, false)
	return err == nil && r.exit.Err == nil && (maySkip || !r.skips)
}

// doubtStillClock withdraws a charge that no seed has with a clock that starts today and never repeats a reading.
func (p *Program) doubtStillClock(ctx context.Context, f *Failure) error {
	if !f.Problem.doubtable() || f.Again < repetitions || p.Weak != "" {
		return nil
	}
	change := simnet.Task{Today: time.Now().Add(time.Hour).Round(time.Hour)}
	if explained, err := p.explains(ctx, f, change); !explained {
		return err
	}
	recurs, err := p.recurs(ctx, f, change)
	if err == nil && !recurs {
		f.Problem.withdraw("it passes with a clock that starts today and advances with each reading")
		f.Problem.hint = "inside simnet.Test the clock starts in 2000, and work takes no time"
	}
	return err
}
