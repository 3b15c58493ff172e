package kafkatransactions_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/kafkatransactions"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[kafkatransactions.State] {
	return kafkatransactions.Config{Partitions: spec.NewDomain[kafkatransactions.Partition](2), Transactions: 2, Records: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "KafkaTransactions.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &kafkatransactions.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &kafkatransactions.Protocol, nil) }

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &kafkatransactions.Protocol, "KafkaTransactions.tla")
}

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &kafkatransactions.Protocol)
}

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &kafkatransactions.Protocol, map[string]int{"records": 1})
}
