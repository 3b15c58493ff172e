package stateset

import (
	"math"
	"math/rand/v2"
	"testing"
)

// The estimate of what is left out is right for states that are all different.
func TestOmissions(t *testing.T) {
	for _, words := range []int{64, 1024, 4096} {
		rng := rand.New(rand.NewPCG(1, uint64(words)))
		part := bitPart{words: make([]uint64, words)}
		turnedAway, n := 0, 24*words // as many bits as there are: occupied by two thirds in the end
		for range n {
			if !part.add(rng.Uint64()) {
				turnedAway++
			}
		}
		if off := math.Abs(part.omitted - float64(turnedAway)); turnedAway < n/50 || off > 3*math.Sqrt(float64(turnedAway)) {
			t.Errorf("%d words: %d of %d states were left out, estimated %.1f", words, turnedAway, n, part.omitted)
		}
		set := 0
		for _, word := range part.words {
			for ; word != 0; word &= word - 1 {
				set++
			}
		}
		if part.set != uint64(set) {
			t.Errorf("%d bits are set, %d counted", set, part.set)
		}
	}
}
