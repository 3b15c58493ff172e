package swim

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "members that tell who has crashed, with time to refute it (Das et al., SWIM, DSN 2002, section 4.2)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "swim",
	Symbol: "github.com/mcheck/mcheck/models/swim.Protocol",
	Topic:  "membership",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "members"},
	Params: []catalog.Param{
		{Name: "members", Doc: "members, of which all but one may crash", Min: 1, Max: MaxMembers, Default: 3},
		{Name: "losses", Doc: "how often a member that is up can seem not to answer", Min: 0, Max: MaxLosses, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoSuspicion, Doc: "a member that does not answer is taken for dead at once",
			Rule: "a member that does not answer is suspected first", Violates: "NoFalseDeath",
			Exposed: constants(2, 1),
		},
		{
			Name: ShortTimer, Doc: "a suspected member is taken for dead before its refutation can have arrived",
			Rule: "a suspected member has time to refute", Violates: "NoFalseDeath",
			Exposed: constants(2, 1),
		},
		{
			Name: SameIncarnation, Doc: "a member says that it is alive without a new incarnation, and remains suspected",
			Rule: "a member refutes in a new incarnation", Violates: "Known",
			Exposed: constants(2, 1),
		},
		{
			Name: EqualAlive, Doc: "what was said before a member was suspected clears it, although it has crashed",
			Rule: "in the same incarnation suspicion counts more", Violates: "Known",
			Exposed: constants(2, 0),
		},
		{
			Name: SuspectHigher, Doc: "a member begins a new incarnation of another to make its suspicion count",
			Rule: "only a member itself begins a new incarnation", Violates: "OwnIncarnation",
			Exposed: constants(2, 1),
		},
		{
			Name: ForgetDead, Doc: "a dead member is forgotten, and comes back by what was said long ago",
			Rule: "a member that is taken for dead does not come back", Violates: "DeadIsFinal",
			Exposed: constants(2, 0),
		},
		{
			Name: SilentRefutation, Doc: "a member that hears that it is suspected does not tell the others that it is alive",
			Rule: "a refutation is passed on like a suspicion", Violates: "Known",
			Exposed: constants(2, 1),
		},
		{
			Name: ComeBack, Doc: "a member that has crashed comes back as the one that it was, and remains dead for the others",
			Rule: "a member that was taken for dead joins again as another one", Violates: "NoFalseDeath",
			Exposed: constants(2, 0),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "SWIM", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"members": catalog.AsSet("Member", "m"),
			"losses":  catalog.AsValue("Losses"),
		},
		Live: &catalog.LiveModule{Module: "SWIMLive", Temporal: []string{"Known"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Members: spec.NewDomain[Member](c.Int("members")), Losses: c.Int("losses"), Bug: c.Bug}.Model(), nil
	},
}

func constants(members, losses int) map[string]int {
	return map[string]int{"members": members, "losses": losses}
}
