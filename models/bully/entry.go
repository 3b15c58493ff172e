package bully

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "election of a leader by the bully algorithm (Garcia-Molina, Elections in a Distributed Computing System)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "bully",
	Symbol: "github.com/mcheck/mcheck/models/bully.Protocol",
	Topic:  "coordination",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "processes"},
	Params: []catalog.Param{
		{Name: "processes", Doc: "processes", Min: 1, Max: MaxProcesses, Default: 4},
		{Name: "crashes", Doc: "crashes", Min: 0, Max: MaxCrashes, Default: 2},
		{Name: "recoveries", Doc: "recoveries", Min: 0, Max: MaxRecoveries, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoHalt, Doc: "a candidate does not halt the others, as in many textbooks, and a process that recovers leads beside the old leader",
			Rule: "a candidate leads when it has halted all others", Violates: "SameLeader",
			Exposed: constants(2, 1, 1),
		},
		{
			Name: HaltUpwards, Doc: "a candidate halts the lowest process first, which another candidate then halts and leads",
			Rule: "a candidate halts the lower processes from the highest down", Violates: "SameLeader",
			Exposed: constants(3, 2, 1),
		},
		{
			Name: EarlyTimeout, Doc: "time-outs are too short for an answer, and processes that are up are taken for crashed",
			Rule: "a process that does not answer in time has crashed", Violates: "SameLeader",
			Exposed: constants(3, 1, 0),
		},
		{
			Name: WaitForever, Doc: "a process that has been halted waits for a leader, and the candidate crashes",
			Rule: "a process that hears of no leader begins an election", Violates: "Elected",
			Exposed: constants(3, 2, 0),
		},
		{
			Name: LateMessage, Doc: "a leader is halted, and a process follows it all the same when its message arrives late",
			Rule: "a process follows the one that has halted it last", Violates: "SameLeader",
			Exposed: constants(3, 1, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "Bully", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"processes":  catalog.AsValue("N"),
			"crashes":    catalog.AsValue("Crashes"),
			"recoveries": catalog.AsValue("Recoveries"),
		},
		Live: &catalog.LiveModule{Module: "BullyLive", Temporal: []string{"Elected"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Processes: spec.NewDomain[Process](c.Int("processes")), Crashes: c.Int("crashes"), Recoveries: c.Int("recoveries"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(processes, crashes, recoveries int) map[string]int {
	return map[string]int{"processes": processes, "crashes": crashes, "recoveries": recoveries}
}
