package sim

import (
	"context"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/simnet"
)

// This file tells whether a test fails only because a simulated crash leaves goroutines and their locks behind.

func (r *Run) hasCrash() bool {
	return slices.ContainsFunc(r.Events, func(e simnet.Event) bool { return e.Kind == simnet.Crashed }) ||
		slices.ContainsFunc(r.Plan.Steps, func(s simnet.Step) bool { return s.Do == simnet.Crash })
}

// doubtLocks withdraws a charge if a crashed node keeps a lock from others when the test fails.
func (p *Program) doubtLocks(ctx context.Context, f *Failure) error {
	if !f.Problem.doubtable() || f.Plan.Nodes == 0 && !f.hasCrash() {
		return nil
	}
	r, err := p.runSeed(ctx, simnet.Task{Test: f.Test, Seed: f.Seed, Plan: f.followed, NoEvents: true, Locks: true})
	if err == nil && r.orphan != "" {
		f.Problem.withdraw(r.orphan)
		f.Problem.hint = "a real crash releases all locks of the process; give each start of a node its own lock"
	}
	return err
}

const checkUp = "a real crash ends all goroutines; check node.Up() before a node reports or changes the test's state"

// doubtPosthumous withdraws a charge that a crashed node has made.
func (r *Run) doubtPosthumous() {
	if r.posthumous != "" && r.Problem.Kind == Assertion {
		r.Problem.withdraw("a goroutine of " + r.posthumous + " has reported the failure after its node's crash")
		r.Problem.hint = checkUp
	}
}

// doubtCrashed withdraws a charge that needs the goroutines of a crashed node to go on.
func (p *Program) doubtCrashed(ctx context.Context, f *Failure) error {
	if f.Undecided() || f.Problem.Kind == Race || !f.hasCrash() {
		return nil
	}
	kill := simnet.Task{Kill: true}
	explained, err := p.explains(ctx, f, kill)
	if err == nil && !explained && strings.Contains(f.note, simnet.WritesRealFile) { // two lives may have written it
		var r *Run
		r, err = p.follow(ctx, f, kill, f.Seed)
		explained = err == nil && r.Problem == nil
	}
	if explained {
		f.Problem.withdraw("it passes if a crash stops the node's goroutines at once")
		f.Problem.hint = checkUp
	}
	return err
}
