package primarybackup

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "a primary and a backup that a view service appoints (Alsberg and Day, A Principle for Resilient Sharing of Distributed Resources)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "primarybackup",
	Symbol: "github.com/mcheck/mcheck/models/primarybackup.Protocol",
	Doc:    doc,
	Topic:  "replication",
	Nodes:  catalog.NodeCount{Param: "servers"},
	Params: []catalog.Param{
		{Name: "servers", Doc: "servers", Min: 2, Max: MaxServers, Default: 3},
		{Name: "views", Doc: "views", Min: 1, Max: MaxViews, Default: 3},
		{Name: "writes", Doc: "writes", Min: 0, Max: MaxWrites, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoAck, Doc: "the view service goes on when the primary does not answer, and a backup without a copy is promoted",
			Rule: "the service goes on when the primary has acknowledged the view", Violates: "Linearizable",
			Exposed: constants(3, 3, 1),
		},
		{
			Name: EarlyAck, Doc: "the primary acknowledges a view before the backup has a copy",
			Rule: "a new backup gets a copy before the primary acknowledges the view", Violates: "Linearizable",
			Exposed: constants(3, 3, 1),
		},
		{
			Name: PromoteIdle, Doc: "the view service promotes a server that was not the backup",
			Rule: "the next primary is the primary or the backup of this view", Violates: "Linearizable",
			Exposed: constants(3, 2, 1),
		},
		{
			Name: LocalRead, Doc: "a primary answers reads on its own, and has been replaced",
			Rule: "the primary answers a read when the backup has accepted it", Violates: "Linearizable",
			Exposed: constants(2, 2, 1),
		},
		{
			Name: AnyView, Doc: "a server accepts requests from the primary of an older view",
			Rule: "the backup accepts requests of its own view", Violates: "Linearizable",
			Exposed: constants(2, 2, 1),
		},
		{
			Name: EarlyWrite, Doc: "a new backup accepts a write, and then the copy arrives, which is older",
			Rule: "a new backup accepts requests when it has its copy", Violates: "Linearizable",
			Exposed: constants(3, 3, 1),
		},
		{
			Name: NoTable, Doc: "the servers have no table of the writes that they know, and execute one again that arrives again",
			Rule: "a write is executed once, however often it arrives", Violates: "Linearizable",
			Exposed: constants(2, 1, 2),
		},
		{
			Name: ValueOnly, Doc: "a new backup gets the value and not the table, and as the primary executes a write again",
			Rule: "a new backup gets a copy of the table, too", Violates: "Linearizable",
			Exposed: constants(3, 3, 2),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "PrimaryBackup", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"servers": catalog.AsSet("Server", "s"),
			"views":   catalog.AsValue("Views"),
			"writes":  catalog.AsValue("Writes"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Servers: spec.NewDomain[Server](c.Int("servers")), Views: c.Int("views"), Writes: c.Int("writes"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(servers, views, writes int) map[string]int {
	return map[string]int{"servers": servers, "views": views, "writes": writes}
}
