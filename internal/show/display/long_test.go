package display

import (
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// The table of a longest common subsequence would take 80 GB.
func TestChangeInALongSequence(t *testing.T) {
	before := make([]machine.Value, 100_000)
	for k := range before {
		before[k] = machine.Value{Kind: machine.AtomValue, Atom: k}
	}
	after := append(before[:50_000:50_000], before[50_001:]...)
	if gone, come := moved(before, after); len(gone) != 1 || gone[0].Atom != 50_000 || len(come) != 0 {
		t.Errorf("%d elements have gone and %d have come, want only element 50000 gone", len(gone), len(come))
	}
}
