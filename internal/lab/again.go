package lab

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// A Failure is a run in which something went wrong, and that was repeated.
type Failure struct {
	task.Report
	Run []simnet.Event

	// Wants and Holds are where the two goroutines of a deadlock are, if there is one.
	Wants, Holds []Frame

	// Locked is where the holder acquired the lock. HolderSends says that it is blocked sending on a channel.
	Locked      []Frame
	HolderSends bool

	// Trouble is the panic that ends Run, or nil.
	Trouble *Trouble

	// Quotes show the code behind the conclusion.
	Quotes []Quote

	// Again is how many of Times repetitions went wrong in the same way.
	Again, Times int
}

// repetitions is how often a run is repeated before it is reported.
const repetitions = 5

// stallRepetitions takes its place for a stall, whose run is five times as long.
const stallRepetitions = 2

// Repeat runs a failure again, with the variables of the servers among its events. It returns nil if the failure
// never comes back.
func (p *Program) Repeat(ctx context.Context, r task.Report, o Options) (*Failure, error) {
	f := &Failure{}
	times := repetitions
	if r.Verdict.Stall != nil {
		times = stallRepetitions
	}
	for f.Times < times {
		wish := task.Task{First: r.Seed, Runs: times - f.Times, Plan: r.Plan, Test: r.Test, Brief: true}
		if f.Again == 0 { // recording takes several times as long as the run, and only one run is shown
			wish.Runs, wish.Events, wish.Locks = 1, true, len(r.Deadlocks) > 0
		}
		err := p.do(ctx, o, wish, func(again task.Report) bool {
			f.Times++
			if what(again) == what(r) {
				if f.Again++; f.Again == 1 {
					f.Report = again
				}
			}
			return true
		})
		if trouble := (*Trouble)(nil); errors.As(err, &trouble) {
			if r.Test != "" && trouble.isPanic() && what(r) == "failed" {
				return p.testPanic(ctx, trouble, o), nil
			} else if !trouble.Told {
				f.Times++
			}
		} else if err != nil {
			return nil, err
		}
	}
	if f.Again == 0 {
		return nil, nil
	}
	return p.decode(f)
}

// Confirm repeats the first run of each deviation once, to check its cause against the variables and to quote its code.
// A deviation whose run does not repeat stays as it is. Deviations that get the same name become one.
func (p *Program) Confirm(ctx context.Context, r *Result, o Options) {
	all := r.Departures
	r.Departures = nil
	for _, d := range all {
		var f *Failure
		wish := task.Task{First: d.First.Seed, Runs: 1, Plan: d.First.Plan, Events: true}
		_ = p.do(ctx, o, wish, func(again task.Report) bool { // a panic that follows the deviation is told elsewhere
			is := func(found figure2.Finding) bool { return found.Name == d.Name }
			if i := slices.IndexFunc(again.Verdict.Departures, is); i >= 0 {
				again.Verdict, again.Deadlocks = figure2.Verdict{Departures: again.Verdict.Departures[i : i+1]}, nil
				f, _ = p.decode(&Failure{Report: again})
			}
			return true
		})
		if f != nil && len(f.Verdict.Departures) > 0 {
			d.Name, d.Finding, d.Quotes = f.Verdict.Departures[0].Name, &f.Verdict.Departures[0], f.Quotes
		}
		if i := slices.IndexFunc(r.Departures, func(known Departure) bool { return known.Name == d.Name }); i >= 0 {
			r.Departures[i].Runs = min(r.Departures[i].Runs+d.Runs, r.Runs)
		} else {
			r.Departures = append(r.Departures, d)
		}
	}
}

// Recorded returns a failure as it was first recorded, without running it again. It lacks the servers' variables.
func (p *Program) Recorded(r task.Report) (*Failure, error) { return p.decode(&Failure{Report: r}) }

// decode fills in the parts of f that derive from its report.
func (p *Program) decode(f *Failure) (*Failure, error) {
	if len(f.Deadlocks) > 0 {
		f.Wants, f.Holds = p.frames(f.Deadlocks[0].Wants), p.frames(f.Deadlocks[0].Holds)
		state, _, _ := strings.Cut(f.Deadlocks[0].Holds, "\n")
		f.Locked, f.HolderSends = p.frames(f.Deadlocks[0].Locked), strings.Contains(state, "[chan send")
		f.Verdict.Stall = nil // the deadlock explains it: see explainDeadlock
	}
	var err error
	if f.Run, err = figure2.Read(strings.NewReader(f.Events)); err != nil {
		return f, err
	}
	if len(f.Run) == 0 {
		f.Verdict.Departures = nil // they refer to events that were not recorded
	}
	p.resolveSites(f.Run)
	if f.Store != nil { // it has its own story
		f.Quotes = p.quoteStore(f)
		return f, nil
	}
	f.explainDeadlock()
	f.Quotes = append(p.blame(f), p.quoteStalls(f.Run)...)
	return f, nil
}

// Retell shrinks a failure and repeats it. If it never comes back, a violation is returned as it was recorded, and
// anything else is an error.
func (p *Program) Retell(ctx context.Context, r task.Report, o Options) (*Failure, error) {
	runs := []task.Report{r}
	if len(r.Verdict.Violations) > 0 || hasStalls(r.Plan) ||
		len(r.Verdict.Departures) > 0 && r.Verdict.Stall == nil && len(r.Deadlocks) == 0 {
		smaller, err := p.Shrink(ctx, r, o)
		if err != nil {
			return nil, err
		}
		runs = []task.Report{smaller, r}
	}
	if r.Plan != nil { // a step that an event has provoked may come before that event when the plan is replayed
		drawn := r
		drawn.Plan = nil
		runs = append(runs, drawn)
	}
	for _, r := range runs {
		if f, err := p.Repeat(ctx, r, o); f != nil || err != nil {
			return f, err
		}
	}
	if len(r.Verdict.Violations) > 0 { // one run proves it
		return p.decode(&Failure{Report: r, Times: repetitions})
	}
	return nil, fmt.Errorf("seed %d failed once (%s), but the failure could not be reproduced", r.Seed, what(r))
}

// tries is how many smaller runs are tried.
const tries = 400

// Shrink looks for a smaller run that fails as r does.
func (p *Program) Shrink(ctx context.Context, r task.Report, o Options) (task.Report, error) {
	wish := task.Task{First: r.Seed, Runs: 1, Plan: r.Plan, Shrink: tries, Untimed: o.Seeds > 0}
	err := p.do(ctx, o, wish, func(smaller task.Report) bool {
		if what(smaller) == what(r) {
			r = smaller
		}
		return true
	})
	if errors.As(err, new(*Trouble)) { // a smaller run ends the program: this one is told as it is
		err = nil
	}
	return r, err
}

// what returns the name of the worst thing that went wrong in a run, or "".
func what(r task.Report) string {
	switch {
	case len(r.Verdict.Violations) > 0:
		return r.Verdict.Violations[0].Name
	case len(r.Deadlocks) > 0:
		return "deadlock"
	case r.Failed || r.Fatal != "":
		return "failed"
	case r.Verdict.Stall != nil:
		return "no agreement"
	case len(r.Verdict.Departures) > 0:
		return r.Verdict.Departures[0].Name
	}
	return ""
}
