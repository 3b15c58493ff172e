package saga_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/saga"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestTable(t *testing.T) {
	modeltest.Table(t, saga.Config{Steps: 2, Pivot: 2}.Model(), "Saga.tla")
}

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &saga.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, saga.Config{Steps: 4, Pivot: 3}.Model()) }

// TestOneOutcome: with and without a pivot a saga decides once, as atomic commitment does.
func TestOneOutcome(t *testing.T) {
	for _, pivot := range []int{1, 2, 3, 4} {
		modeltest.Implements(t, saga.Config{Steps: 3, Pivot: pivot}.Model(), "OneOutcome", 3)
	}
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &saga.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &saga.Protocol, "Saga.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &saga.Protocol) }
