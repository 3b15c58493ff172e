package kafka

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "how Kafka replicates a partition, and what a follower deletes (KIP-101, KIP-279, KIP-320)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "kafka",
	Symbol: "github.com/mcheck/mcheck/models/kafka.Protocol",
	Doc:    doc,
	Topic:  "messaging",
	Nodes:  catalog.NodeCount{Param: "brokers"},
	Params: []catalog.Param{
		{Name: "brokers", Doc: "brokers, each with a replica", Min: 1, Max: MaxBrokers, Default: 3},
		{Name: "epochs", Doc: "leader epochs", Min: 1, Max: MaxEpochs, Default: 3},
		{Name: "records", Doc: "records in the longest log", Min: 0, Max: MaxRecords, Default: 1},
	},
	Bugs: []catalog.Bug{
		{
			Name: HighWatermark, Doc: "before KIP-101: a follower deletes what is above its high watermark, which may be committed",
			Rule: "KIP-101: a follower deletes what its leader does not have", Violates: "NoLostRecord",
			Exposed: constants(3, 2, 1),
		},
		{
			Name: OneLookup, Doc: "before KIP-279: a follower asks once where its last epoch ends, and goes by its high watermark if the leader does not know",
			Rule: "KIP-279: a follower asks again, for an earlier epoch", Violates: "NoLostRecord",
			Exposed: constants(3, 3, 2),
		},
		{
			Name: NoFencing, Doc: "before KIP-320: a leader answers followers of a newer epoch, of which it has not heard",
			Rule: "KIP-320: a leader answers followers of its own epoch", Violates: "NoLostRecord",
			Exposed: constants(3, 3, 1),
		},
		{
			Name: ExpandEarly, Doc: "a follower is in sync when it has reached the high watermark of a new leader, which is behind",
			Rule: "a follower that has all that may be committed is in sync", Violates: "NoLostRecord",
			Exposed: constants(3, 2, 1),
		},
		{
			Name: UncleanElection, Doc: "a replica that is not in sync becomes the leader",
			Rule: "the next leader is an in-sync replica", Violates: "NoLostRecord",
			Exposed: constants(2, 2, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "InSync", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"brokers": catalog.AsSet("Broker", "b"),
			"epochs":  catalog.AsValue("Epochs"),
			"records": catalog.AsValue("Records"),
		},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Brokers: spec.NewDomain[Broker](c.Int("brokers")), Epochs: c.Int("epochs"), Records: c.Int("records"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(brokers, epochs, records int) map[string]int {
	return map[string]int{"brokers": brokers, "epochs": epochs, "records": records}
}
