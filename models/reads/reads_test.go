package reads_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/reads"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(nodes int, lease uint8) spec.Model[reads.State] {
	return reads.Config{Servers: spec.NewDomain[reads.Server](nodes), MaxTerm: 2, Writes: 2, Lease: lease}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(3, 0), "Reads.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &reads.Protocol) }

func TestLaws(t *testing.T) {
	spectest.Check(t, config(3, 0))
	spectest.Check(t, config(2, 2))
}

func TestBugs(t *testing.T) { modeltest.Bugs(t, &reads.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &reads.Protocol, "Reads.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &reads.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &reads.Protocol, map[string]int{"nodes": 3}, map[string]int{"nodes": 2, "lease": 1})
}
