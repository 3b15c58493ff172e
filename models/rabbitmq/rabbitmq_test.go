package rabbitmq_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/rabbitmq"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[rabbitmq.State] {
	return rabbitmq.Config{
		Messages: spec.NewDomain[rabbitmq.Message](2), Consumers: spec.NewDomain[rabbitmq.Consumer](2), Prefetch: 2, Crashes: 1,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "RabbitMQ.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &rabbitmq.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &rabbitmq.Protocol, nil) }

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &rabbitmq.Protocol, "RabbitMQ.tla")
}

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &rabbitmq.Protocol)
}

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &rabbitmq.Protocol, map[string]int{"consumers": 2, "restarts": 0})
}
