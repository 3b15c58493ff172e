package chain_test

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/chain"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(servers, clients, writes, failures int) spec.Model[chain.State] {
	return chain.Config{
		Servers: spec.NewDomain[chain.Server](servers), Clients: spec.NewDomain[chain.Client](clients),
		Writes: writes, Failures: failures,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(2, 1, 1, 1), "Chain.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &chain.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config(3, 2, 1, 1)) }

func TestBugs(t *testing.T) { modeltest.Bugs(t, &chain.Protocol, nil) }

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &chain.Protocol, "Chain.tla") }

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &chain.Protocol) }

func TestReducedAsUnreduced(t *testing.T) {
	modeltest.ReducedAsUnreduced(t, &chain.Protocol, map[string]int{"clients": 2, "writes": 1})
}

// The history of the object is a replicated log, unless a write is lost between two servers.
func TestReplicatedLog(t *testing.T) {
	refinement := func(o *explorer.CheckOptions) { o.Properties = []string{"ReplicatedLog"} }
	checktest.Run(t, config(3, 1, 2, 1), refinement)
	lossy := chain.Config{
		Servers: spec.NewDomain[chain.Server](3), Clients: spec.NewDomain[chain.Client](1), Writes: 2, Failures: 1, Bug: chain.NoResend,
	}
	checktest.Refute(t, lossy.Model(), "ReplicatedLog", refinement)
}
