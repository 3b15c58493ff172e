package gostate

import (
	"math/big"
	"math/rand/v2"
	"reflect"
	"slices"

	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// unpruned is the size of the largest space in which the checker generates every state.
const unpruned = 100_000

func (g *Model) small() bool {
	size := statespace.Size(g.space)
	return size != nil && size.Cmp(big.NewInt(unpruned)) <= 0
}

// lateCost is added to the cost of a predicate that cannot prune a large declared space.
const lateCost = 3

// discourageLate raises the cost of predicates whose instances all read one of the last variables of a declared space.
// Lemmas about them are decided too late to prune, and authors put the variables there that matter least.
func (g *Model) discourageLate() {
	var all []int
	for k := range g.atoms {
		all = append(all, k)
	}
	for pred, instances := range g.learnReads(all, 100) {
		varies := func(reads variables) bool { return reads.Sign() != 0 }
		early := func(reads variables) bool { return varies(reads) && 10*reads.BitLen() <= 9*len(g.choices) }
		if g.atoms[pred].named == nil && slices.ContainsFunc(instances, varies) && !slices.ContainsFunc(instances, early) {
			g.Problem.Predicates[pred].Cost += lateCost
		}
	}
}

// learnReads finds out which variables of the space the instances of predicates depend on. It notes after which
// assignments each one changes, in random states and in those where one variable does not have its first value. The
// checker tests the answer as it tests a declaration by Lemma.Reads.
func (g *Model) learnReads(predicates []int, randomStates int) map[int][]variables {
	type watch struct {
		ground
		reads variables
		was   bool
	}
	var watched []watch
	reads := map[int][]variables{}
	for _, pred := range slices.Compact(slices.Sorted(slices.Values(predicates))) {
		for _, args := range tuples(g.atoms[pred].params) {
			w := watch{ground: ground{holds: g.atoms[pred].holds, args: args}, reads: new(big.Int)}
			reads[pred], watched = append(reads[pred], w.reads), append(watched, w)
		}
	}
	if len(watched) == 0 {
		return reads
	}
	const valuesEach = 256
	run := func(choose func(variable, n int) int) {
		at := reflect.New(g.model.State).UnsafePointer()
		var before, after []byte
		note := func(variable int) {
			if before, after = after, g.in.Encode(before[:0], at); variable >= 0 && slices.Equal(before, after) {
				return
			}
			for k := range watched {
				w := &watched[k]
				is := w.eval(at)
				if is != w.was && variable >= 0 {
					w.reads.SetBit(w.reads, variable, 1)
				}
				w.was = is
			}
		}
		note(-1)
		g.generate(at, choose, note)
	}
	for only := range g.choices {
		for value, count := 0, 1; value < min(count, valuesEach); value++ {
			run(func(variable, n int) int {
				if variable != only {
					return 0
				}
				count = n
				return value % n
			})
		}
	}
	r := rand.New(rand.NewPCG(2, 2))
	for range randomStates {
		share := 2 * r.Float64() * r.Float64()
		run(func(_, n int) int {
			if r.Float64() < share {
				return r.IntN(n)
			}
			return 0
		})
	}
	return reads
}
