package shardkv_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/shardkv"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(groups, shards, clients, configs int) spec.Model[shardkv.State] {
	return shardkv.Config{
		Groups: spec.NewDomain[shardkv.Group](groups), Shards: spec.NewDomain[shardkv.Shard](shards),
		Clients: spec.NewDomain[shardkv.Client](clients), Configs: configs,
	}.Model()
}

func withGet(t *testing.T, bug string) spec.Checkable {
	t.Helper()
	given := map[string]int{"shards": 1, "clients": 2, "configs": 2, "gets": 1}
	return modeltest.Model(t, &shardkv.Protocol, modeltest.Constants(t, &shardkv.Protocol, given, bug))
}

func TestTable(t *testing.T) { modeltest.Table(t, withGet(t, ""), "ShardKV.tla") }

// TestMigrationBugsReachClients: these bugs violate an internal invariant first, and a Get can observe each of them.
func TestMigrationBugsReachClients(t *testing.T) {
	for _, bug := range []string{shardkv.ServeEarly, shardkv.ServeOn, shardkv.BareShard, shardkv.InstallTwice} {
		r, err := explorer.Check(t.Context(), withGet(t, bug), explorer.CheckOptions{Properties: []string{"Linearizable"}})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Violated {
			t.Errorf("%s: Linearizable is %s, expected a violation", bug, r.Verdict)
		}
	}
}

func TestGetLaws(t *testing.T) {
	spectest.Check(t, shardkv.Config{
		Groups: spec.NewDomain[shardkv.Group](2), Shards: spec.NewDomain[shardkv.Shard](2),
		Clients: spec.NewDomain[shardkv.Client](1), Configs: 2,
	}.GetModel())
}

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &shardkv.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2, 2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &shardkv.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &shardkv.Protocol, "ShardKV.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &shardkv.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &shardkv.Protocol, map[string]int{"configs": 2}, map[string]int{"shards": 1, "configs": 4})
}
