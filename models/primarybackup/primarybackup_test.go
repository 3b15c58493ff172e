package primarybackup_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/primarybackup"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(servers, views, writes int) spec.Model[primarybackup.State] {
	return primarybackup.Config{Servers: spec.NewDomain[primarybackup.Server](servers), Views: views, Writes: writes}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 2, 1), "PrimaryBackup.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &primarybackup.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 3, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &primarybackup.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &primarybackup.Protocol, "PrimaryBackup.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &primarybackup.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &primarybackup.Protocol, map[string]int{"views": 2})
}
