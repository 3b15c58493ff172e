package consumergroup_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/consumergroup"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[consumergroup.State] {
	return consumergroup.Config{
		Members: spec.NewDomain[consumergroup.Member](2), Partitions: spec.NewDomain[consumergroup.Partition](2), Records: 1, Timeouts: 1,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "ConsumerGroup.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &consumergroup.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &consumergroup.Protocol, nil) }

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &consumergroup.Protocol, "ConsumerGroup.tla")
}

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &consumergroup.Protocol)
}

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &consumergroup.Protocol, map[string]int{"timeouts": 0})
}
