package causal

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "broadcast in causal order by vector clocks (Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "causal",
	Symbol: "github.com/mcheck/mcheck/models/causal.Protocol",
	Topic:  "clocks",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "processes"},
	Params: []catalog.Param{
		{Name: "processes", Doc: "processes", Min: 1, Max: MaxProcesses, Default: 3},
		{Name: "messages", Doc: "messages, of all processes together", Min: 1, Max: MaxMessages, Default: 3},
	},
	Bugs: []catalog.Bug{
		{
			Name: SenderOnly, Doc: "a process compares the sender's entry only, and delivers an answer before the question",
			Rule: "a message is delivered when what its sender had delivered has been delivered", Violates: "CausalOrder",
			Exposed: constants(3, 2),
		},
		{
			Name: OthersOnly, Doc: "a process does not compare the sender's entry, and delivers the second message of a sender before the first",
			Rule: "a message is delivered when it is the next one of its sender", Violates: "CausalOrder",
			Exposed: constants(2, 2),
		},
		{
			Name: CountEarly, Doc: "a process counts a message when it arrives, and not when it is delivered",
			Rule: "the clock counts what has been delivered", Violates: "CausalOrder",
			Exposed: constants(2, 2),
		},
		{
			Name: DropEarly, Doc: "a process drops a message that it cannot deliver yet",
			Rule: "a message waits until it can be delivered", Violates: "AllDelivered",
			Exposed: constants(2, 2),
		},
		{
			Name: OwnUncounted, Doc: "a process does not count its own messages, and two of them have the same number",
			Rule: "the sender's clock counts the message", Violates: "CausalOrder",
			Exposed: constants(2, 2),
		},
		{
			Name: DeliverTwice, Doc: "a message that comes again is delivered again",
			Rule: "a message is delivered when it is the next one of its sender", Violates: "DeliveredOnce",
			Exposed: constants(2, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "CausalBroadcast", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"processes": catalog.AsSet("Process", "p"),
			"messages":  catalog.AsValue("MaxMessages"),
		},
		Live: &catalog.LiveModule{Module: "CausalBroadcastLive", Temporal: []string{"AllDelivered"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{Processes: spec.NewDomain[Process](c.Int("processes")), Messages: c.Int("messages"), Bug: c.Bug}.Model(), nil
	},
}

func constants(processes, messages int) map[string]int {
	return map[string]int{"processes": processes, "messages": messages}
}
