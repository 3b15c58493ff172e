package simnet

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// This file serves Task.Mixed, which searches the code around the calls of Test.

// entered counts the wrapped functions that are running.
var entered atomic.Int32

// runMixed calls a wrapped function as plain go test does, since the code that follows may depend on it.
func runMixed(t *testing.T, task *Task, f func(*testing.T)) {
	function, _, _ := strings.Cut(t.Name(), "/")
	networked := slices.Contains(strings.Fields(task.Networked), function)
	if networked {
		reportInexact("here wrapped functions with sockets share one network and one clock")
	}
	if task.Unwrapped || networked {
		simulations.LoadOrStore(t, process)
		f(t)
		return
	}
	process.stopIfFailed()
	entered.Add(1)
	defer entered.Add(-1)
	Report{Kind: ReportEnter}.send()
	inSeededBubble(t, 0, func(t *testing.T, done func()) {
		t.Cleanup(done) // the last to run
		simulations.Store(t, &simulation{seed: task.Seed})
		f(t)
	})
	Report{Kind: ReportLeave}.send()
}

// calmCluster is Cluster for such a function. Faults are left to its wrapped runs.
func (r *simulation) calmCluster(limits Limits, prepare func(*Network, int) System) []Event {
	reportInexact(CalmCluster)
	plan := Draw(r.seed, limits)
	plan.Steps = slices.DeleteFunc(plan.Steps, func(s Step) bool { return s.Do != Request })
	plan.Conditions = Conditions{MinDelay: time.Millisecond, MaxDelay: 5 * time.Millisecond}
	plan.Recovery = limits.Length
	n := New(r.seed, plan.Conditions)
	s := prepare(n, plan.Nodes)
	start, request, end := s.Start, s.Request, s.End
	s.Start = func(p *Node) { withSwitches(func() { p.Do(func() { start(p) }) }) }
	if request != nil {
		s.Request = func(i int) { withSwitches(func() { request(i) }) }
	}
	if end != nil {
		s.End = func() { withSwitches(end) }
	}
	plan.run(n, s)
	return n.Events()
}

// withSwitches lets other tests run within a callback of a plan, which is otherwise one step.
func withSwitches(f func()) {
	quiet(-1)
	defer quiet(1)
	f()
}

// process is the simulation of an ordinary test. It includes the initialization of packages, and TestMain.
var process *simulation

// noteOutside reports the first operation of a test outside its wrapped functions, apart from those of a mere set-up.
// It needs no lock, since one goroutine runs at a time.
func (d *disturbance) noteOutside(op uint8) {
	sequential := op == atFile || op == atPage || op == atNow || op == atTesting || op == atCleanup
	if entered.Load() == 0 && process.t != nil && !sequential {
		d.probes = false
		Report{Kind: ReportConcurrent}.send()
	}
}
