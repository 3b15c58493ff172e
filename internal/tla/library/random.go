package library

import (
	"math/rand/v2"

	"github.com/mcheck/mcheck/internal/tla/value"
)

// maxSample limits the size of a random subset.
const maxSample = 1 << 20

func sampleSize(operator string, k val) int {
	if n := k.Int(); n < 0 || n > maxSample {
		value.Fail("%s expects a number from 0 to %d, found %v", operator, maxSample, k)
	}
	return int(k.Int())
}

func randomElement(env *Env, args []val, _ []Op) val {
	if args[0].IsEmpty() {
		value.Fail("RandomElement of the empty set")
	}
	return args[0].Pick(env.Random)
}

func randomSubset(env *Env, args []val, _ []Op) val {
	k, set := sampleSize("RandomSubset", args[0]), args[1]
	if size, small := set.CardUpTo(4 * int64(k)); small {
		all := set.Elems()
		chosen := make([]val, min(k, int(size)))
		for i, at := range env.Random.Perm(len(all))[:len(chosen)] {
			chosen[i] = all[at]
		}
		return value.Set(chosen...)
	}
	var chosen []val
	for seen := map[uint64]bool{}; len(chosen) < k; {
		if x := set.Pick(env.Random).Norm(); !seen[x.Hash()] {
			seen[x.Hash()], chosen = true, append(chosen, x)
		}
	}
	return value.Set(chosen...)
}

// randomSetOfSubsets draws k subsets whose average size is n. Some of them may be equal.
func randomSetOfSubsets(env *Env, args []val, _ []Op) val {
	k, n, all := sampleSize("RandomSetOfSubsets", args[0]), args[1].Int(), args[2].Elems()
	if n < 0 || n > int64(len(all)) || len(all) < 30 && k > 1<<len(all) {
		value.Fail("RandomSetOfSubsets cannot draw %d subsets of size %d from %d elements", k, n, len(all))
	}
	subsets := make([]val, k)
	for i := range subsets {
		subsets[i] = someOf(env.Random, all, n)
	}
	return value.Set(subsets...)
}

func someOf(r *rand.Rand, all []val, average int64) val {
	var chosen []val
	for _, x := range all {
		if r.Int64N(int64(len(all))) < average {
			chosen = append(chosen, x)
		}
	}
	return value.Set(chosen...)
}
