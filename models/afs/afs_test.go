package afs_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/afs"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(clients int, lease uint8) spec.Model[afs.State] {
	return afs.Config{Clients: spec.NewDomain[afs.Client](clients), Writes: 2, Lease: lease, Failures: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 0), "AFS.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &afs.Protocol) }

func TestLaws(t *testing.T) {
	spectest.Check(t, config(2, 0))
	spectest.Check(t, config(3, 2))
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &afs.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &afs.Protocol, "AFS.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &afs.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &afs.Protocol, map[string]int{"lease": 0}, map[string]int{"clients": 3, "lease": 1})
}
