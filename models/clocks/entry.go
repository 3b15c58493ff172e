package clocks

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "Lamport's clocks, vector clocks and hybrid clocks (Lamport, Time, Clocks, and the Ordering of Events in a Distributed System; " +
	"Mattern, Virtual Time; Kulkarni et al., Logical Physical Clocks)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "clocks",
	Symbol: "github.com/mcheck/mcheck/models/clocks.Protocol",
	Topic:  "clocks",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "processes"},
	Params: []catalog.Param{
		{Name: "processes", Doc: "processes", Min: 1, Max: MaxProcesses, Default: 3},
		{Name: "events", Doc: "events, of all processes together", Min: 1, Max: MaxEvents, Default: 5},
		{Name: "time", Doc: "the latest physical time, which begins at 1; with 1 a hybrid clock is one of Lamport's", Min: 1, Max: MaxTime, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoMaximum, Doc: "a receiver counts on from its own time, which is behind that of the message",
			Rule: "the receiver's clock is set to the later of both times", Violates: "ClockCondition",
			Exposed: constants(2, 3, 1),
		},
		{
			Name: NoTick, Doc: "a receiver sets its clock to the time of the message, and does not count the receipt",
			Rule: "the receiver's clock ticks, too", Violates: "ClockCondition",
			Exposed: constants(2, 2, 1),
		},
		{
			Name: StampFirst, Doc: "a message carries the time from before its clock has ticked",
			Rule: "a message carries the time of the event that sends it", Violates: "ClockCondition",
			Exposed: constants(2, 2, 1),
		},
		{
			Name: SenderEntry, Doc: "a receiver counts the receipt in the sender's entry of its vector",
			Rule: "a process counts its events in its own entry", Violates: "VectorCondition",
			Exposed: constants(2, 4, 1),
		},
		{
			Name: ReplaceVector, Doc: "a receiver takes over the vector of the message, and forgets what it knew itself",
			Rule: "each entry is set to the greater of both", Violates: "VectorCondition",
			Exposed: constants(2, 3, 1),
		},
		{
			Name: SenderOnly, Doc: "a receiver takes over the sender's entry only, and not what the sender knows of others",
			Rule: "each entry is set to the greater of both", Violates: "VectorCondition",
			Exposed: constants(3, 4, 1),
		},
		{
			Name: OrEqual, Doc: "a vector counts as less than an equal one, and an event happened before itself",
			Rule: "of two vectors the lesser one has a lesser entry", Violates: "VectorCondition",
			Exposed: constants(1, 1, 1),
		},
		{
			Name: NoCounter, Doc: "a hybrid clock ticks at each event, as one of Lamport's does, and has no counter",
			Rule: "events at the same physical time are told apart by the counter", Violates: "CloseToPhysical",
			Exposed: constants(1, 3, 1),
		},
		{
			Name: OwnCounter, Doc: "a receiver takes over the time of the message, and counts on from its own counter",
			Rule: "with the time of the message goes its counter", Violates: "HybridCondition",
			Exposed: constants(2, 3, 1),
		},
		{
			Name: EarlyReset, Doc: "a receiver's counter starts again even if the physical time is equal to its hybrid clock's",
			Rule: "the counter starts again when the physical time is greater", Violates: "HybridCondition",
			Exposed: constants(2, 3, 1),
		},
		{
			Name: NoReset, Doc: "the counter counts on when the physical time is greater",
			Rule: "the counter starts again when the physical time is greater", Violates: "CounterBound",
			Exposed: constants(1, 3, 2),
		},
		{
			Name: Overflow, Doc: "the counter has one bit, and after 1 comes 0",
			Rule: "the counter has room for all events at the same time", Violates: "HybridCondition",
			Exposed: constants(1, 3, 1),
		},
		{
			Name: NoSync, Doc: "physical clocks can differ by more than the skew that is allowed",
			Rule: "no two physical clocks differ by more than the skew", Violates: "CloseToPhysical",
			Exposed: constants(2, 2, 3),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "LogicalClocks", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"processes": catalog.AsSet("Process", "p"),
			"events":    catalog.AsValue("MaxEvents"),
			"time":      catalog.AsValue("MaxTime"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Processes: spec.NewDomain[Process](c.Int("processes")), Events: c.Int("events"), Time: uint8(c.Int("time")), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(processes, events, time int) map[string]int {
	return map[string]int{"processes": processes, "events": events, "time": time}
}
