package paxos_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(acceptors, ballots, crashes int, bug string) spec.Model[paxos.State] {
	return paxos.Config{
		Acceptors: spec.NewDomain[paxos.Acceptor](acceptors), Values: spec.NewDomain[paxos.Value](2),
		Ballots: ballots, MaxCrashes: crashes, Bug: bug,
	}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(3, 2, 1, ""), "Paxos.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &paxos.Protocol) }

func TestBugs(t *testing.T) {
	slowtest.Skip(t)
	modeltest.Bugs(t, &paxos.Protocol, nil)
}

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &paxos.Protocol, "Paxos.tla", paxos.PromiseRepeated)
}

func TestEveryPropertyFails(t *testing.T) { modeltest.EveryPropertyFails(t, &paxos.Protocol, "TypeOK") }

// TestHarmless: see the package's documentation for the reasons.
func TestHarmless(t *testing.T) {
	modeltest.Harmless(t, &paxos.Protocol, map[string]int{"acceptors": 2, "ballots": 4}, paxos.PromiseRepeated)
}

func TestReducedAsUnreduced(t *testing.T) {
	entry := paxos.Protocol // without the bug that needs four ballots, which is too large unreduced
	entry.Bugs = slices.DeleteFunc(slices.Clone(entry.Bugs), func(b catalog.Bug) bool {
		return b.Name == paxos.StaleBallot
	})
	modeltest.ReducedAsUnreduced(t, &entry,
		map[string]int{"ballots": 2}, map[string]int{"ballots": 2, "crashes": 1}, map[string]int{"acceptors": 2, "values": 3})
}

func TestLaws(t *testing.T) {
	for name, m := range map[string]spec.Model[paxos.State]{
		"one ballot": config(3, 1, 0, ""), "restarts": config(2, 2, 1, ""),
		"repeated promises": config(2, 2, 1, paxos.PromiseRepeated), "shared ballot": config(2, 2, 0, paxos.SharedBallot),
	} {
		t.Run(name, func(t *testing.T) { spectest.Check(t, m) })
	}
}

// TestEveryActionHappens: no action is dead where there is room for all.
func TestEveryActionHappens(t *testing.T) {
	c := modeltest.Constants(t, &paxos.Protocol, map[string]int{"ballots": 2, "crashes": 1}, "")
	if r := modeltest.Check(t, &paxos.Protocol, c, explorer.CheckOptions{}); len(r.Ledger.NeverEnabled) > 0 {
		t.Errorf("never enabled: %v", r.Ledger.NeverEnabled)
	}
}
