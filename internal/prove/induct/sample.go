package induct

import (
	"math/rand/v2"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// sample draws one state that satisfies all lemmas, if it can.
func (w *walker) sample() {
	rng := rand.New(rand.NewPCG(codec.Mix(w.opts.Seed, uint64(w.unit)), w.opts.Seed))
	switch tries := maxTries; {
	case !w.Space.Derived():
		if !w.draw(rng, 0, &tries) {
			w.failed++
		}
	case statespace.Draw(w.Inductive, w.prover, rng):
		w.at = len(w.Variables)
		w.checkFootprint()
		w.examine(0)
	default:
		w.failed++
	}
}

// Limits of a sample: partial states, and values of one variable that are tried.
const (
	maxTries  = 100_000
	maxValues = 256
)

// draw gives the variables from the k-th on values in random order until a state is
// complete.
func (w *walker) draw(rng *rand.Rand, k int, tries *int) bool {
	if k == len(w.Variables) {
		w.state(0)
		return true
	}
	n := w.prover.Choices(k)
	for _, v := range order(rng, n) {
		if *tries--; *tries < 0 || w.over() {
			return false
		}
		w.assign(k, v)
		w.spend()
		if failing, _ := w.prover.Decided(k); failing != 0 {
			w.abandoned++
			continue
		}
		if w.draw(rng, k+1, tries) {
			return true
		}
	}
	return false
}

// order returns the numbers below n in random order, or some if they are many.
func order(rng *rand.Rand, n int) []int {
	if n <= maxValues {
		return rng.Perm(n)
	}
	some := make([]int, maxValues)
	for k := range some {
		some[k] = rng.IntN(n)
	}
	return some
}
