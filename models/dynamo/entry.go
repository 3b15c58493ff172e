package dynamo

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "an always-writable store with versions, dots and hinted handoff (DeCandia et al., Dynamo, SOSP 2007)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "dynamo",
	Symbol: "github.com/mcheck/mcheck/models/dynamo.Protocol",
	Doc:    doc,
	Topic:  "storage",
	Nodes:  catalog.NodeCount{Param: "homes"},
	Params: []catalog.Param{
		{Name: "homes", Doc: "number of home nodes responsible for the key", Min: 1, Max: MaxHomes, Default: 2},
		{Name: "clients", Doc: "clients", Min: 1, Max: MaxClients, Default: 1},
		{Name: "puts", Doc: "writes", Min: 1, Max: MaxPuts, Default: 3},
		{Name: "write-quorum", Doc: "number of copies required to acknowledge a write", Min: 1, Max: MaxHomes, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: LastWriteWins,
			Doc:  "a node keeps the version with the latest timestamp, regardless of what its client had seen",
			Rule: "a home node keeps every version that no other version supersedes", Violates: "Durable",
			Exposed: constants(2, 2),
		},
		{
			Name: NoDot,
			Doc:  "versions have a vector clock but no dot, so a second write at a server overwrites a concurrent first one",
			Rule: "a version supersedes only the versions that its client had seen", Violates: "Durable",
			Exposed: constants(2, 2),
		},
		{
			Name: DropHint, Doc: "a hint is deleted when it is sent, and the message is lost",
			Rule: "a hint is deleted only after its home node has the versions", Violates: "Durable",
			Exposed: constants(2, 2),
		},
		{
			Name: KeepOld, Doc: "a node keeps a version that was already reconciled, so deleted data reappears",
			Rule: "a home node keeps every version that no other version supersedes", Violates: "Reconciled",
			Exposed: constants(2, 2),
		},
		{
			Name: ShortClock, Doc: "clocks are truncated to the last server, so a reconciled version appears to conflict",
			Rule: "a clock has an entry for each server", Violates: "Reconciled",
			Exposed: constants(2, 2),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "Dynamo", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"homes":        catalog.AsSet("Home", "h"),
			"clients":      catalog.AsSet("Client", "c"),
			"puts":         catalog.AsValue("Puts"),
			"write-quorum": catalog.AsValue("WriteQuorum"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Homes: spec.NewDomain[Home](c.Int("homes")), Clients: spec.NewDomain[Client](c.Int("clients")),
			Puts: c.Int("puts"), WriteQuorum: c.Int("write-quorum"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(homes, puts int) map[string]int {
	return map[string]int{"homes": homes, "clients": 1, "puts": puts, "write-quorum": 2}
}
