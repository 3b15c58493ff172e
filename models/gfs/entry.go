package gfs

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "leases and record append for one chunk (Ghemawat, Gobioff and Leung, The Google File System, SOSP 2003)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "gfs",
	Symbol: "github.com/mcheck/mcheck/models/gfs.Protocol",
	Doc:    doc,
	Topic:  "storage",
	Nodes:  catalog.NodeCount{Param: "replicas"},
	Params: []catalog.Param{
		{Name: "replicas", Doc: "replicas of the chunk", Min: 1, Max: MaxReplicas, Default: 3},
		{Name: "clients", Doc: "clients, each with one record to append", Min: 1, Max: MaxClients, Default: 2},
		{Name: "leases", Doc: "leases that the master grants", Min: 0, Max: MaxLeases, Default: 2},
		{Name: "appends", Doc: "how often clients send their records", Min: 0, Max: MaxAppends, Default: 3},
	},
	Bugs: []catalog.Bug{
		{
			Name: EarlyLease, Doc: "the master cannot reach the primary, and grants another lease before the old one has expired",
			Rule: "section 3.1: the master grants another lease when the old one has expired", Violates: "OnePrimary",
			Exposed: constants(2, 1, 2, 1),
		},
		{
			Name: SameVersion, Doc: "a lease has no new version number, and a replica that has missed an append is not known to be stale",
			Rule: "section 4.5: the master increases the version number with each lease", Violates: "Defined",
			Exposed: constants(2, 1, 1, 1),
		},
		{
			Name: ForgetVersion, Doc: "the master restarts without its version numbers, and takes a stale replica for a good one",
			Rule: "section 4.5: the master keeps the version number on disk, to know stale replicas", Violates: "Defined",
			Exposed: constants(2, 1, 2, 1),
		},
		{
			Name: NoVersionCheck, Doc: "a replica obeys an order from an earlier lease, which overwrites a record",
			Rule: "section 4.5: a chunkserver verifies the version number of an operation", Violates: "Defined",
			Exposed: constants(2, 2, 2, 2),
		},
		{
			Name: EarlyReply, Doc: "the primary answers when it has written the record itself",
			Rule: "section 3.1: the primary answers when all secondaries have", Violates: "Defined",
			Exposed: constants(2, 1, 1, 1),
		},
		{
			Name: ArrivalOrder, Doc: "a replica appends records in the order in which they arrive, and not where the primary says",
			Rule: "section 3.3: all replicas write a record at the same offset", Violates: "Defined",
			Exposed: constants(2, 2, 1, 2),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "GFS", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"replicas": catalog.AsSet("Replica", "r"),
			"clients":  catalog.AsSet("Client", "c"),
			"leases":   catalog.AsValue("Leases"),
			"appends":  catalog.AsValue("Appends"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Replicas: spec.NewDomain[Replica](c.Int("replicas")), Clients: spec.NewDomain[Client](c.Int("clients")),
			Leases: c.Int("leases"), Appends: c.Int("appends"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(replicas, clients, leases, appends int) map[string]int {
	return map[string]int{"replicas": replicas, "clients": clients, "leases": leases, "appends": appends}
}
