package ghost

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "the fork choice LMD-GHOST, and an adversary that keeps it balanced (Neu, Tas and Tse, Ebb-and-Flow Protocols)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "ghost",
	Symbol: "github.com/mcheck/mcheck/models/ghost.Protocol",
	Topic:  "blockchain",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "faults", Times: 5},
	Params: []catalog.Param{
		{Name: "faults", Doc: "validators of the adversary, of five times as many", Min: 1, Max: MaxFaults, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoBoost, Doc: "a new block counts for no votes, and the adversary keeps the branches balanced for ever",
			Rule: "a block that arrives in time counts for 40 percent of the votes", Violates: "Converges",
		},
		{
			Name: LargeBoost, Doc: "a new block counts for as much as all votes, and one faulty proposer undoes what all have voted for",
			Rule: "a block that arrives in time counts for 40 percent of the votes", Violates: "HeadStays",
		},
		{
			Name: FormerVotes, Doc: "the votes of the slot before are counted, too, and outweigh a branch that all vote for now",
			Rule: "only the latest vote of each validator counts", Violates: "HeadStays",
		},
	},
	TLA: &catalog.TLAModule{
		Module: "GHOST", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{"faults": catalog.AsValue("Faults")},
		Live:      &catalog.LiveModule{Module: "GHOSTLive", Temporal: []string{"Converges"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Faults: c.Int("faults"), Bug: c.Bug}.Model(), nil
	},
}
