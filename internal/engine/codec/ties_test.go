package codec_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/spec"
)

type ballot struct {
	Round uint8
	For   [2]spec.Subset[value]
}

// sparse has closed functions, a function whose values mention nodes, and a set of nodes.
type sparse struct {
	Count  spec.Fn[node, uint8, [5]uint8]
	Voted  spec.Fn[node, ballot, [5]ballot]
	Next   spec.Fn[node, node, [5]node]
	Heard  spec.Subset[node]
	Chosen value
}

// Most fields are zero, so that elements tie: as twins, in cycles of Next, or only at first.
func TestShortcutsKeepRepresentatives(t *testing.T) {
	five := slices.Collect(spec.NewDomain[node](5).All())
	codec.CheckShortcuts(t, domains(5, true), func(r *rand.Rand) (s sparse) {
		some := func() node { return five[r.IntN(5)] }
		for range r.IntN(3) {
			s.Count.Set(some(), 1)
		}
		for range r.IntN(3) {
			s.Voted.At(some()).For[r.IntN(2)].Add(values[r.IntN(2)])
		}
		for range r.IntN(2) {
			s.Heard.Add(some())
			s.Chosen = values[r.IntN(2)]
		}
		if r.IntN(2) == 0 {
			for k, next := range r.Perm(5) {
				s.Next.Set(five[k], five[next])
			}
		}
		return s
	})
}
