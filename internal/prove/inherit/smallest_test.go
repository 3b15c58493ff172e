package inherit

import (
	"testing"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
)

// Forgets makes the lemma Backed false with any number of members, of which the least is three.
func TestFalseLemmaIsShownAtTheLowestBounds(t *testing.T) {
	for isBound, want := range map[bool]int{true: 3, false: 5} {
		a := assess(t, motion.Edit{Passes: motion.Forgets}, true, Evidence{})
		a.entry.Params[0].Bound = isBound
		a.Broken = a.breakAt(t.Context(), *a.Broken, variant.Defaults(a.entry).With("nodes", 5))
		if got := a.WithSmallestBreak(t.Context()).Broken; got.Constants.Int("nodes") != want || got.newStep != "Pass" {
			t.Errorf("bound = %t: got %q; want %d members and the step Pass", isBound, got.Sentence(), want)
		}
	}
}

func TestTestedAtNamesEachSizeOnce(t *testing.T) {
	sizes := assess(t, motion.Edit{Passes: motion.Acclaims}, true, Evidence{}).TestedAt()
	if len(sizes) != 1 || sizes[0].Int("nodes") != 3 {
		t.Errorf("got %v; want the one instance of the proof", sizes)
	}
}
