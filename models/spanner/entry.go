package spanner

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "transactions whose timestamps agree with real time (Corbett et al., Spanner, OSDI 2012)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "spanner",
	Symbol: "github.com/mcheck/mcheck/models/spanner.Protocol",
	Doc:    doc,
	Topic:  "transactions",
	Nodes:  catalog.NodeCount{Param: "groups"},
	Params: []catalog.Param{
		{Name: "txns", Doc: "transactions", Min: 1, Max: MaxTxns, Default: 2},
		{Name: "groups", Doc: "groups of servers", Min: 1, Max: MaxGroups, Default: 2},
		{Name: "uncertainty", Doc: "how far the ends of a clock's interval can be from the time", Min: 0, Max: MaxUncertainty, Default: 1},
		{Name: "time", Doc: "when the model ends; it begins at 1", Min: 2, Max: MaxTime, Default: 3},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoWait, Doc: "a transaction is reported at once, and a later read, by another clock, is as of a time before it",
			Rule: "commit wait: a transaction is reported when its timestamp has surely passed", Violates: "CurrentRead",
			Exposed: constants(2, 2),
		},
		{
			Name: WaitForLatest, Doc: "a transaction is reported when its timestamp may have passed: when the end of the interval is after it",
			Rule: "commit wait: the beginning of the interval is after the timestamp", Violates: "ExternalConsistency",
			Exposed: constants(2, 2),
		},
		{
			Name: WrongClock, Doc: "the time is not in the interval that a clock gives",
			Rule: "clocks are as good as they say", Violates: "ExternalConsistency",
			Exposed: constants(2, 2),
		},
		{
			Name: IgnorePrepared, Doc: "a timestamp is taken from the coordinator's clock only, and a group has been read as of a later time",
			Rule: "the timestamp is not before any prepared one", Violates: "SameSnapshot",
			Exposed: constants(1, 1),
		},
		{
			Name: ReadLocked, Doc: "a read does not wait for a prepared transaction, which gets an earlier timestamp",
			Rule: "a read waits for a prepared transaction that may get an earlier timestamp", Violates: "SameSnapshot",
			Exposed: constants(1, 1),
		},
		{
			Name: ApplyEarly, Doc: "a group shows a transaction during the commit wait, and a later read does not see it",
			Rule: "a group shows a transaction after the commit wait", Violates: "CurrentRead",
			Exposed: constants(1, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "Spanner", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"txns":        catalog.AsSet("Txn", "t"),
			"groups":      catalog.AsSet("Group", "g"),
			"uncertainty": catalog.AsValue("Uncertainty"),
			"time":        catalog.AsValue("Time"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Txns: spec.NewDomain[Txn](c.Int("txns")), Groups: spec.NewDomain[Group](c.Int("groups")),
			Uncertainty: c.Int("uncertainty"), Time: c.Int("time"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(txns, groups int) map[string]int {
	return map[string]int{"txns": txns, "groups": groups, "uncertainty": 1, "time": 3}
}
