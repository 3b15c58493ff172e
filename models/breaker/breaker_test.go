package breaker_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/breaker"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(clients int) spec.Model[breaker.State] {
	return breaker.Config{Clients: spec.NewDomain[breaker.Client](clients), Threshold: 2, Outages: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2), "CircuitBreaker.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &breaker.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &breaker.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &breaker.Protocol, "CircuitBreaker.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &breaker.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &breaker.Protocol, map[string]int{"outages": 1})
}
