package gfs_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/gfs"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(replicas, clients, leases, appends int) spec.Model[gfs.State] {
	return gfs.Config{
		Replicas: spec.NewDomain[gfs.Replica](replicas), Clients: spec.NewDomain[gfs.Client](clients),
		Leases: leases, Appends: appends,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 1, 1, 1), "GFS.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &gfs.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 2, 2, 2)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &gfs.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &gfs.Protocol, "GFS.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &gfs.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &gfs.Protocol, map[string]int{"appends": 2})
}
