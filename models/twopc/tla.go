package twopc

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

var module = &catalog.TLAModule{
	Module: "TwoPhaseRecovery", Files: sources, Bug: "Bug", Instances: instances,
	Constants: map[string]catalog.TLAConstant{
		"rms":                 catalog.AsSet("RM", "r"),
		"coordinator-crashes": catalog.AsValue("CoordinatorCrashes"),
		"participant-crashes": catalog.AsValue("ParticipantCrashes"),
		"recovery":            catalog.AsValue("Recovery"),
		"false-suspicions":    catalog.AsValue("FalseSuspicions"),
	},
	Live: &catalog.LiveModule{Module: "TwoPhaseRecoveryLive", Temporal: []string{"Termination", "TerminationIfAllReturn"}},
}
