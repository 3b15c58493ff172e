package dynamo

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "a store that takes every write: versions, dots, hinted handoff (DeCandia et al., Dynamo, SOSP 2007)"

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
		{Name: "homes", Doc: "nodes that are to store the key", Min: 1, Max: MaxHomes, Default: 2},
		{Name: "clients", Doc: "clients", Min: 1, Max: MaxClients, Default: 1},
		{Name: "puts", Doc: "writes", Min: 1, Max: MaxPuts, Default: 3},
		{Name: "write-quorum", Doc: "how many copies there are when a write is acknowledged", Min: 1, Max: MaxHomes, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: LastWriteWins, Doc: "a node keeps the version with the latest time, whatever its client had seen",
			Rule: "a home keeps what no other version supersedes", Violates: "Durable",
			Exposed: constants(2, 2),
		},
		{
			Name: NoDot, Doc: "versions have a vector clock only, and the second write at a server covers the first",
			Rule: "a version supersedes what its client had seen, and no more", Violates: "Durable",
			Exposed: constants(2, 2),
		},
		{
			Name: DropHint, Doc: "a hint is deleted when it is sent, and the message is lost",
			Rule: "a hint is deleted when its home has the versions", Violates: "Durable",
			Exposed: constants(2, 2),
		},
		{
			Name: KeepOld, Doc: "a node keeps a version that was reconciled, and what a client has deleted is back",
			Rule: "a home keeps what no other version supersedes", Violates: "Reconciled",
			Exposed: constants(2, 2),
		},
		{
			Name: ShortClock, Doc: "clocks are cut to the last server, and a version that was reconciled seems to contradict",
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
