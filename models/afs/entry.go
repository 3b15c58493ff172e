package afs

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "afs",
	Symbol: "github.com/mcheck/mcheck/models/afs.Protocol",
	Doc:    about,
	Topic:  "labs",
	Nodes:  catalog.NodeCount{Param: "clients"},
	Params: []catalog.Param{
		{Name: "clients", Doc: "clients", Min: 2, Max: MaxClients, Default: 2},
		{Name: "writes", Doc: "writes", Min: 1, Max: MaxWrites, Default: 2},
		{Name: "lease", Doc: "ticks that a lease lasts; with 0 there are callbacks, which have no end", Min: 0, Max: MaxLease, Default: 0},
		{Name: "failures", Doc: "clients that are cut off for ever, and restarts of the server", Min: 0, Max: MaxFailures, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: ForgetPromises, Doc: "a server that restarts has forgotten its promises, and notifies no client",
			Rule: "Gray and Cheriton: after a restart the server waits until all leases are over", Violates: "NoStaleCopy",
			Exposed: constants(0, 1),
		},
		{
			Name: LatePromise, Doc: "the server counts its promise from when the client has the file, and the file can change before",
			Rule: "Howard et al.: the promise comes with the file", Violates: "NoStaleCopy",
			Exposed: constants(0, 0),
		},
		{
			Name: LateReply, Doc: "a client uses a file that was on its way when it was told that the file changes",
			Rule: "Howard et al.: a client that was notified does not use its copy", Violates: "NoStaleCopy",
			Exposed: constants(0, 0),
		},
		{
			Name: SkipUnreachable, Doc: "the server does not wait for a client that it cannot reach, and which still uses its copy",
			Rule: "Gray and Cheriton: the file changes when each other client has answered, or its lease is over", Violates: "NoStaleCopy",
			Exposed: constants(0, 1),
		},
		{
			Name: LeaseFromReceipt, Doc: "a client counts its lease from when it receives the file, and not from when it asked",
			Rule: "Gray and Cheriton: the time that the reply takes shortens the lease", Violates: "NoStaleCopy",
			Exposed: constants(1, 0),
		},
		{
			Name: NoEnd, Doc: "the server waits for a client that is cut off though its lease is over, as with callbacks",
			Rule: "Gray and Cheriton: the file changes when each other client has answered, or its lease is over", Violates: "WritesEnd",
			Exposed: constants(1, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "AFS", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"clients":  catalog.AsSet("Client", "c"),
			"writes":   catalog.AsValue("Writes"),
			"lease":    catalog.AsValue("Lease"),
			"failures": catalog.AsValue("Failures"),
		},
		Live: &catalog.LiveModule{Module: "AFSLive", Temporal: []string{"WritesEnd"}},
	},
	Sources: sources,
	New: func(k catalog.Constants) (spec.Checkable, error) {
		return Config{
			Clients: spec.NewDomain[Client](k.Int("clients")), Writes: uint8(k.Int("writes")),
			Lease: uint8(k.Int("lease")), Failures: uint8(k.Int("failures")), Bug: k.Bug,
		}.Model(), nil
	},
}

func constants(lease, failures int) map[string]int {
	return map[string]int{"clients": 2, "writes": 1, "lease": lease, "failures": failures}
}
