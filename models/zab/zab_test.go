package zab_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/zab"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(epochs int) spec.Model[zab.State] {
	return zab.Config{Servers: spec.NewDomain[zab.Server](3), Epochs: epochs, Length: 1}.Model()
}

func withDeliveries() spec.Model[zab.DeliveryState] {
	return zab.Config{Servers: spec.NewDomain[zab.Server](3), Epochs: 2, Length: 1}.DeliveryModel()
}

func TestTable(t *testing.T) { modeltest.Table(t, withDeliveries(), "Zab.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &zab.Protocol) }

func TestLaws(t *testing.T) {
	spectest.Check(t, config(2))
	spectest.Check(t, withDeliveries())
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &zab.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &zab.Protocol, "Zab.tla") }

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &zab.Protocol, "GlobalPrimaryOrder")
}

// TestGlobalPrimaryOrder: recovering each index separately breaks both orders, some steps after PrimaryIntegrity.
func TestGlobalPrimaryOrder(t *testing.T) {
	for _, property := range []string{"GlobalPrimaryOrder", "LocalPrimaryOrder"} {
		modeltest.SomeBugsViolate(t, &zab.Protocol, property, zab.MergeHistories)
	}
}

func TestBugNeedsDeliveries(t *testing.T) {
	c := modeltest.Constants(t, &zab.Protocol, map[string]int{"deliveries": 0}, zab.SkipCommit)
	if _, err := zab.Protocol.New(c); err == nil {
		t.Error("a bug in Deliver was accepted by the model without deliveries")
	}
}

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &zab.Protocol, map[string]int{"epochs": 2},
		map[string]int{"epochs": 2, "deliveries": 1})
}
