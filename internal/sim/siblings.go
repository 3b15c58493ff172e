package sim

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file deals with the code around a wrapped subtest, which runs in a process of its own.

// planSiblings decides how often each selected subtest of a listing runs among its siblings, as it does under go test.
// One whose first seed they change always does. They may still set values for any other, so each of n subtests does
// with every nth seed, which about doubles its cost. A Cluster is changed by the mere caches of libraries.
func (p *Program) planSiblings(ctx context.Context, listing *Run) error {
	for _, name := range listing.listed {
		sibling := func(other string) bool { return !within(name, other) && !within(other, name) }
		if !p.pattern.admits(name) || !slices.ContainsFunc(listing.subtests.begun, sibling) {
			continue
		}
		task := simnet.Task{Test: name, Seed: 1, NoEvents: true, Count: true}
		alone, err := p.run(ctx, task)
		if err != nil {
			return err
		}
		task.Siblings = true
		switch after, err := p.runSteadily(ctx, task); {
		case err != nil:
			return err
		case after.differs(alone):
			p.periods.Store(name, uint64(1))
		case after.Problem == nil || !after.Problem.stuck():
			p.periods.Store(name, uint64(len(listing.subtests.begun)-1))
		}
	}
	return nil
}

// differs reports whether a run with siblings has a verdict on its own subtest, and another course than one without.
func (r *Run) differs(alone *Run) bool {
	if r.Problem == nil || r.end.Kind == simnet.ReportDone && !r.Problem.stuck() {
		return alone.Problem != nil || alone.Plan.Nodes == 0 && !reflect.DeepEqual(r.end, alone.end)
	}
	return !r.failsBeside() && r.Problem.Verdict() != "INCOMPLETE" && !r.Problem.same(alone.Problem)
}

// failsBeside reports whether a run has a problem before or after its wrapped function.
func (r *Run) failsBeside() bool {
	over := r.end.Kind == simnet.ReportDone || r.end.Kind == simnet.ReportSkipped
	return r.Problem != nil && (len(r.listed) == 0 || over)
}

// siblingFails begins the Note of a subtest that passes in a run in which its test function fails. That is no success
// if the whole function is selected.
const siblingFails = "it passes, but its test function fails: "

func (t Test) siblingFails() bool { return strings.HasPrefix(t.Note, siblingFails) }

// overlapped reports whether a sibling may have run outside the simulation, and at the same time. While that holds a
// lock of package testing, the simulated clock can run ahead.
func (r *Run) overlapped() bool { return r.siblings && r.subtests.parallel }

// runSteadily is run, but a deadlock of an overlapped run counts only if it recurs. Any other failure that does not
// recur becomes undecided when it is explained.
func (p *Program) runSteadily(ctx context.Context, task simnet.Task) (r *Run, err error) {
	for range 1 + repetitions {
		r, err = p.run(ctx, task)
		if err != nil || r.Problem == nil || r.Problem.Kind != Deadlock || !r.overlapped() {
			break
		}
	}
	return r, err
}

// runWrapped is runSeed for a wrapped test. A failure of a sibling is not charged to it.
func (p *Program) runWrapped(ctx context.Context, task simnet.Task) (*Run, error) {
	period, ok := p.periods.Load(task.Test)
	task.Siblings = task.Siblings || ok && task.Seed%period.(uint64) == 0
	if err := p.countVisits(ctx, &task); err != nil {
		return nil, err
	}
	r, err := p.runOnward(ctx, task)
	if err == nil {
		r.visits = task.Visits
		err = cmp.Or(p.probeVariables(ctx, task, r), p.probeStart(ctx, task, r), p.probeSecondRun(ctx, task, r))
	}
	if err != nil || !task.Siblings || !r.failsBeside() {
		return r, err
	}
	task.Siblings = false
	alone, err := p.run(ctx, task)
	if err != nil || r.Problem.same(alone.Problem) {
		return alone, err
	}
	note := "it passes, but code that --run leaves out fails: "
	if function, _, _ := strings.Cut(task.Test, "/"); p.pattern.selects(function) {
		note = siblingFails
	}
	note += fmt.Sprintf("%s (seed %d)", r.Problem.Summary(), task.Seed)
	if len(r.listed) == 0 {
		r = alone
	} else {
		r.Problem = nil
	}
	r.note = note
	return r, nil
}

// doubtSiblings withdraws a charge against a wrapped subtest whose seed passes after the other subtests. Those may also
// have changed its schedule, so the charge stays if any of further seeds fails after them.
func (p *Program) doubtSiblings(ctx context.Context, f *Failure) error {
	if !strings.Contains(f.Test, "/") || f.Undecided() {
		return nil
	}
	task := simnet.Task{Test: f.Test, Seed: f.Found.Seed, NoEvents: true, Siblings: true}
	r, err := p.run(ctx, task)
	if err != nil || r.end.Kind != simnet.ReportDone || f.Found.Problem.same(r.Problem) {
		return err
	}
	recurs, err := p.recurs(ctx, f, task)
	if !recurs {
		f.Problem.withdraw("it runs without the other subtests, and passes among them")
		f.Problem.hint = "let each wrapped subtest set up what it needs, or wrap their parent instead"
	}
	return err
}
