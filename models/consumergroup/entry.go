package consumergroup

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "how consumers of Kafka share partitions, and lose them (KIP-62, KIP-429)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "consumergroup",
	Symbol: "github.com/mcheck/mcheck/models/consumergroup.Protocol",
	Doc:    doc,
	Topic:  "messaging",
	Nodes:  catalog.NodeCount{Param: "members"},
	Params: []catalog.Param{
		{Name: "members", Doc: "consumers", Min: 1, Max: MaxMembers, Default: 2},
		{Name: "partitions", Doc: "partitions that they share", Min: 1, Max: MaxPartitions, Default: 2},
		{Name: "records", Doc: "records in each partition", Min: 1, Max: MaxRecords, Default: 1},
		{Name: "timeouts", Doc: "how often the coordinator can remove a member", Min: 0, Max: MaxTimeouts, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: AssignEarly, Doc: "a member gets a partition that another has not given up yet",
			Rule: "KIP-429: a partition has a new owner when the old one has given it up", Violates: "OneConsumer",
			Exposed: constants(2, 2, 1, 0),
		},
		{
			Name: AnyCommit, Doc: "a member that was removed commits, and takes back what its successor has committed",
			Rule: "the coordinator takes commits of the partition's owner", Violates: "OffsetsGrow",
			Exposed: constants(2, 1, 2, 1),
		},
		{
			Name: KeepPosition, Doc: "a member that gets a partition back goes on where it was, and not where others committed",
			Rule: "a new owner goes on where the one before committed", Violates: "OffsetsGrow",
			Exposed: constants(2, 1, 2, 2),
		},
		{
			Name: CommitFirst, Doc: "a member commits a record before it processes it, and crashes in between",
			Rule: "a member commits what it has processed", Violates: "NoneSkipped",
			Exposed: constants(1, 1, 1, 1),
		},
		{
			Name: KeepOwner, Doc: "a member is removed, and its partitions stay with it",
			Rule: "the partitions of a member that was removed are free", Violates: "AllCommitted",
			Exposed: constants(1, 1, 1, 1),
		},
		{
			Name: Restless, Doc: "partitions move although they are evenly divided, and members get nothing done",
			Rule: "a partition moves only if a member has two more than another", Violates: "AllCommitted",
			Exposed: constants(1, 1, 1, 0),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "ConsumerGroup", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"members":    catalog.AsSet("Member", "m"),
			"partitions": catalog.AsSet("Partition", "p"),
			"records":    catalog.AsValue("Records"),
			"timeouts":   catalog.AsValue("Timeouts"),
		},
		Live: &catalog.LiveModule{Module: "ConsumerGroupLive", Temporal: []string{"AllCommitted"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Members: spec.NewDomain[Member](c.Int("members")), Partitions: spec.NewDomain[Partition](c.Int("partitions")),
			Records: c.Int("records"), Timeouts: c.Int("timeouts"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(members, partitions, records, timeouts int) map[string]int {
	return map[string]int{"members": members, "partitions": partitions, "records": records, "timeouts": timeouts}
}
