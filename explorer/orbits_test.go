package explorer_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type seat struct{ spec.Index }

type corner[I spec.IndexType] struct {
	X   int
	On  spec.Subset[I]
	Bad bool
}

// cornered is a model that is symmetric except in the states with X = 200 and one element, where special applies.
// place says which code calls it.
func cornered[I spec.IndexType](d spec.Domain[I], place string, special func(I) bool) spec.Model[corner[I]] {
	hit := func(s *corner[I]) bool {
		return s.X == 200 && s.On.Len() == 1 && special(slices.Collect(s.On.All())[0])
	}
	m := spec.Model[corner[I]]{
		Name: "corner", Init: spec.Only(corner[I]{}), AllowDeadlock: true,
		Domains: []spec.AnyDomain{d}, Symmetry: []spec.AnyDomain{d},
		Actions: []spec.Action[corner[I]]{
			spec.ForAll("On", d.All(), func(s *corner[I], p I) bool { s.On.Add(p); return true }),
			spec.ForAll("Set", spec.Range(1, 250), func(s *corner[I], x int) bool {
				if s.X != 0 || !s.On.Empty() {
					return false
				}
				s.X = x
				return true
			}),
			spec.Do("Break", func(s *corner[I]) bool { s.Bad = s.Bad || place == "action" && hit(s); return true }),
		},
		Properties: []spec.Property[corner[I]]{spec.Invariant("Claim", func(s *corner[I]) error {
			if s.Bad || place != "action" && hit(s) {
				return errors.New("false")
			}
			return nil
		})},
	}
	if place == "cut state" {
		m.Constraints = []spec.Constraint[corner[I]]{{Name: "few", Holds: func(s *corner[I]) bool {
			return s.X == 0 || s.On.Empty()
		}}}
	}
	return m
}

// TestNumberThatMatters: the verdict is that of a search without symmetry, whichever element is the special one.
func TestNumberThatMatters(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	d := spec.NewDomain[seat](3)
	for place, steps := range map[string]int{"invariant": 2, "action": 3, "cut state": 2} {
		for k, chosen := range slices.Collect(d.All()) {
			for _, special := range []func(seat) bool{
				func(p seat) bool { return d.Number(p) == k+1 },
				func(p seat) bool { return d.Next(p) == chosen },
			} {
				r, err := explorer.Check(t.Context(), cornered(d, place, special), explorer.CheckOptions{Certify: k == 1})
				if err != nil || r.Verdict != explorer.Violated || len(r.Violation().Trace) != steps+1 {
					t.Errorf("%s, element %d: %+v, %v; want a violation after %d steps", place, k+1, r, err, steps)
				}
			}
		}
	}
}

// TestNumberInATable: numbers that were read while the model was built count, too.
func TestNumberInATable(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	type ranked struct{ spec.Index }
	d, rank := spec.NewDomain[ranked](3), map[ranked]int{}
	for p := range d.All() {
		rank[p] = d.Number(p)
	}
	for k := 1; k <= 3; k++ {
		m := cornered(d, "action", func(p ranked) bool { return rank[p] == k })
		if r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err != nil || r.Verdict != explorer.Violated {
			t.Errorf("element %d: %+v, %v", k, r, err)
		}
	}
}

// A table counts even if it is filled on first use, and after an earlier check with the same index type.
func TestNumberInALateTable(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	type late struct{ spec.Index }
	d := spec.NewDomain[late](3)
	rank := sync.OnceValue(func() map[late]int {
		table := map[late]int{}
		for p := range d.All() {
			table[p] = d.Number(p)
		}
		return table
	})
	for k := range 4 { // no element has the number 0
		m := cornered(d, "action", func(p late) bool { return k > 0 && rank()[p] == k })
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
		if err != nil || (r.Verdict == explorer.Violated) != (k > 0) {
			t.Errorf("element %d: %+v, %v", k, r, err)
		}
	}
}

func TestNameThatMatters(t *testing.T) {
	defer explorer.SetStrictStates(explorer.SetStrictStates(0))
	for _, name := range []string{"1", "2", "3"} {
		type named struct{ spec.Index } // whose numbers no other test reads
		m := cornered(spec.NewDomain[named](3), "action", func(p named) bool { return spec.Name("", p) == name })
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
		if err != nil || r.Verdict != explorer.Violated || len(r.Violation().Trace) != 4 ||
			!strings.Contains(r.Ledger.Asymmetric, "does not hold: Break treats") {
			t.Errorf("element %s: %+v, %v; want a violation after 3 steps", name, r, err)
		}
	}
}

// TestNumberThatDoesNotMatter: symmetry stays. There are 251 values of X, and 4 sizes of a subset.
func TestNumberThatDoesNotMatter(t *testing.T) {
	d := spec.NewDomain[seat](3)
	m := cornered(d, "invariant", func(p seat) bool { return fmt.Sprint(d.Number(p), spec.Name("p", p)) == "" })
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil || r.AsSearched().Verdict != explorer.Holds || r.Distinct != 251*4 || r.Ledger.Asymmetric != "" {
		t.Errorf("%+v, %v", r, err)
	}
}

// TestNumberDropsSymmetry: an asymmetric model that is correct holds, in all 251 * 2^3 states and in the one that Break
// leads to, and in the 3 supersets after it.
func TestNumberDropsSymmetry(t *testing.T) {
	d := spec.NewDomain[seat](3)
	m := cornered(d, "action", func(p seat) bool { return d.Number(p) == 2 })
	m.Properties[0] = spec.Invariant("True", func(*corner[seat]) error { return nil })
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Holds || r.Distinct != 251*8+4 ||
		!strings.HasPrefix(r.Ledger.Asymmetric, "Break distinguishes the elements of seat (3) by Domain.Number") {
		t.Errorf("%+v, %v", r, err)
	}
}
