package main

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/models/tcommit"
	"github.com/mcheck/mcheck/spec"
)

const doc = "two-phase commit (Gray and Lamport, Consensus on Transaction Commit, section 3), with crashes and recovery"

var Protocol = catalog.Entry{
	Name:  "provedtwopc",
	Title: "Two-phase commit",
	Doc:   doc,
	Nodes: catalog.NodeCount{Param: "rms"},

	Liveness: progress,
	Typical:  &catalog.Typical{Witness: "AllCommit"},
	Failures: map[string]string{
		"Termination":            "a participant waits forever",
		"TerminationIfAllReturn": "a participant waits forever",
	},

	Params: []catalog.Param{
		{Name: "rms", Doc: "resource managers", Min: 1, Max: tcommit.MaxRMs, Default: 3},
		{Name: "coordinator-crashes", Doc: "number of coordinators that may crash permanently",
			Min: 0, Max: MaxCoordinatorCrashes, Default: 0},
		{Name: "participant-crashes", Doc: "total number of resource manager crashes",
			Min: 0, Max: MaxParticipantCrashes, Default: 0},
		{Name: "recovery", Doc: "a new coordinator takes over from a crashed one", Switch: true},
		{Name: "false-suspicions", Doc: "number of takeovers from a live coordinator",
			Min: 0, Max: MaxFalseSuspicions, Default: 0},
	},
	Questions: questions,
	Proof:     &catalog.Proof{New: withLemmas},
	New: func(c catalog.Constants) (spec.Checkable, error) {
		failing := withFailures(c)
		if !failing.fails() {
			return failing.Config.Model(), nil
		}
		return failing.Model(), nil
	},
}

func withFailures(c catalog.Constants) RecoveryConfig {
	return RecoveryConfig{
		Config:             Config{RMs: spec.NewDomain[RM](c.Int("rms"))},
		CoordinatorCrashes: c.Int("coordinator-crashes"), ParticipantCrashes: c.Int("participant-crashes"),
		Recovery: c.Bool("recovery"), FalseSuspicions: c.Int("false-suspicions"),
	}
}

// fails reports whether there is anything that the basic form does not have.
func (c RecoveryConfig) fails() bool { return c != RecoveryConfig{Config: c.Config} }
