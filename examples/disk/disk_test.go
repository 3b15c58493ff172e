// Package disk models a node that must finish a job that it has accepted, even if it crashes.
package disk

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/spec"
)

type Disk struct{ HasJob bool }

// Memory is all that a crash loses. Its zero value is that of a node that is down.
type Memory struct{ Up, HasJob bool }

type State struct {
	Disk           Disk
	Memory         Memory
	Accepted, Done bool // what the client has been told
}

type node struct{ bug string }

func (n node) accept(s *State) bool {
	if !s.Memory.Up || s.Accepted {
		return false
	}
	s.Disk.HasJob = n.bug != "not-saved"
	s.Memory.HasJob = n.bug != "not-started"
	s.Accepted = true
	return true
}

func finish(s *State) bool {
	if !s.Memory.HasJob {
		return false
	}
	s.Disk.HasJob, s.Memory.HasJob, s.Done = false, false, true
	return true
}

func crash(s *State) bool {
	if !s.Memory.Up {
		return false
	}
	s.Memory = Memory{}
	return true
}

func reboot(s *State) bool {
	if s.Memory.Up {
		return false
	}
	s.Memory = Memory{Up: true, HasJob: s.Disk.HasJob}
	return true
}

func (n node) model() spec.Model[State] {
	accepted := spec.Pred("accepted", func(s *State) bool { return s.Accepted })
	done := spec.Pred("done", func(s *State) bool { return s.Done })
	return spec.Model[State]{
		Name: "disk", Init: spec.Only(State{Memory: Memory{Up: true}}),
		Actions: []spec.Action[State]{
			spec.Do("Accept", n.accept), spec.Do("Finish", finish), spec.Do("Crash", crash), spec.Do("Reboot", reboot),
		},
		Environment: spec.Environment{"Accept": spec.Request, "Crash": spec.Crash, "Reboot": spec.Recover},
		Fairness: []spec.Fairness{
			spec.Fair(),
			spec.WF("Reboot"), // the node does not stay down
			spec.SF("Finish"), // and it does not always crash just before it would finish
		},
		Properties:    []spec.Property[State]{spec.Temporal("JobIsDone", spec.LeadsTo(accepted, done))},
		AllowDeadlock: true, // a node without a job has nothing to do
	}
}

func TestJobSurvivesCrashes(t *testing.T) {
	checktest.Run(t, node{}.model())
}

// This bug does harm only after a crash.
func TestJobIsNotSaved(t *testing.T) {
	model := node{bug: "not-saved"}.model()
	checktest.Refute(t, model, "JobIsDone")

	model.Actions[2] = spec.Do("Crash", func(*State) bool { return false })
	model.MayBeUnused = map[string]bool{"Crash": true}
	checktest.Run(t, model)
}

// With this bug, only a reboot starts the job. If the crash is not declared, fairness forces one, which hides the bug.
func TestJobIsNotStarted(t *testing.T) {
	model := node{bug: "not-started"}.model()
	checktest.Refute(t, model, "JobIsDone")

	delete(model.Environment, "Crash")
	checktest.Run(t, model)
}
