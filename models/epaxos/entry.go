package epaxos

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "leaderless consensus with Egalitarian Paxos (Moraru, Andersen and Kaminsky, " +
	"Egalitarian Paxos, SOSP 2013, section 4)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "epaxos",
	Symbol: "github.com/mcheck/mcheck/models/epaxos.Protocol",
	Topic:  "consensus",
	Doc:    doc,
	Params: []catalog.Param{
		{Name: "commands", Doc: "number of commands, each with its own leader", Min: 1, Max: Replicas, Default: 2},
		{Name: "recoveries", Doc: "recoveries", Min: 0, Max: MaxRecoveries, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: OneBallot, Doc: "a replica stores one ballot per command, instead of both the last ballot it " +
				"joined and the ballot of its dependencies",
			Rule:     "Explicit Prepare: dependencies pre-accepted in the leader's ballot may already be committed",
			Violates: "Agreement",
			Exposed:  constants(2),
		},
		{
			Name: OwnDeps, Doc: "the leader commits the dependencies it proposed instead of those in the reply",
			Rule: "phase 1: the dependencies in the replies are committed", Violates: "Ordered",
			Exposed: constants(0),
		},
		{
			Name: LeaderAlone, Doc: "recovery treats a command that only the leader pre-accepted as committed",
			Rule: "Explicit Prepare: the reply of the leader does not count, as it has not committed the command", Violates: "Ordered",
			Exposed: constants(1),
		},
		{
			Name: AskAll,
			Doc:  "the leader contacts more replicas than the fast path needs, so recovery can find conflicting replies",
			Rule: "phase 1: the leader sends PreAccept to a fast quorum", Violates: "Agreement",
			Exposed: constants(1),
		},
		{
			Name: NoReply, Doc: "the leader commits a command before another replica has pre-accepted it",
			Rule: "phase 1: a fast quorum pre-accepts a command before it is committed", Violates: "Ordered",
			Exposed: constants(0),
		},
		{
			Name: IndirectDeps, Doc: "a command omits its transitive dependencies, and one of its dependencies becomes a no-op",
			Rule: "a command depends on all commands that its replicas know", Violates: "Ordered",
			Exposed: map[string]int{"commands": 3, "recoveries": 1},
		},
		{
			Name: NoWait, Doc: "a replica executes a command as soon as it is committed, so replicas can " +
				"execute commands in different orders",
			Rule: "a command is executed only after its dependencies are committed", Violates: "Ordered",
			Exposed: constants(0),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "EPaxos", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"commands":   catalog.AsValue("Commands"),
			"recoveries": catalog.AsValue("Recoveries"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Commands: spec.NewDomain[Command](c.Int("commands")), Recoveries: c.Int("recoveries"), Bug: c.Bug}.Model(), nil
	},
}

func constants(recoveries int) map[string]int {
	return map[string]int{"commands": 2, "recoveries": recoveries}
}
