package rpc

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "remote procedure calls that are executed at most once (Birrell and Nelson, Implementing Remote Procedure Calls)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "rpc",
	Symbol: "github.com/mcheck/mcheck/models/rpc.Protocol",
	Doc:    doc,
	Topic:  "messaging",
	Nodes:  catalog.NodeCount{Param: "clients"},
	Params: []catalog.Param{
		{Name: "clients", Doc: "clients", Min: 1, Max: MaxClients, Default: 2},
		{Name: "calls", Doc: "calls that each client makes", Min: 1, Max: MaxCalls, Default: 2},
		{Name: "restarts", Doc: "how often the server can restart", Min: 0, Max: MaxRestarts, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoTable, Doc: "the server executes every request that arrives",
			Rule: "the server executes a request only if its number is new", Violates: "AtMostOnce",
			Exposed: constants(1, 1, 0),
		},
		{
			Name: RecordLate, Doc: "the server records a request when it has been executed, and a duplicate arrives before",
			Rule: "the server records a request before it executes it", Violates: "AtMostOnce",
			Exposed: constants(1, 1, 0),
		},
		{
			Name: NotLast, Doc: "the server executes every request but the client's last one, and so an old duplicate",
			Rule: "a new number is greater than all before", Violates: "AtMostOnce",
			Exposed: constants(1, 2, 0),
		},
		{
			Name: OneEntry, Doc: "the table has room for one client, whose entry gives way to the next client's",
			Rule: "an entry is kept until its client's next request", Violates: "AtMostOnce",
			Exposed: constants(2, 1, 0),
		},
		{
			Name: SharedEntry, Doc: "the server knows clients by an address that they share",
			Rule: "each client has an entry of its own", Violates: "OwnResult",
			Exposed: constants(2, 1, 0),
		},
		{
			Name: ForgetEpoch, Doc: "a restarted server, its table empty, executes requests from before",
			Rule: "a restarted server refuses requests from before", Violates: "AtMostOnce",
			Exposed: constants(1, 1, 1),
		},
		{
			Name: CallAgain, Doc: "a client takes no reply for not executed, and makes the call again as a new one",
			Rule: "from no reply a client may conclude nothing", Violates: "AtMostOnce",
			Exposed: constants(1, 2, 0),
		},
		{
			Name: TimeoutRefused, Doc: "a client takes no reply for a refusal: the call is executed later",
			Rule: "from no reply a client may conclude nothing", Violates: "RefusedIsOver",
			Exposed: constants(1, 1, 0),
		},
		{
			Name: ReuseNumber, Doc: "a client that has crashed counts its requests from 1 again",
			Rule: "sequence numbers survive a crash of the client", Violates: "OwnResult",
			Exposed: constants(1, 2, 0),
		},
		{
			Name: AnyReply, Doc: "a client takes a late reply to its former call for that to the present one",
			Rule: "a reply counts for the request that has its number", Violates: "OwnResult",
			Exposed: constants(1, 2, 0),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "AtMostOnce", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"clients":  catalog.AsSet("Client", "c"),
			"calls":    catalog.AsValue("Calls"),
			"restarts": catalog.AsValue("Restarts"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Clients: spec.NewDomain[Client](c.Int("clients")), Calls: c.Int("calls"), Restarts: c.Int("restarts"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(clients, calls, restarts int) map[string]int {
	return map[string]int{"clients": clients, "calls": calls, "restarts": restarts}
}
