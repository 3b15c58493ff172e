package variant_test

import (
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

func TestOccasionsAreStatesInWhichTheOriginalTakesTheStep(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Half})
	at := variant.Defaults(e).With("nodes", 4)
	x := variant.Compare(t.Context(), e, at, variant.Careful).Example()
	found := variant.CircumstancesOf(t.Context(), e, at, *x)
	if votes, _ := found.State.At("for"); votes.String() != "2" || found.Previous != "Aye" || found.Occasions == nil {
		t.Fatalf("got %+v; want the state after two votes of four, and occasions", found)
	}
	for _, o := range found.Occasions {
		if votes, _ := o.State.At("for"); votes.String() != "3" && votes.String() != "4" {
			t.Errorf("the original cannot pass the motion in %v", o.State)
		}
	}
}

// Two votes of four are one short of a majority.
func TestDetourIsAShortestRunToTheStep(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Half})
	at := variant.Defaults(e).With("nodes", 4)
	x := variant.Compare(t.Context(), e, at, variant.Careful).Example()
	if got := variant.CircumstancesOf(t.Context(), e, at, *x).Detour; len(got) != 1 || got[0] != "Aye" {
		t.Errorf("got %q; want one more vote", got)
	}
}
