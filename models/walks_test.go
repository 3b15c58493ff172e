package models_test

import (
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/tla"
)

// walkBeside walks a model with a bug, or none, beside its correct module.
func walkBeside(t *testing.T, e *catalog.Entry, size map[string]int, bug string, steps int) *lockstep.Result {
	t.Helper()
	c, err := e.Constants(size, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c.WithBug(bug))
	if err != nil {
		t.Fatal(err)
	}
	module, err := lockstep.Load(tla.Load, e, c)
	if err != nil {
		t.Fatal(err)
	}
	r, err := lockstep.Run(t.Context(), model.Untyped(), module, lockstep.Options{Steps: steps})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A copy of a model can be proved only if the model declares its walks, and converts its whole state.
func TestWalksBesideModules(t *testing.T) {
	slowtest.Skip(t)
	bugs := map[string]string{
		"PaxosProof": "lowest-vote", "RaftSafetyProof": "commit-old-term", "PBFTProof": "no-certificates",
		"TwoPhaseRecoveryProof": "no-fencing", "ORSetProof": "no-tags", "VotingProof": "forget-votes",
		"MultiPaxosProof": "noop-over-vote",
	}
	for _, e := range models.All() {
		for _, d := range allsizes.Declared(&e) {
			t.Run(d.Module, func(t *testing.T) {
				sizes := e.Module().Proofs[d.Module].Walks
				if sizes == nil {
					t.Fatal("the proof declares no walks")
				}
				for _, size := range sizes {
					if r := walkBeside(t, &e, size, "", 100); r.Mismatch != nil || r.Steps == 0 {
						t.Errorf("%v, after %d steps: %v", size, r.Steps, r.Mismatch)
					}
				}
				if bug := bugs[d.Module]; bug != "" && walkBeside(t, &e, sizes[0], bug, 3_000).Mismatch == nil {
					t.Errorf("the walks miss the bug %s", bug)
				}
			})
		}
	}
}
