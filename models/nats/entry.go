package nats

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "streams that NATS replicates, and what it acknowledges (JetStream; Jepsen, NATS 2.12.1)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "nats",
	Symbol: "github.com/mcheck/mcheck/models/nats.Protocol",
	Doc:    doc,
	Topic:  "messaging",
	Nodes:  catalog.NodeCount{Param: "servers"},
	Params: []catalog.Param{
		{Name: "servers", Doc: "servers", Min: 1, Max: MaxServers, Default: 3},
		{Name: "messages", Doc: "messages", Min: 1, Max: MaxMessages, Default: 1},
		{Name: "terms", Doc: "how often a server can become the leader", Min: 1, Max: MaxTerms, Default: 2},
		{Name: "crashes", Doc: "how often the operating system of a server can crash", Min: 0, Max: MaxCrashes, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: Core, Doc: "NATS without JetStream: who is not connected when a message is published does not get it",
			Rule: "JetStream stores what is published", Violates: "NotLost",
			Exposed: constants(1, 1, 1, 0),
		},
		{
			Name: LazySync, Doc: "servers flush their logs every two minutes, and a message is acknowledged before",
			Rule: "a message is acknowledged when a majority has it on disk", Violates: "NotLost",
			Exposed: constants(3, 1, 2, 1),
		},
		{
			Name: DamagedDisk, Doc: "a server that has lost its data votes as if it had never had any",
			Rule: "a server that starts again has what is on its disk", Violates: "NotLost",
			Exposed: constants(3, 1, 2, 1),
		},
		{
			Name: ShortWindow, Doc: "the publisher tries for longer than the stream knows the numbers of messages, and one is stored twice",
			Rule: "JetStream stores a message once that has the same number", Violates: "StoredOnce",
			Exposed: constants(1, 1, 1, 0),
		},
		{
			Name: MaxDeliver, Doc: "a message is delivered MaxDeliver times, here once, and then no more",
			Rule: "JetStream delivers a message until it is acknowledged", Violates: "NotLost",
			Exposed: constants(1, 1, 1, 0),
		},
		{
			Name: AckFirst, Doc: "a subscriber acknowledges a message, and crashes before it has processed it",
			Rule: "a subscriber acknowledges what it has processed", Violates: "NotLost",
			Exposed: constants(1, 1, 1, 0),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "JetStream", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"servers":  catalog.AsSet("Server", "s"),
			"messages": catalog.AsSet("Message", "m"),
			"terms":    catalog.AsValue("Terms"),
			"crashes":  catalog.AsValue("Crashes"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Servers: spec.NewDomain[Server](c.Int("servers")), Messages: spec.NewDomain[Message](c.Int("messages")),
			Terms: c.Int("terms"), Crashes: c.Int("crashes"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(servers, messages, terms, crashes int) map[string]int {
	return map[string]int{"servers": servers, "messages": messages, "terms": terms, "crashes": crashes}
}
