package sim

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/sim/toolchain"
	"github.com/mcheck/mcheck/simnet"
)

// This file withdraws a charge against a test if the simulator may have caused the failure.

// doubtable reports whether the problem is a charge that the simulator could have caused. A race or a misuse of
// synchronization is a fault in any case.
func (p *Problem) doubtable() bool {
	return p.Verdict() != "INCOMPLETE" && p.Kind != Race && !p.misusesSync()
}

// doubtInexact turns the problem into a refusal if the run has done something that is not simulated faithfully.
func (p *Problem) doubtInexact(what string) {
	if what != "" && p.doubtable() {
		p.withdraw(what)
	}
}

// doubtNetwork withdraws a charge against a wrapped test that needs the real network. In a Cluster, dials often fail.
func (r *Run) doubtNetwork() {
	message := r.Problem.Message
	if strings.Contains(message, simnet.ErrNotSimulated.Error()) {
		r.Problem.doubtInexact(cmp.Or(r.inexact, "it needs more than TCP, UDP and host lookups"))
	} else if r.Plan.Nodes == 0 || strings.Contains(message, "connection refused") {
		r.Problem.doubtInexact(r.inexact)
	}
}

// withdraw turns the problem into a refusal.
func (p *Problem) withdraw(what string) {
	p.Kind, p.doubted = Unsupported, true
	p.Message = "the test " + notSimulated + what + "; that may explain: " + p.Message
}

// doubt withdraws a charge if further runs show another cause.
func (p *Program) doubt(ctx context.Context, f *Failure) error {
	if !f.ordinary {
		f.doubtRegistry()
		f.doubtPosthumous()
		p.doubtIdentity(f)
		return cmp.Or(p.doubtWatchdog(ctx, f), p.doubtSiblings(ctx, f), p.doubtTimeout(ctx, f), p.doubtWrapper(ctx, f),
			p.doubtLacks(ctx, f), p.doubtLocks(ctx, f),
			p.doubtVariables(ctx, f), p.doubtSharing(ctx, f), p.doubtCrashed(ctx, f), p.doubtModules(ctx, f),
			p.doubtStillClock(ctx, f))
	}
	p.doubtAbsent(f)
	if err := p.doubtLeftovers(ctx, f); err != nil {
		return err
	}
	return p.doubtClock(ctx, f)
}

// doubtLeftovers withdraws a charge if the undisturbed run that has passed now fails too. Then something has changed
// outside the process and the copy of the module.
func (p *Program) doubtLeftovers(ctx context.Context, f *Failure) error {
	passed, ok := p.passing.Load(f.Test)
	if !ok || !f.Problem.doubtable() {
		return nil
	}
	seed := passed.(uint64)
	r, err := p.run(ctx, simnet.Task{Test: f.Test, Seed: seed, Plan: &simnet.Plan{Seed: seed}, NoEvents: true})
	if err == nil && (f.Problem.same(r.Problem) || r.Problem != nil && p.files.writesOutside(f.Test)) {
		f.Problem.doubtInexact("an undisturbed run that has passed now fails, so an earlier run may have left something")
	}
	return err
}

// A variation makes the simulated clock more like the real one. If a failing seed then passes, the clock is to blame,
// unless it also passes with a control: a change so small that it can only have altered the schedule.
type variation struct {
	runs, controls []simnet.Task
	doubt          string
}

func variations() []variation {
	all := []variation{{
		runs: []simnet.Task{{Longer: -1}, {Longer: -1}}, controls: []simnet.Task{{Longer: time.Nanosecond}},
		doubt: "its seed passes if work takes time, which in a simulation it does not",
	}}
	if days := int(time.Since(toolchain.FirstDate).Hours() / 24); days > 0 {
		all = append(all, variation{
			runs: []simnet.Task{{Days: days}, {Days: days + 1}}, controls: []simnet.Task{{Days: 1}, {Days: 2}, {Days: 3}},
			doubt: "its seed passes at today's date, but not at the simulated one",
		})
	}
	return all
}

