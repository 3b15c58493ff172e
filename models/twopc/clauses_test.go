package twopc

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/spec"
)

// The TM records a commit, but sends abort.
func TestCoordinatorAgrees(t *testing.T) {
	slip := spec.Do("TMAbort", recordCommitSendAbort)
	size := map[string]int{"rms": 2}
	modeltest.Refutes(t, &Protocol, size, "CoordinatorAgrees", slip)
}

// The same, where recovery may overrule the TM under the unedited rules.
func TestCoordinatorAgreesWithFailures(t *testing.T) {
	slip := spec.Do("TMAbort", func(s *RecoveryState) bool { return recordCommitSendAbort(&s.State) })
	size := map[string]int{"rms": 2, "recovery": 1, "coordinator-crashes": 1}
	modeltest.Refutes(t, &Protocol, size, "CoordinatorAgrees", slip)
}

// The TM records an abort, but sends commit.
func TestCoordinatorAgreesOnCommit(t *testing.T) {
	c := Config{RMs: spec.NewDomain[RM](1)}
	slip := spec.Do("TMCommit", func(s *State) bool {
		if !c.tmCommit(s) {
			return false
		}
		s.TMState = TMAborted
		return true
	})
	size := map[string]int{"rms": 1}
	modeltest.Refutes(t, &Protocol, size, "CoordinatorAgrees", slip)
}

func recordCommitSendAbort(s *State) bool {
	if s.TMState != TMInit {
		return false
	}
	s.TMState, s.Msgs.Abort = TMCommitted, true
	return true
}

// An RM may promise an earlier coordinator again. That is harmless until two have taken over, so a copy must be
// searched there too.
func TestCopiesAreSearchedWithTwoSuccessors(t *testing.T) {
	sizes := variant.Sizes(&Protocol)
	k := slices.IndexFunc(sizes, func(k catalog.Constants) bool { return k.Int("coordinator-crashes") == 2 })
	if k < 0 {
		t.Fatalf("no size has two successors: %v", sizes)
	}
	c := withFailures(sizes[k])
	promises := spec.Product(c.RMs.All(), slices.Values(c.coordinators(1)))
	slip := spec.ForAll2("RMPromise", promises, func(s *RecoveryState, r RM, to Coordinator) bool {
		if !s.exists(to) {
			return false
		}
		s.Promised.Set(r, 0)
		return c.rmPromise(s, r, to)
	})
	modeltest.Refutes(t, &Protocol, sizes[k].Values, "TCConsistent", slip)
}
