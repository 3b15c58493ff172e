package merkle_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/merkle"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(replicas, writes int) spec.Model[merkle.State] {
	return merkle.Config{Replicas: spec.NewDomain[merkle.Replica](replicas), Writes: writes}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 1), "Merkle.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &merkle.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &merkle.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &merkle.Protocol, "Merkle.tla", merkle.OneWay) }

// TestHarmless: the replicas agree in the end even if only one of two takes newer versions.
func TestHarmless(t *testing.T) {
	modeltest.Harmless(t, &merkle.Protocol, nil, merkle.OneWay)
	c := modeltest.Constants(t, &merkle.Protocol, map[string]int{"writes": 1}, "")
	c.Bug = merkle.OneWay
	modeltest.Live(t, &merkle.Protocol, c, "Converged")
}

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &merkle.Protocol) }

func TestReducedAsUnreduced(t *testing.T) { modeltest.ReducedAsUnreduced(t, &merkle.Protocol, nil) }
