package spanner_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/spanner"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(txns, groups int) spec.Model[spanner.State] {
	return spanner.Config{
		Txns: spec.NewDomain[spanner.Txn](txns), Groups: spec.NewDomain[spanner.Group](groups), Uncertainty: 1, Time: 3,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(1, 1), "Spanner.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &spanner.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &spanner.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &spanner.Protocol, "Spanner.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &spanner.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &spanner.Protocol, map[string]int{"groups": 1})
}
