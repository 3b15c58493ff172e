package overflow

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// However the moves are divided among workers, the merged sample is that of the whole list.
func TestSampleDoesNotDependOnWorkers(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 20 {
		var all, merged []Move
		for range 1 + r.IntN(6) {
			var part []Move
			for range r.IntN(400) {
				part = append(part, Move{
					Action: r.IntN(2), Kind: Kind(r.IntN(2)), In: r.Uint64N(100), Out: r.Uint64N(2),
					Depth: r.IntN(30), Parent: r.Uint32N(3),
				})
			}
			all = append(all, part...)
			merged = Sample(append(merged, Sample(part)...))
		}
		if want := Sample(all); !slices.Equal(merged, want) || len(want) > 4*3*kept {
			t.Fatalf("merged sample %v, want %v", merged, want)
		}
	}
}
