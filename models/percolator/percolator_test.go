package percolator_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/percolator"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(txns, keys int) spec.Model[percolator.State] {
	return percolator.Config{Txns: spec.NewDomain[percolator.Txn](txns), Keys: spec.NewDomain[percolator.Key](keys)}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(1, 1), "Percolator.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &percolator.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &percolator.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &percolator.Protocol, "Percolator.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &percolator.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &percolator.Protocol, map[string]int{"keys": 1})
}