// doubtClock withdraws a charge that a variation explains.
func (p *Program) doubtClock(ctx context.Context, f *Failure) (err error) {
	all := func(tasks []simnet.Task, pass bool) bool {
		return !slices.ContainsFunc(tasks, func(task simnet.Task) bool {
			task.Test, task.Seed, task.NoEvents = f.Test, f.Found.Seed, true
			r, failed := p.runSeed(ctx, task)
			err = cmp.Or(err, failed)
			return err != nil || (r.Problem == nil) != pass
		})
	}
	for _, v := range variations() {
		if f.Problem.doubtable() && all(v.runs, true) && all(v.controls, false) {
			var recurs bool
			if recurs, err = p.recurs(ctx, f, v.runs[0]); !recurs {
				f.Problem.doubtInexact(v.doubt)
			}
		}
	}
	return err
}

// needsWork returns why a test is left out if it has the problem in every undisturbed run, and in none of them if work
// takes time. Otherwise it returns "".
func (p *Program) needsWork(ctx context.Context, name string, problem *Problem) (string, error) {
	for seed := uint64(1); seed <= trials; seed++ {
		task := simnet.Task{Test: name, Seed: seed, Plan: &simnet.Plan{Seed: seed}, NoEvents: true, Longer: -1}
		if r, err := p.run(ctx, task); err != nil || r.Problem != nil {
			return "", err
		}
		task.Longer = 0
		if r, err := p.run(ctx, task); err != nil || !problem.same(r.Problem) {
			return "", err
		}
	}
	return notSimulated + "it passes if work takes time, which in a simulation it does not; that may explain: " +
		problem.Summary(), nil
}

// recurs reports whether another seed has the same problem with a variation, which then is no explanation.
func (p *Program) recurs(ctx context.Context, f *Failure, task simnet.Task) (bool, error) {
	const seeds, wanted = 500, 100
	task.Test, task.Seed, task.NoEvents = f.Test, 0, true
	if f.Found.Seed > wanted { // it may need a strategy that the first seeds lack
		task.Seed = f.Found.Seed
	}
	begin := time.Now()
	for tried := range seeds {
		limit := p.Patience
		if tried < wanted { // so that a busy machine gives the same answer
			limit *= 1 + maxExpected
		}
		if time.Since(begin) > limit {
			break
		}
		task.Seed++
		r, err := p.runSeed(ctx, task)
		if err != nil {
			return false, err
		}
		pauses := task.Longer < 0 && f.Found.Seed <= wanted && slices.ContainsFunc(r.Plan.Steps, outlastsWork)
		if f.Found.Problem.same(r.Problem) && !pauses {
			return true, nil
		}
	}
	return false, nil
}

// outlastsWork reports whether a step is one of the long switches of later seeds. If work takes time, such a switch
// lasts as long as any work, so it does not confirm a failure that has needed none.
func outlastsWork(s simnet.Step) bool {
	const mostOfEarlySeeds = 500
	return s.Turns > mostOfEarlySeeds
}

// follow runs the plan of a failure with a seed.
func (p *Program) follow(ctx context.Context, f *Failure, task simnet.Task, seed uint64) (*Run, error) {
	plan := *cmp.Or(f.followed, &f.Plan)
	plan.Seed = seed
	task.Test, task.Seed, task.Plan, task.NoEvents = f.Test, seed, &plan, true
	return p.runSeed(ctx, task)
}

// explains reports whether a change of the simulation ends a failure. A change may just alter the schedule, so the plan
// must also fail with several other seeds, and with none of them after the change.
func (p *Program) explains(ctx context.Context, f *Failure, change simnet.Task) (bool, error) {
	const enough, seedsForEach = 6, 50
	if r, err := p.follow(ctx, f, change, f.Seed); err != nil || r.Problem != nil {
		return false, err
	}
	failed, end := 0, time.Now().Add(p.Patience)
	for tried := 0; failed < enough && tried < (1+failed)*seedsForEach; tried++ {
		if tried > 2*failed && time.Now().After(end) { // a frequent failure may take longer
			break
		}
		seed := f.Seed + 1 + uint64(tried)
		if r, err := p.follow(ctx, f, simnet.Task{}, seed); err != nil {
			return false, err
		} else if f.Problem.same(r.Problem) {
			failed++
		}
		if r, err := p.follow(ctx, f, change, seed); err != nil || f.Problem.same(r.Problem) {
			return false, err
		}
	}
	return failed == enough, nil
}
