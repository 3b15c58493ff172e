package main

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/spec"
)

// collecting returns a benchmark in which three nodes collect numbers, as they would votes. Each keeps them in a C. To
// give lists and sets the same states and steps, add accepts only a number that is greater than all in the C.
func collecting[C any](empty func() C, add func(*C, int) bool) func(*testing.B) {
	return func(b *testing.B) {
		numbers := 6
		if testing.Short() {
			numbers = 2
		}
		type state struct{ Nodes [3]C }
		pairs := spec.Product(spec.Range(0, 2), spec.Range(0, numbers-1))
		model := spec.Model[state]{
			Name: "collecting", Init: spec.Only(state{[3]C{empty(), empty(), empty()}}), AllowDeadlock: true,
			Actions: []spec.Action[state]{
				spec.ForAll2("Add", pairs, func(s *state, i, n int) bool { return add(&s.Nodes[i], n) }),
			},
		}
		for b.Loop() {
			if r, err := check(b.Context(), model); err != nil || r.Distinct != 1<<(3*numbers) {
				b.Fatalf("got %+v, %v; want %d states", r, err, 1<<(3*numbers))
			}
		}
	}
}

func zero[C any]() (c C) { return c }

// BenchmarkCollections searches the same 262,144 states with each kind of collection.
func BenchmarkCollections(b *testing.B) {
	b.Run("array", collecting(zero, func(c *[6]bool, n int) bool {
		if slices.Contains(c[n:], true) {
			return false
		}
		c[n] = true
		return true
	}))
	b.Run("Bits", collecting(zero, func(c *spec.Bits, n int) bool {
		if *c>>n != 0 {
			return false
		}
		c.Add(n)
		return true
	}))
	b.Run("Vec", collecting(zero, func(c *spec.Vec[int, [6]int], n int) bool {
		if c.Len() > 0 && c.Get(c.Len()) >= n {
			return false
		}
		c.Append(n)
		return true
	}))
	b.Run("Seq", collecting(zero, func(c *spec.Seq[int], n int) bool {
		if c.Len() > 0 && *c.At(c.Len()) >= n {
			return false
		}
		c.Append(n)
		return true
	}))
	b.Run("Set", collecting(zero, func(c *spec.Set[int], n int) bool {
		for known := range c.All() {
			if known >= n {
				return false
			}
		}
		return c.Add(n)
	}))
	b.Run("slice", collecting(zero, func(c *[]int, n int) bool {
		if len(*c) > 0 && (*c)[len(*c)-1] >= n {
			return false
		}
		*c = append(*c, n)
		return true
	}))
	b.Run("map", collecting(func() map[int]bool { return map[int]bool{} }, func(c *map[int]bool, n int) bool {
		for greater := n; greater < 6; greater++ {
			if (*c)[greater] {
				return false
			}
		}
		(*c)[n] = true
		return true
	}))
}
