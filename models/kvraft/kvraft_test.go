package kvraft_test

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/kvraft"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(clients, servers, requests, slots int) spec.Model[kvraft.State] {
	return kvraft.Config{
		Clients: spec.NewDomain[kvraft.Client](clients), Servers: spec.NewDomain[kvraft.Server](servers),
		Requests: requests, Slots: slots,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(1, 2, 1, 1), "KVRaft.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &kvraft.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2, 1, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &kvraft.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &kvraft.Protocol, "KVRaft.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &kvraft.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &kvraft.Protocol, map[string]int{"requests": 1, "slots": 2})
}

// TestLinearizable: the service implements a map, of whose states TLC knows 94, and does all that
// the map can do. With each of the bugs it does not.
func TestLinearizable(t *testing.T) {
	modeltest.Implements(t, config(2, 2, 2, 4), "LinearizableMap", 94)
	given := map[string]int{"clients": 1, "servers": 2, "requests": 2, "slots": 4}
	for _, bug := range kvraft.Protocol.Bugs {
		given["clients"] = max(1, bug.Exposed["clients"])
		model := modeltest.Model(t, &kvraft.Protocol, modeltest.Constants(t, &kvraft.Protocol, given, bug.Name))
		checktest.Refute(t, model, "LinearizableMap")
	}
}

// TestImplementsReplicatedLog: a client's second request comes to the log only after its first, so
// that of the logs of up to two of its two requests, 1 + 2 + 4, there are 1 + 1 + 2.
func TestImplementsReplicatedLog(t *testing.T) {
	modeltest.ImplementsPart(t, config(1, 1, 2, 2), "ReplicatedLog", explorer.Part{Seen: 4, Of: 7}, explorer.Part{Seen: 3, Of: 6})
}
