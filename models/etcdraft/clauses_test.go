package etcdraft

import (
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
)

// A leader forgets its vote when it steps down, so the two leaders of a term never coexist.
func TestOneLeaderPerTerm(t *testing.T) {
	slip := spec.ForAll("StepDown", spec.NewDomain[Server](3).All(), func(s *State, i Server) bool {
		n := s.Server.At(i)
		if n.Role != Leader {
			return false
		}
		n.VotedFor = Server{}
		n.become(Follower)
		return true
	})
	size := map[string]int{"nodes": 3, "members": 3, "terms": 1, "log": 0}
	modeltest.Refutes(t, &Protocol, size, "VoteStays", slip)
	modeltest.Refutes(t, &Protocol, size, "OneLeaderPerTerm", slip)

	// Reading the messages in every election would multiply the states.
	c := modeltest.Constants(t, &Protocol, size, "")
	plain := modeltest.Check(t, &Protocol, c, explorer.CheckOptions{})
	edited := modeltest.Check(t, &Protocol, catalog.AsEdited(c), explorer.CheckOptions{})
	if edited.Distinct != plain.Distinct {
		t.Errorf("an edited copy has %d states; want the original's %d", edited.Distinct, plain.Distinct)
	}
}

// A leader deletes its uncommitted entries.
func TestLeaderAppendOnly(t *testing.T) {
	slip := spec.ForAll("Trim", spec.NewDomain[Server](1).All(), func(s *State, i Server) bool {
		n := s.Server.At(i)
		if n.Role != Leader {
			return false
		}
		n.Log.Truncate(int(n.CommitIndex))
		return true
	})
	size := map[string]int{"nodes": 1, "members": 1, "terms": 1, "log": 1}
	modeltest.Refutes(t, &Protocol, size, "LeaderAppendOnly", slip)
}

// A leader resets its commit index when it steps down.
func TestCommitGrows(t *testing.T) {
	slip := spec.ForAll("StepDown", spec.NewDomain[Server](1).All(), func(s *State, i Server) bool {
		n := s.Server.At(i)
		if n.Role != Leader {
			return false
		}
		n.CommitIndex = 0
		n.become(Follower)
		return true
	})
	size := map[string]int{"nodes": 1, "members": 1, "terms": 1, "log": 1}
	modeltest.Refutes(t, &Protocol, size, "CommitGrows", slip)
}
