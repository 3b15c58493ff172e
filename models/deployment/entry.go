package deployment

import (
	"embed"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

const doc = "a rolling update by a controller whose cache is behind (Kubernetes, Deployments)"

//go:embed *.go *.tla *.cfg
var sources embed.FS

// Protocol offers the model on the command line.
var Protocol = catalog.Entry{
	Name:   "deployment",
	Symbol: "github.com/mcheck/mcheck/models/deployment.Protocol",
	Topic:  "operations",
	Doc:    doc,
	Nodes:  catalog.NodeCount{Param: "replicas"},
	Params: []catalog.Param{
		{Name: "replicas", Doc: "pods that are wanted", Min: 1, Max: MaxReplicas, Default: 3},
		{Name: "surge", Doc: "how many more there may be for a while", Min: 0, Max: MaxSurge, Default: 1},
		{Name: "unavailable", Doc: "how many fewer may be ready", Min: 0, Max: MaxReplicas, Default: 0},
		{Name: "updates", Doc: "how often the user chooses another version", Min: 0, Max: MaxUpdates, Default: 2},
	},
	Bugs: []catalog.Bug{
		{
			Name: NoExpectations, Doc: "the controller goes on before it sees its last step in its cache, and takes it again",
			Rule: "a controller waits until it sees its own last step", Violates: "RoomForAll",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: CountUnready, Doc: "a pod that was created counts as if it were ready, and an old one is deleted for it",
			Rule: "an old pod is deleted if there are enough others that are ready", Violates: "EnoughReady",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: TwoControllers, Doc: "two controllers are at work, each of which waits only for its own steps",
			Rule: "one controller at a time is the leader", Violates: "RoomForAll",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: DeleteNew, Doc: "when there are more pods than are needed the controller deletes any of them, and a new one again and again",
			Rule: "pods of other versions are deleted", Violates: "RollsOut",
			Exposed: constants(1, 1, 0, 1),
		},
		{
			Name: MissedEvent, Doc: "the controller acts on events, was not running when the version changed, and waits for the next event",
			Rule: "the controller compares what there is with what is wanted", Violates: "RollsOut",
			Exposed: constants(1, 1, 0, 1),
		},
	},
	TLA: &catalog.TLAModule{
		Module: "RollingUpdate", Files: sources, Bug: "Bug",
		Constants: map[string]catalog.TLAConstant{
			"replicas":    catalog.AsValue("Replicas"),
			"surge":       catalog.AsValue("Surge"),
			"unavailable": catalog.AsValue("Unavailable"),
			"updates":     catalog.AsValue("Updates"),
		},
		Live: &catalog.LiveModule{Module: "RollingUpdateLive", Temporal: []string{"RollsOut"}},
	},
	Sources: sources,
	New: func(c catalog.Constants) (spec.Checkable, error) {
		return Config{
			Replicas: c.Int("replicas"), Surge: c.Int("surge"), Unavailable: c.Int("unavailable"), Updates: c.Int("updates"), Bug: c.Bug,
		}.Model(), nil
	},
}

func constants(replicas, surge, unavailable, updates int) map[string]int {
	return map[string]int{"replicas": replicas, "surge": surge, "unavailable": unavailable, "updates": updates}
}
