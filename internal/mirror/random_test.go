package mirror_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
)

// system is a labelled transition system whose initial state is 0.
type system struct {
	next [][2][]int // by state and action
	bad  []bool
}

var actionNames = [2]string{"A", "B"}

func randomSystem(r *rand.Rand) system {
	n := 2 + r.IntN(7)
	s := system{next: make([][2][]int, n), bad: make([]bool, n)}
	for from := range n {
		s.bad[from] = r.IntN(12) == 0
		for a := range actionNames {
			for range r.IntN(3) {
				s.next[from][a] = append(s.next[from][a], (from+1+r.IntN(min(2, n-1)))%n)
			}
		}
	}
	return s
}

// variant returns the system with a copy of one state, which some steps lead to, and sometimes with a step redirected.
func (s system) variant(r *rand.Rand) system {
	n, copied := len(s.next), r.IntN(len(s.next))
	v := system{bad: append(slices.Clone(s.bad), s.bad[copied])}
	for _, old := range append(slices.Clone(s.next), s.next[copied]) {
		var next [2][]int
		for a := range old {
			for _, to := range old[a] {
				if to == copied && r.IntN(3) == 0 {
					to = n
				} else if r.IntN(15) == 0 {
					to = r.IntN(n)
				}
				next[a] = append(next[a], to)
			}
		}
		v.next = append(v.next, next)
	}
	return v
}

func (s system) moves(from, action int) []int {
	return slices.DeleteFunc(slices.Clone(s.next[from][action]), func(to int) bool { return to == from })
}

func (s system) model() spec.Model[counter] {
	m := spec.Model[counter]{Name: "system", Init: spec.Only(counter{})}
	for a, name := range actionNames {
		targets := func(c *counter) iter.Seq[int] { return slices.Values(s.next[c.N][a]) }
		m.Actions = append(m.Actions, spec.ForEach(name, targets, func(c *counter, to int) bool {
			c.N = to
			return true
		}))
	}
	m.Properties = []spec.Property[counter]{spec.Invariant("Good", func(c *counter) error {
		if s.bad[c.N] {
			return fmt.Errorf("state %d is bad", c.N)
		}
		return nil
	})}
	return m
}

// sizes returns the number of states within each number of steps.
func (s system) sizes(depth int) (sizes []int) {
	reached := []int{0}
	for range depth + 1 {
		sizes = append(sizes, len(reached))
		for _, from := range slices.Clone(reached) {
			reached = append(reached, slices.Concat(s.next[from][0], s.next[from][1])...)
		}
		slices.Sort(reached)
		reached = slices.Compact(reached)
	}
	return sizes
}

// distance returns the least k for which the initial states are not k-bisimilar, or -1. It follows the definition.
func distance(x, y system) int {
	apart := map[[2]int]bool{}
	for k := range len(x.next) + len(y.next) {
		next := map[[2]int]bool{}
		for p := range x.next {
			for q := range y.next {
				differ := x.bad[p] != y.bad[q]
				for a := 0; k > 0 && a < len(actionNames); a++ {
					for _, p2 := range x.moves(p, a) {
						differ = differ || !slices.ContainsFunc(y.moves(q, a), func(q2 int) bool { return !apart[[2]int{p2, q2}] })
					}
					for _, q2 := range y.moves(q, a) {
						differ = differ || !slices.ContainsFunc(x.moves(p, a), func(p2 int) bool { return !apart[[2]int{p2, q2}] })
					}
				}
				next[[2]int{p, q}] = differ
			}
		}
		if apart = next; apart[[2]int{0, 0}] {
			return k
		}
	}
	return -1
}

// run returns the state to which one side's labels lead.
func (s system) run(t *testing.T, steps []mirror.Step, side mirror.Side) (state int) {
	for _, step := range steps[1:] {
		label := map[mirror.Side]string{mirror.Model: step.Model, mirror.Module: step.Module}[side]
		var to int
		if _, err := fmt.Sscanf(label[1:], "(%d)", &to); err != nil ||
			!slices.Contains(s.moves(state, slices.Index(actionNames[:], label[:1])), to) {
			t.Fatalf("the %s has no step %s in state %d", side, label, state)
		}
		state = to
	}
	return state
}

func TestRandomSystemsAgainstTheDefinition(t *testing.T) {
	const unlimited = 20
	kinds := map[mirror.Kind]int{}
	for seed := range uint64(1500) {
		r := rand.New(rand.NewPCG(seed, 0))
		x := randomSystem(r)
		y, depth := x.variant(r), []int{1, 2, 3, 4, unlimited, unlimited}[r.IntN(6)]
		if r.IntN(2) == 0 {
			x, y = y, x
		}
		got := compare(t, x.model(), y.model(), mirror.Options{ByName: actionNames[:], MaxDepth: depth})
		d, k := got.Difference, distance(x, y)
		within, sizesDiffer := k >= 0 && k <= depth, !slices.Equal(x.sizes(depth), y.sizes(depth))
		if d == nil {
			xs, ys := x.sizes(depth+1), y.sizes(depth+1)
			exhausted := xs[depth+1] == xs[depth] && ys[depth+1] == ys[depth]
			if within || sizesDiffer || exhausted && k >= 0 || exhausted != (got.Verdict == mirror.Agree) {
				t.Fatalf("seed %d: got %s at distance %d and depth %d", seed, got.Verdict, k, depth)
			}
			kinds[""]++
			continue
		}
		kinds[d.Kind]++
		p, q := x.run(t, d.Behaviour, mirror.Model), y.run(t, d.Behaviour, mirror.Module)
		steps, right := len(d.Behaviour)-1, false
		switch d.Kind {
		case mirror.KindStep:
			a := slices.Index(actionNames[:], d.Step[:1])
			right = steps+1 == k && (len(x.moves(p, a)) > 0) == (d.Side == mirror.Model) &&
				(len(y.moves(q, a)) > 0) == (d.Side == mirror.Module)
		case mirror.KindInvariant:
			right = steps == k && x.bad[p] == (d.Side == mirror.Model) && y.bad[q] == (d.Side == mirror.Module)
		case mirror.KindStates:
			p2, q2 := x.run(t, d.Second, mirror.Model), y.run(t, d.Second, mirror.Module)
			right = !within && sizesDiffer && (p != p2) == (d.Side == mirror.Model) && (q != q2) == (d.Side == mirror.Module)
		}
		if !right {
			t.Fatalf("seed %d: at distance %d and depth %d, got %+v", seed, k, depth, d)
		}
	}
	for _, kind := range []mirror.Kind{"", mirror.KindStep, mirror.KindInvariant, mirror.KindStates} {
		if kinds[kind] < 20 {
			t.Errorf("only %d pairs have a difference of kind %q", kinds[kind], kind)
		}
	}
}
