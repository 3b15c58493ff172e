package sorting

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// Equal elements must end in the same order too, since results depend on it.
func TestSameOrderAsSlices(t *testing.T) {
	byTens := func(a, b int) int { return a/10 - b/10 }
	for n := range 200 {
		s := rand.New(rand.NewPCG(1, uint64(n))).Perm(n)
		got, want, gotStable, wantStable := slices.Clone(s), slices.Clone(s), slices.Clone(s), slices.Clone(s)
		Func(got, byTens)
		slices.SortFunc(want, byTens)
		StableFunc(gotStable, byTens)
		slices.SortStableFunc(wantStable, byTens)
		if !slices.Equal(got, want) || !slices.Equal(gotStable, wantStable) {
			t.Fatalf("%v: got %v and %v, want %v and %v", s, got, gotStable, want, wantStable)
		}
	}
}
