package causal_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/causal"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(processes, messages int) spec.Model[causal.State] {
	return causal.Config{Processes: spec.NewDomain[causal.Process](processes), Messages: messages}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2), "CausalBroadcast.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &causal.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &causal.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &causal.Protocol, "CausalBroadcast.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &causal.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &causal.Protocol, map[string]int{"messages": 2})
}
