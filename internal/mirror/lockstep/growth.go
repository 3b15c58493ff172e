package lockstep

// This file looks for a violation of a module's invariant in states whose numbers and collections have grown. The
// types that induct derives end at the values that it has seen, so they imply any limit that the protocol keeps.

import (
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// FailsIfGrown reports whether an invariant is false in some such state that the module's type invariant allows.
func (m *Module) FailsIfGrown(invariant string) bool {
	claim, typeOK := m.defined(invariant), m.defined(m.TypeInvariant())
	random, reached := rand.New(rand.NewPCG(1, 2)), m.initial
	for n := 0; n < tries && claim != nil && m.initial != nil; n++ {
		state := slices.Clone(reached[random.IntN(len(reached))])
		if reached, _ = m.successors([]eval.State{state}, m.actions); reached == nil || n%walkLength == 0 {
			reached = m.initial
		}
		for range mostChanges {
			k := random.IntN(len(state))
			_ = value.Try(func() { state[k] = grown(state[k], random).Norm() }) // a set may refuse the element
			if is(false, claim, state) && (typeOK == nil || is(true, typeOK, state)) {
				return true
			}
		}
	}
	return false
}

// grown changes a number within v, or adds an element to a set or a sequence.
func grown(v value.Value, random *rand.Rand) value.Value {
	switch {
	case v.IsInt():
		return value.Int(v.Int() + []int64{-1, 1, 2, 1 << 10}[random.IntN(4)])
	case v.Kind() == value.KindSet && v.IsEmpty():
		return value.Set(value.Int(0))
	case v.Kind() == value.KindSet:
		return v.With(grown(v.Pick(random), random))
	case v.Kind() != value.KindFunc || len(v.Vals()) == 0:
		return v
	}
	k := random.IntN(len(v.Vals()))
	if v.IsSeq() && random.IntN(2) == 0 {
		return v.Append(v.Vals()[k])
	}
	return v.Replace(k, grown(v.Vals()[k], random))
}
