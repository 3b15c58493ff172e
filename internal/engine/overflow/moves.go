// Package overflow decides from the observed changes of integers whether they wrap around.
//
// The values before and after one step do not show how the result was computed. But the other steps of the same action
// do: if it took a field from 32 to 64 and from 64 to 128, then its step from 128 to 0 is probably an overflow. Only
// steps from reachable states are used, since a model's code need not be defined on any other state.
package overflow

import (
	"cmp"
	"slices"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// Kind classifies moves. A sample is kept of each kind, so that frequent ones do not displace rare ones.
type Kind uint8

// The kinds of move. In all but Derived, Out replaces In.
const (
	Rise    Kind = iota
	Fall         // towards the least value of the type
	Jump         // by at least half of the type's range, in either direction
	Derived      // In stays in the state, or is in another field; Out may have been computed from it
)

// Move is an integer that a step has produced, and an integer of the state before the step. Checkpoints store moves.
type Move struct {
	Action   int
	From, To int // fields, as indexes into codec.Integers.Fields
	Kind     Kind
	In, Out  uint64
	Depth    int    // of the first state with such a step
	Parent   uint32 // the ordinal of that state
}

func compareGroup(a, b Move) int {
	return cmp.Or(cmp.Compare(a.Action, b.Action), cmp.Compare(a.To, b.To), cmp.Compare(a.From, b.From))
}

func compareKind(a, b Move) int { return cmp.Or(compareGroup(a, b), cmp.Compare(a.Kind, b.Kind)) }

func compareValues(a, b Move) int {
	return cmp.Or(compareKind(a, b), cmp.Compare(a.In, b.In), cmp.Compare(a.Out, b.Out))
}

func compareAge(a, b Move) int {
	return cmp.Or(cmp.Compare(a.Depth, b.Depth), cmp.Compare(a.Parent, b.Parent))
}

// kept is how many moves Sample keeps for each reason.
const kept = 12

// Sample sorts moves and keeps, of each action, field and kind, the earliest ones and those with the least and the
// greatest inputs. Sampling parts of a list first does not change the result, so it is the same for any number of
// workers.
func Sample(moves []Move) (sample []Move) {
	sorting.Func(moves, func(a, b Move) int { return cmp.Or(compareValues(a, b), compareAge(a, b)) })
	moves = slices.CompactFunc(moves, func(a, b Move) bool { return compareValues(a, b) == 0 })
	for _, run := range runs(moves, compareKind) {
		byAge := slices.Clone(run)
		sorting.StableFunc(byAge, compareAge)
		for k, m := range run {
			if k < kept || k >= len(run)-kept || slices.Contains(byAge[:kept], m) {
				sample = append(sample, m)
			}
		}
	}
	return sample
}

// runs splits a sorted list into its parts that compare equal.
func runs(moves []Move, compare func(a, b Move) int) (all [][]Move) {
	for len(moves) > 0 {
		n := 1
		for n < len(moves) && compare(moves[0], moves[n]) == 0 {
			n++
		}
		all, moves = append(all, moves[:n]), moves[n:]
	}
	return all
}
