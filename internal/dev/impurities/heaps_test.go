package impurities

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// Random programs over a heap are searched by mcheck and by a reference that never copies a state: it runs each
// sequence of steps from the start, so that Go itself says what is shared.

type cellKey struct{ A, B int8 }

var cellKeys = []cellKey{{-1, 0}, {0, 1}}

type cell struct {
	n    uint8
	next *cell
	kids map[cellKey]*cell
}

type heap struct {
	Steps  int
	Number *uint8 // into a cell
	Vars   [2]*cell
	Table  map[cellKey]*cell
	Inline cell
	List   []cell
	Box    any
}

const heapSteps = 3

func newHeap() heap {
	shared := &cell{kids: map[cellKey]*cell{}}
	return heap{
		Vars: [2]*cell{shared, {next: shared}}, Table: map[cellKey]*cell{cellKeys[0]: shared}, List: make([]cell, 2),
	}
}

// instruction is an operation and its operands.
type instruction struct{ op, a, b, k int }

func (h *heap) cell(k int) *cell {
	boxed, _ := h.Box.(*cell)
	all := []*cell{h.Vars[0], h.Vars[1], h.Table[cellKeys[0]], &h.Inline, &h.List[0], &h.List[1], boxed}
	c := all[k%len(all)]
	if k >= len(all) && c != nil && c.next != nil {
		return c.next
	}
	return c
}

func (i instruction) run(h *heap) bool {
	a, b, key := h.cell(i.a), h.cell(i.b), cellKeys[i.k]
	if a == nil || h.Steps == heapSteps {
		return false
	}
	h.Steps++
	switch i.op {
	case 0:
		h.Vars[i.k] = a
	case 1:
		a.next = b
	case 2:
		a.next = &cell{n: a.n}
	case 3:
		a.n++
	case 4:
		a.kids = h.Table
	case 5:
		h.Table = a.kids
	case 6:
		if a.kids == nil {
			a.kids = map[cellKey]*cell{}
		} else {
			a.kids[key] = b
		}
	case 7:
		delete(h.Table, key)
	case 8:
		h.Number = &a.n
	case 9:
		if h.Number != nil {
			*h.Number++
		}
	case 10:
		h.Box = a
	case 11:
		h.List = []cell{h.List[1], *a}
	default:
		if a == b {
			a.n += 2
		}
	}
	return true
}

// describe returns a text that two heaps share exactly if they have the same shape and contents.
func (h *heap) describe() string {
	var b strings.Builder
	cells, tables := []*cell{&h.Inline, &h.List[0], &h.List[1]}, []string{}
	name := func(c *cell) int {
		if c != nil && !slices.Contains(cells, c) {
			cells = append(cells, c)
		}
		return slices.Index(cells, c)
	}
	table := func(m map[cellKey]*cell) {
		if address := fmt.Sprintf("%p", m); !slices.Contains(tables, address) {
			tables = append(tables, address)
		}
		fmt.Fprint(&b, " map", m == nil, slices.Index(tables, fmt.Sprintf("%p", m)))
		for _, key := range cellKeys {
			c, has := m[key]
			fmt.Fprint(&b, " ", has, name(c))
		}
	}
	boxed, _ := h.Box.(*cell)
	fmt.Fprint(&b, h.Steps, name(h.Vars[0]), name(h.Vars[1]), name(boxed))
	table(h.Table)
	for k := 0; k < len(cells); k++ {
		fmt.Fprint(&b, " cell", cells[k].n, name(cells[k].next), h.Number == &cells[k].n)
		table(cells[k].kids)
	}
	if h.Number != nil {
		fmt.Fprint(&b, " number", *h.Number)
	}
	return b.String()
}

// naiveSearch returns the number of steps to each reachable heap, and the number of generated states.
func naiveSearch(program []instruction) (depths map[string]int, generated uint64) {
	depths = map[string]int{}
	for queue := [][]instruction{nil}; len(queue) > 0; queue = queue[1:] {
		h, path := newHeap(), queue[0]
		if slices.ContainsFunc(path, func(i instruction) bool { return !i.run(&h) }) {
			continue
		}
		generated++
		if _, seen := depths[h.describe()]; !seen {
			depths[h.describe()] = len(path)
			for _, i := range program {
				queue = append(queue, append(slices.Clone(path), i))
			}
		}
	}
	return depths, generated
}

func seeds() uint64 {
	if testing.Short() {
		return 6
	}
	return 40
}

func TestRandomHeapsAgreeWithNaiveSearch(t *testing.T) {
	for seed := range seeds() {
		rng := rand.New(rand.NewPCG(seed, 41))
		program := make([]instruction, 5)
		for k := range program {
			program[k] = instruction{rng.IntN(13), rng.IntN(14), rng.IntN(14), rng.IntN(2)}
		}
		depths, generated := naiveSearch(program)
		m := spec.Model[heap]{
			Name: "heap", Init: spec.Only(newHeap()), AllowDeadlock: true,
			Actions: []spec.Action[heap]{
				spec.ForAll("Run", spec.Only(program...), func(h *heap, i instruction) bool { return i.run(h) }),
			},
			Properties: []spec.Property[heap]{spec.Invariant("Known", func(h *heap) error {
				if _, known := depths[h.describe()]; !known {
					return errors.New("the reference search does not reach " + h.describe())
				}
				return nil
			})},
		}
		options := explorer.Options{Workers: 1 + int(seed%2), Exact: seed%3 == 1}
		if seed%12 == 2 {
			options.Dir, options.Memory = t.TempDir(), 1<<32
		}
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: options})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if r.Verdict != explorer.Holds || r.Distinct != uint64(len(depths)) || r.Generated != generated {
			t.Errorf("seed %d: %s with %d distinct and %d generated states; expected %d and %d",
				seed, r.Verdict, r.Distinct, r.Generated, len(depths), generated)
		}
	}
}
