package live

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/ltl"
)

// product is the graph times the automaton. A node is a state of the graph, with a
// state of the automaton that is about to read the letter of the former.
type product struct {
	*Query
	*fairness
	auto  *ltl.Automaton
	steps uint64 // the automaton's atoms that are about steps
	// The automaton's atoms that are true, by kind of state and by class of step.
	ofKind, ofClass []uint64
}

func (q *Query) newProduct(auto *ltl.Automaton, c *ltl.Case, f *fairness) *product {
	g := q.Graph
	p := &product{
		Query: q, fairness: f, auto: auto, steps: c.Steps,
		ofKind: make([]uint64, len(g.kinds)), ofClass: make([]uint64, len(g.classes)),
	}
	for a, atom := range c.Atoms {
		truth, letter := p.ofKind, func(k int) ltl.Letter { return g.kinds[k].letter() }
		if c.Steps>>a&1 != 0 {
			truth, letter = p.ofClass, func(k int) ltl.Letter { return g.classes[k].letter() }
		}
		for k := range truth {
			if atom.Of(letter(k)) {
				truth[k] |= 1 << a
			}
		}
	}
	return p
}

// tick lets the search be stopped.
func (p *product) tick() error {
	if p.ticks++; p.ticks%(1<<16) == 0 && p.Stop != nil {
		return p.Stop()
	}
	return nil
}

// move is a transition of the automaton whose demands on the state are met.
type move struct {
	to       int
	pos, neg uint64 // its demands on the step
	marks    uint64
}

// takes reports whether the move reads a step of a class with the given atoms.
func (m *move) takes(step uint64) bool { return step&m.pos == m.pos && step&m.neg == 0 }

// moves returns the automaton's transitions between the given states, by kind of
// state and then by origin, as positions in states.
func (p *product) moves(states []int) [][]move {
	out := make([][]move, len(p.ofKind)*len(states))
	first := map[uint64]int{} // the first kind with a letter
	for k, letter := range p.ofKind {
		row := out[k*len(states):][:len(states)]
		if like, known := first[letter]; known {
			copy(row, out[like*len(states):])
			continue
		}
		first[letter] = k
		for local, q := range states {
			for _, e := range p.auto.States[q] {
				to := slices.Index(states, e.To)
				if state := (ltl.Edge{Pos: e.Pos &^ p.steps, Neg: e.Neg &^ p.steps}); to >= 0 && state.Reads(letter) {
					row[local] = append(row[local], move{to, e.Pos & p.steps, e.Neg & p.steps, e.Marks})
				}
			}
		}
	}
	return out
}

// walker enumerates the transitions of a part of the product: those states of the
// automaton that are given. Node numbers are state * width + position.
type walker struct {
	*product
	states []int
	width  uint32
	table  [][]move
}

func (p *product) newWalker(states []int) walker {
	return walker{product: p, states: states, width: uint32(len(states)), table: p.moves(states)}
}

func (w *walker) node(s uint32, local int) uint32 { return s*w.width + uint32(local) }
func (w *walker) state(v uint32) uint32           { return v / w.width }

func (w *walker) movesFrom(v uint32) []move {
	return w.table[w.Graph.kind.get(v/w.width)*w.width+v%w.width]
}

// next returns the pos-th transition of v or a later one, and the position after
// it. The first are stuttering steps. Transitions have target, class and marks.
func (w *walker) next(v uint32, moves []move, steps []byte, pos int) (t transition, after int, ok bool) {
	n := len(moves)
	for total := n * (1 + len(steps)/stepSize); pos < total; pos++ {
		m := &moves[pos%n]
		to, class := v/w.width, uint32(0)
		if pos >= n {
			to, class = stepAt(steps, pos/n-1)
		}
		if m.pos|m.neg == 0 || m.takes(w.ofClass[class]) {
			return transition{w.node(to, m.to), class, m.marks}, pos + 1, true
		}
	}
	return transition{}, pos, false
}

// transition is one of the product.
type transition struct {
	to    uint32
	class uint32
	marks uint64
}

// each visits the transitions of v until visit returns false.
func (w *walker) each(v uint32, visit func(transition) bool) {
	moves, steps := w.movesFrom(v), w.Graph.out(w.state(v))
	for t, pos, ok := w.next(v, moves, steps, 0); ok; t, pos, ok = w.next(v, moves, steps, pos) {
		if !visit(t) {
			return
		}
	}
}
