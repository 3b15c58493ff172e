package kafka_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/kafka"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(brokers, epochs, records int) spec.Model[kafka.State] {
	return kafka.Config{Brokers: spec.NewDomain[kafka.Broker](brokers), Epochs: epochs, Records: records}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2, 1), "InSync.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &kafka.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 2, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &kafka.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &kafka.Protocol, "InSync.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &kafka.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &kafka.Protocol, map[string]int{"epochs": 2})
}
