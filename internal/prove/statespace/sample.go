package statespace

import (
	"math/rand/v2"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// attempts is how often Draw starts again.
const attempts = 24

// Draw makes a random state that satisfies the lemmas of n the parent and the current state of p, which is a prover of
// n. It reports whether it found one. The state may be outside the bounds: see Prover.Inside.
//
// Few uniformly random states satisfy an invariant. So Draw takes a reachable state, if the space has seeds, and gives
// a random share of its variables random values. It lowers that share after each failure.
func Draw(n *machine.Inductive, p machine.Prover, rng *rand.Rand) bool {
	seeds, variables := n.Space.Seeds, float64(len(n.Variables))
	share := 1.0
	if len(seeds) > 0 && rng.IntN(4) > 0 {
		share = max(rng.Float64()*rng.Float64(), 1/variables)
	}
	for range attempts {
		var seed []int
		if len(seeds) > 0 {
			seed = seeds[rng.IntN(len(seeds))]
		}
		d := drawing{p, rng, seed, share, len(n.Variables), 4 * len(n.Variables)}
		if d.from(0) {
			p.Complete()
			return true
		}
		share = max(share*0.7, 1/variables)
	}
	return false
}

type drawing struct {
	prover    machine.Prover
	rng       *rand.Rand
	seed      []int
	share     float64
	variables int
	budget    int // assignments
}

// from assigns the variables from the k-th on. It retries a value only if a lemma rejects that value at once.
func (d *drawing) from(k int) bool {
	for ; k < d.variables; k++ {
		n := d.prover.Choices(k)
		for try := 0; ; try++ {
			if d.budget--; n == 0 || d.budget < 0 || try > min(n, 8) {
				return false
			}
			v := d.rng.IntN(n)
			if d.seed != nil && (try == 1 || try == 0 && d.rng.Float64() >= d.share) {
				v = d.seed[k]
			}
			d.prover.Assign(k, v)
			if failing, _ := d.prover.Decided(k); failing == 0 {
				break
			}
		}
	}
	return true
}
