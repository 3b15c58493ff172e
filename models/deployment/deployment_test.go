package deployment_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/deployment"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(replicas int) spec.Model[deployment.State] {
	return deployment.Config{Replicas: replicas, Surge: 1, Updates: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2), "RollingUpdate.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &deployment.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &deployment.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &deployment.Protocol, "RollingUpdate.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &deployment.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &deployment.Protocol, map[string]int{"updates": 1})
}
