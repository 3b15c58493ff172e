package kvraft

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "a key-value service on a replicated log, that detects duplicates (Ongaro, Consensus: Bridging Theory and Practice, chapter 6)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "kvraft",
	Symbol: "github.com/mcheck/mcheck/models/kvraft.Protocol",
	Doc:    doc,
	Topic:  "labs",
	Nodes:  catalog.NodeCount{Param: "servers"},
	Params: []catalog.Param{
		{Name: "clients", Doc: "clients", Min: 1, Max: MaxClients, Default: 2},
		{Name: "servers", Doc: "servers", Min: 1, Max: MaxServers, Default: 2},
		{Name: "requests", Doc: "requests of each client: append, get, append", Min: 1, Max: MaxRequests, Default: 2},
		{Name: "slots", Doc: "slots of the log", Min: 1, Max: MaxSlots, Default: 4},
	},
	Bugs: []catalog.Bug{
		{
			Name: CheckEarly, Doc: "servers look for duplicates when they propose a request, and not when they execute it",
			Rule: "section 6.3: a request that was executed is not executed again", Violates: "AppendedOnce",
			Exposed: constants(1, 1, 1, 2),
		},
		{
			Name: NotLast, Doc: "servers know a duplicate only of the client's last request",
			Rule: "section 6.3: numbers grow, and a request with a smaller one is old", Violates: "AppendedOnce",
			Exposed: constants(1, 1, 2, 3),
		},
		{
			Name: ReplyByIndex, Doc: "a server answers when its slot is executed, whatever was chosen for it",
			Rule: "section 6.2: a request is answered when it was executed itself", Violates: "NoLostAppend",
			Exposed: constants(2, 1, 1, 1),
		},
		{
			Name: LocalGet, Doc: "a server that believes itself to be the leader answers a get from its own state",
			Rule: "section 6.4: a leader that answers alone may have been deposed", Violates: "OwnAppends",
			Exposed: constants(1, 2, 2, 1),
		},
		{
			Name: BareSnapshot, Doc: "a snapshot has the values, and not the table of clients",
			Rule: "section 6.3: a snapshot has the table of clients", Violates: "AppendedOnce",
			Exposed: constants(1, 2, 1, 2),
		},
		{
			Name: TwoAtOnce, Doc: "a client makes its next request before the last has returned, and the table has room for one",
			Rule: "section 6.3: a client has one request at a time", Violates: "NoLostAppend",
			Exposed: constants(1, 1, 2, 2),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "KVRaft", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"clients":  catalog.AsSet("Client", "c"),
			"servers":  catalog.AsSet("Server", "s"),
			"requests": catalog.AsValue("Requests"),
			"slots":    catalog.AsValue("Slots"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Clients: spec.NewDomain[Client](c.Int("clients")), Servers: spec.NewDomain[Server](c.Int("servers")),
			Requests: c.Int("requests"), Slots: c.Int("slots"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(clients, servers, requests, slots int) map[string]int {
	return map[string]int{"clients": clients, "servers": servers, "requests": requests, "slots": slots}
}
