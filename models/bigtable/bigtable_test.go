package bigtable_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/bigtable"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(servers, tablets, masters, losses, splits int) spec.Model[bigtable.State] {
	return bigtable.Config{
		Servers: spec.NewDomain[bigtable.Server](servers), Tablets: spec.NewDomain[bigtable.Tablet](tablets),
		Masters: masters, Losses: losses, Splits: splits,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 1, 1, 1, 0), "Bigtable.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &bigtable.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(2, 2, 2, 1, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &bigtable.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &bigtable.Protocol, "Bigtable.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &bigtable.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &bigtable.Protocol,
		map[string]int{"tablets": 1}, map[string]int{"servers": 2, "losses": 1, "splits": 1})
}
