package zab

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "ZooKeeper's atomic broadcast (Junqueira, Reed and Serafini, Zab, DSN 2011, section 4)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "zab",
	Symbol: "github.com/mcheck/mcheck/models/zab.Protocol",
	Topic:  "consensus",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "servers"},
	Params: []catalog.Param{
		{Name: "servers", Doc: "servers", Min: 1, Max: MaxServers, Default: 3},
		{Name: "epochs", Doc: "epochs", Min: 1, Max: MaxEpochs, Default: 3},
		{Name: "length", Doc: "maximum number of transactions in a history", Min: 1, Max: MaxLength, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: EpochFirst, Doc: "a follower persists the new epoch before the leader's history, and crashes in between",
			Rule: "phase 2: a follower adopts an epoch only when it has that leader's history", Violates: "NothingLost",
			Exposed: constants(3, 1),
		},
		{
			Name: ZxidOnly, Doc: "histories are compared by their last transactions instead of by epoch first",
			Rule: "phase 1: the history with the greatest epoch is the newest", Violates: "NothingLost",
			Exposed: constants(4, 2),
		},
		{
			Name: OldLeader, Doc: "a server that has promised a new epoch follows the leader of an older one",
			Rule: "phase 1: a server that has promised an epoch takes part in no older one", Violates: "NothingLost",
			Exposed: constants(2, 1),
		},
		{
			Name: EarlyCommit, Doc: "a leader counts a follower that has its history but not yet its epoch",
			Rule: "phase 2: a leader commits when a quorum has acknowledged NEWLEADER", Violates: "NothingLost",
			Exposed: constants(3, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "Zab", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"servers": catalog.AsSet("Server", "s"),
			"epochs":  catalog.AsValue("Epochs"),
			"length":  catalog.AsValue("Length"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Servers: spec.NewDomain[Server](c.Int("servers")), Epochs: c.Int("epochs"), Length: c.Int("length"), Bug: c.Bug}.Model(), nil
	},
}

func constants(epochs, length int) map[string]int {
	return map[string]int{"servers": 3, "epochs": epochs, "length": length}
}
