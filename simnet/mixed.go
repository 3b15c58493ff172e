package simnet

import (
	"strings"
	"testing"
)

// This file serves Task.Mixed, which searches the code around the calls of Test.

// runMixed calls a wrapped function as plain go test does, since the code that follows may depend on it.
func runMixed(t *testing.T, task *Task, f func(*testing.T)) {
	process.stopIfFailed()
	Report{Kind: ReportEnter}.send()
	Bubble(t, func(t *testing.T) {
		simulations.Store(t, &simulation{seed: task.Seed})
		f(t)
	})
	Report{Kind: ReportLeave}.send()
}

// process is the simulation of an ordinary test. It includes the initialization of packages, and TestMain.
var process *simulation

// noteOutside reports the first operation of a test outside its wrapped functions, apart from the methods of testing.T.
func (d *disturbance) noteOutside(at *site) {
	if !nested() && process.t != nil && !strings.HasSuffix(at.op, "testing.T") {
		d.probes = false
		Report{Kind: ReportConcurrent}.send()
	}
}
