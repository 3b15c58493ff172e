package rpc_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/rpc"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(clients, calls, restarts int) spec.Model[rpc.State] {
	return rpc.Config{Clients: spec.NewDomain[rpc.Client](clients), Calls: calls, Restarts: restarts}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(1, 1, 1), "AtMostOnce.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &rpc.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 1, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &rpc.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &rpc.Protocol, "AtMostOnce.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &rpc.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &rpc.Protocol, map[string]int{"clients": 2, "calls": 1})
}
