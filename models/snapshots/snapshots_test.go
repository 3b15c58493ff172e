package snapshots_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/snapshots"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config(restarts bool) spec.Model[snapshots.State] {
	return snapshots.Config{Servers: spec.NewDomain[snapshots.Server](2), MaxTerm: 2, MaxLog: 2, Restarts: restarts}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(false), "Snapshots.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &snapshots.Protocol) }

func TestLaws(t *testing.T) {
	spectest.Check(t, config(false))
	spectest.Check(t, config(true))
}

func TestBugs(t *testing.T) {
	modeltest.Bugs(t, &snapshots.Protocol, map[string][]string{snapshots.KeepConflict: { // five servers take too long
		"BecomeLeader(s1, {s1, s2, s3})", "ClientRequest(s1)", "ClientRequest(s1)",
		"AppendEntries(s1, s2, 1)", "AppendEntries(s1, s2, 2)", "BecomeLeader(s3, {s3, s4, s5})",
	}})
}

func TestTLABugs(t *testing.T) {
	modeltest.TLABugs(t, &snapshots.Protocol, "Snapshots.tla", snapshots.MatchBack)
}

// TestHarmless: matchIndex does decrease at these constants.
func TestHarmless(t *testing.T) { modeltest.Harmless(t, &snapshots.Protocol, nil, snapshots.MatchBack) }

// TestKeepConflictWithThreeServers: the bug has an effect at these constants, but violates nothing.
func TestKeepConflictWithThreeServers(t *testing.T) {
	modeltest.Harmless(t, &snapshots.Protocol, nil, snapshots.KeepConflict)
}

func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &snapshots.Protocol, "StateMachineSafety")
}

// TestStateMachineSafety: an entry that is lost is replaced by another, some steps after the property
// that is reported is violated.
func TestStateMachineSafety(t *testing.T) {
	for _, property := range []string{"StateMachineSafety", "ReplicatedLog"} {
		modeltest.SomeBugsViolate(t, &snapshots.Protocol, property, snapshots.DiscardLog, snapshots.ForgetTerm, snapshots.AppendAgain)
	}
}

func TestReducedAsUnreduced(t *testing.T) {
	entry := snapshots.Protocol // without the bug that needs five servers, which is too large unreduced
	entry.Bugs = slices.DeleteFunc(slices.Clone(entry.Bugs), func(b catalog.Bug) bool {
		return b.Name == snapshots.KeepConflict
	})
	modeltest.ReducedAsUnreduced(t, &entry, map[string]int{"log": 1}, map[string]int{"nodes": 2, "restarts": 1})
}
