package dynamo_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/dynamo"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(clients, puts int) spec.Model[dynamo.State] {
	return dynamo.Config{
		Homes: spec.NewDomain[dynamo.Home](2), Clients: spec.NewDomain[dynamo.Client](clients), Puts: puts, WriteQuorum: 2,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(1, 1), "Dynamo.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &dynamo.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &dynamo.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &dynamo.Protocol, "DynamoPaper.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &dynamo.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &dynamo.Protocol, map[string]int{"clients": 2, "puts": 2})
}
