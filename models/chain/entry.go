package chain

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "chain replication with reads at any server (van Renesse and Schneider, OSDI 2004; Terrace and Freedman, Object Storage on CRAQ)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "chain",
	Symbol: "github.com/mcheck/mcheck/models/chain.Protocol",
	Doc:    doc,
	Topic:  "replication",
	Nodes:  catalog.NodeCount{Param: "servers"},
	Params: []catalog.Param{
		{Name: "servers", Doc: "servers, all of them in the chain at first", Min: 1, Max: MaxServers, Default: 3},
		{Name: "clients", Doc: "clients that read, again and again", Min: 1, Max: MaxClients, Default: 1},
		{Name: "writes", Doc: "writes", Min: 0, Max: MaxWrites, Default: 2},
		{Name: "failures", Doc: "how often a server can fail", Min: 0, Max: MaxFailures, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: ForgetVersion, Doc: "as published: a server returns the version that the tail names, which it may have deleted meanwhile",
			Rule: "a version that is gone has been overtaken by a newer one, which is returned", Violates: "VersionKept",
			Exposed: constants(3, 1, 0),
		},
		{
			Name: NewestVersion, Doc: "a server returns its newest version without asking the tail, which has not committed it",
			Rule: "CRAQ: a server whose newest version is not clean asks the tail", Violates: "Linearizable",
			Exposed: constants(3, 1, 0),
		},
		{
			Name: CleanVersion, Doc: "a server returns its last clean version without asking the tail, which has committed a newer one",
			Rule: "CRAQ: a server whose newest version is not clean asks the tail", Violates: "Linearizable",
			Exposed: constants(3, 1, 0),
		},
		{
			Name: EarlyReply, Doc: "the head answers a write before the tail has it, and reads do not see it",
			Rule: "the tail answers a write, when all servers have it", Violates: "Linearizable",
			Exposed: constants(3, 1, 1),
		},
		{
			Name: NoResend, Doc: "a server goes on with the next write when its successor has failed, and the new successor has not received the last",
			Rule: "a server sends again what the failed one did not pass on", Violates: "UpdatePropagation",
			Exposed: constants(3, 2, 1),
		},
		{
			Name: EmptyTail, Doc: "a new tail answers reads before it has a copy",
			Rule: "a new tail first gets a copy of all that the old one has", Violates: "Linearizable",
			Exposed: constants(3, 1, 1),
		},
		{
			Name: FalseSuspicion, Doc: "the master takes a server out that has not failed, and that still answers reads",
			Rule: "servers fail by stopping, and the master never errs", Violates: "Linearizable",
			Exposed: constants(3, 1, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "Chain", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"servers":  catalog.AsValue("Servers"),
			"clients":  catalog.AsSet("Client", "c"),
			"writes":   catalog.AsValue("Writes"),
			"failures": catalog.AsValue("Failures"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Servers: spec.NewDomain[Server](c.Int("servers")), Clients: spec.NewDomain[Client](c.Int("clients")),
			Writes: c.Int("writes"), Failures: c.Int("failures"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(servers, writes, failures int) map[string]int {
	return map[string]int{"servers": servers, "clients": 1, "writes": writes, "failures": failures}
}
