package chainedhotstuff

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "chained HotStuff with Byzantine replicas, one vote for all phases (Yin et al., HotStuff, PODC 2019, section 5)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "chainedhotstuff",
	Symbol: "github.com/mcheck/mcheck/models/chainedhotstuff.Protocol",
	Topic:  "byzantine",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "faults", Times: 3, Plus: 1},
	Params: []catalog.Param{
		{Name: "faults", Doc: "Byzantine replicas, of three times as many and one", Min: 0, Max: MaxFaults, Default: 1},
		{Name: "views", Doc: "views, with one node each", Min: 1, Max: MaxViews, Default: 4},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoLock, Doc: "a replica votes for any node, whatever it has locked",
			Rule: "safeNode: a node that does not extend the lock needs a newer certificate", Violates: "Agreement",
			Exposed: constants(6),
		},
		{
			Name: VoteBack, Doc: "a replica votes in views that it has left",
			Rule: "vheight: a replica votes once in a view, and for no earlier one later", Violates: "Agreement",
			Exposed: constants(4),
		},
		{
			Name: TwoChain, Doc: "a node is decided when its child has a certificate",
			Rule: "a node is decided by a chain of three", Violates: "Agreement",
			Exposed: constants(4),
		},
		{
			Name: SkipViews, Doc: "a node is decided by a chain of three, whatever lies between their views",
			Rule: "the three nodes are of successive views", Violates: "Agreement",
			Exposed: constants(6),
		},
		{
			Name: EarlyLock, Doc: "a replica locks the parent of what it votes for, and may be the only one that has seen its certificate",
			Rule: "commit phase: a replica locks the grandparent of what it votes for", Violates: "Responsive",
			Exposed: map[string]int{"faults": 1, "views": 2},
		},
	},
	TLA: &catalog.TLAModule{
		Module: "ChainedHotStuff", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"faults": catalog.AsValue("Faults"),
			"views":  catalog.AsValue("Views"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Faults: c.Int("faults"), Views: c.Int("views"), Bug: c.Bug}.Model(), nil
	},
}

// constants are those at which a bug shows. Where there are no faulty replicas one correct one is every quorum.
func constants(views int) map[string]int { return map[string]int{"faults": 0, "views": views} }
