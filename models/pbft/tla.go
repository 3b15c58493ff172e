package pbft

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

var module = &catalog.TLAModule{
	Module: "PBFT", Files: sources, Bug: "Bug",
	Constants: map[string]catalog.TLAConstant{
		"faults":   catalog.AsValue("Faults"),
		"views":    catalog.AsValue("Views"),
		"seqs":     catalog.AsValue("Seqs"),
		"requests": catalog.AsSet("Request", "x"),

		"faulty-primaries": catalog.AsValue("FaultyPrimaries"),
	},
	// Each of these actions has those steps of an operator that fairness is about.
	Actions: map[string][]string{
		"FairPrepare": {"Prepare"}, "FairCommit": {"Commit"}, "FairExecute": {"Execute"},
		"FairViewChange": {"ViewChange"}, "FairNewView": {"NewView"}, "FairAcceptNewView": {"AcceptNewView"},
	},
	Live: &catalog.LiveModule{Module: "PBFTLive", Temporal: []string{"RequestExecuted"}},
}
