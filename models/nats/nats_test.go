package nats_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/nats"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[nats.State] {
	return nats.Config{Servers: spec.NewDomain[nats.Server](3), Messages: spec.NewDomain[nats.Message](1), Terms: 2, Crashes: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "JetStream.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &nats.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &nats.Protocol, nil) }

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &nats.Protocol, "JetStream.tla")
}

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &nats.Protocol)
}

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &nats.Protocol, map[string]int{"crashes": 1})
}
