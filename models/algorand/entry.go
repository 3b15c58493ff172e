package algorand

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "one decision by Algorand's agreement BA*, tentative or final (Gilad et al., Algorand, SOSP 2017, section 7)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "algorand",
	Symbol: "github.com/mcheck/mcheck/models/algorand.Protocol",
	Topic:  "byzantine",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "faults", Times: 3, Plus: 1},
	Params: []catalog.Param{
		{Name: "faults", Doc: "Byzantine users, of three times as many and one", Min: 1, Max: MaxFaults, Default: 1},
		{Name: "blocks", Doc: "blocks that are proposed", Min: 1, Max: MaxBlocks, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: Tentative, Doc: "users take for final whatever one of them returns",
			Rule: "Algorithm 3: a block is final when there are enough votes for it in the step FINAL", Violates: "FinalAgreement",
		},
		{
			Name: LateFinal, Doc: "users vote for a block to be final in whichever step they return it",
			Rule: "Algorithm 8: only who returns a block in step 1 votes for it in the step FINAL", Violates: "FinalAgreement",
		},
		{
			Name: SmallQuorum, Doc: "twice as many votes as there are faulty users are enough",
			Rule: "section 7: more than two thirds of the votes", Violates: "FinalAgreement",
		},
		{
			Name: KeepOwn, Doc: "a user goes on with the block that it was sent, whatever the others have",
			Rule: "Algorithm 7: without enough votes for a block a user goes on with the empty one", Violates: "OneBlock",
		},
		{
			Name: StopVoting, Doc: "a user that has returned votes no more",
			Rule: "Algorithm 8: who returns a block votes for it in the next three steps", Violates: "OthersFollow",
		},
		{
			Name: EarlyCoin, Doc: "the adversary knows before the users vote that the coin will be heads",
			Rule: "Algorithm 9: the coin is taken from the votes of its step", Violates: "CoinHelps",
		},
	},
	TLA: &catalog.TLAModule{
		Module: "Algorand", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"faults": catalog.AsValue("Faults"),
			"blocks": catalog.AsSet("Block", "x"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Faults: c.Int("faults"), Blocks: c.Int("blocks"), Bug: c.Bug}.Model(), nil
	},
}
