package hotstuff

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "one decision by basic HotStuff with Byzantine replicas (Yin et al., HotStuff, PODC 2019, section 4)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "hotstuff",
	Symbol: "github.com/mcheck/mcheck/models/hotstuff.Protocol",
	Topic:  "byzantine",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "faults", Times: 3, Plus: 1},
	Params: []catalog.Param{
		{Name: "faults", Doc: "Byzantine replicas, of three times as many and one", Min: 0, Max: MaxFaults, Default: 1},
		{Name: "values", Doc: "values that are proposed", Min: 1, Max: MaxValues, Default: 2},
		{Name: "views", Doc: "views", Min: 1, Max: MaxViews, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoLock, Doc: "a replica votes for any proposal, whatever it has locked",
			Rule: "safeNode: a replica votes against its lock only if there is a newer certificate", Violates: "Agreement",
			Exposed: constants(0, 2),
		},
		{
			Name: TwoPhases, Doc: "a replica locks what has a certificate of the first phase, and may be the only one that has seen it",
			Rule: "commit phase: a replica locks what a quorum has a certificate of", Violates: "Responsive",
			Exposed: constants(1, 1),
		},
		{
			Name: NoExtension, Doc: "a leader proposes one value and shows the certificate of another, and replicas do not compare them",
			Rule: "prepare phase: a proposal extends what its certificate is about", Violates: "Agreement",
			Exposed: constants(0, 3),
		},
		{
			Name: VoteTwice, Doc: "a replica votes for two proposals of one view",
			Rule: "prepare phase: a replica votes once in a view", Violates: "OneCertificate",
			Exposed: constants(1, 1),
		},
		{
			Name: SmallQuorum, Doc: "twice as many votes as there are faulty replicas make a certificate",
			Rule: "section 3: n - f votes make a certificate", Violates: "OneCertificate",
			Exposed: constants(1, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "HotStuff", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"faults": catalog.AsValue("Faults"),
			"values": catalog.AsSet("Value", "x"),
			"views":  catalog.AsValue("Views"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Faults: c.Int("faults"), Values: spec.NewDomain[Value](c.Int("values")), Views: c.Int("views"), Bug: c.Bug}.Model(), nil
	},
}

// constants are those at which a bug shows. Where there are no faulty replicas one correct one is every quorum.
func constants(faults, views int) map[string]int {
	return map[string]int{"faults": faults, "values": 2, "views": views}
}
