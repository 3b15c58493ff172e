package delivery_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/delivery"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(promise delivery.Promise) spec.Model[delivery.State] {
	return delivery.Config{
		Messages: spec.NewDomain[delivery.Message](2), Workers: spec.NewDomain[delivery.Worker](2),
		Sends: 2, Crashes: 1, Promise: promise,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(delivery.ExactlyOnce), "Delivery.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &delivery.Protocol) }

func TestLaws(t *testing.T) {
	for promise, name := range delivery.Promises {
		t.Run(name, func(t *testing.T) { spectest.Check(t, config(delivery.Promise(promise))) })
	}
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &delivery.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &delivery.Protocol, "Delivery.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &delivery.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &delivery.Protocol, map[string]int{"sends": 1}, map[string]int{"promise": int(delivery.AtLeastOnce), "sends": 1})
}
