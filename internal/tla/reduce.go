package tla

import (
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// reductions are the SYMMETRY and the VIEW of a configuration.
type reductions struct {
	group []*value.Perm // the first is nil, for the identity
	view  *eval.Expr
	hash  func(state []uint64) uint64 // of the view, if that only lists variables; otherwise nil
	at    source.Pos                  // to which failures of operations on values are attributed
}

// The values of Module.Dropped.
const (
	untestable = "SYMMETRY and VIEW are not used: they may not suit the formulas of the flags, and cannot be tested " +
		"in a module that makes random choices or depends on the order of the search"
	unsimulated = "SYMMETRY is not used, because it would only slow a simulation down"
)

// trustsReductions reports whether the module has reductions that no search can test.
func (m *Module) trustsReductions() bool {
	return m.model.Interpreted.Unrepeatable && m.Config.Symmetry.Text+m.Config.View.Text != ""
}

// onlyResizes reports whether flags add no formula, and set constants only to integers.
func onlyResizes(q tlafiles.Questions) bool {
	for _, assignment := range q.Constants {
		_, value, _ := strings.Cut(assignment, "=")
		if _, err := strconv.Atoi(strings.TrimSpace(value)); err != nil {
			return false
		}
	}
	q.Constants, q.NoDeadlock = nil, false
	return !q.Any()
}

func (b *builder) reductions(next ir.Expr, actions []*eval.Action) (*reductions, error) {
	r := new(reductions)
	if n := b.Config.Symmetry; n.Text != "" {
		e, err := b.expression("SYMMETRY", n, ir.ConstantLevel)
		if err != nil {
			return nil, err
		}
		set, err := b.value(e, nil, nil)
		if err != nil {
			return nil, err
		}
		group, err := value.Group(set)
		if err != nil {
			return nil, source.Errorf(n.At, "SYMMETRY %s: %v", n.Text, err)
		}
		if r.group, r.at = append([]*value.Perm{nil}, group...), n.At; len(group) > 0 {
			b.in.Symmetry = fmt.Sprintf("%s (%d permutations)", n.Text, len(r.group))
			b.in.Renamings, b.in.Reversal = len(r.group), 1+value.Reversal(group)
			b.watchSymmetry(next, actions, group)
		}
	}
	if n := b.Config.View; n.Text != "" {
		e, err := b.expression("VIEW", n, ir.StateLevel)
		if err != nil {
			return nil, err
		}
		if r.view, err = b.Program.Compile(e); err != nil {
			return nil, err
		}
		r.hash = hashOfVariables(e, 0)
		b.in.View, r.at = "VIEW "+n.Text, n.At
	} else if b.levelled {
		b.in.View = `VIEW without TLCGet("level")`
	}
	return r, nil
}

// hashOfVariables returns what computes the hash of a variable, or of nested tuples of variables, from the hashes of a
// state. It returns nil for any other expression.
func hashOfVariables(e ir.Expr, depth int) func(state []uint64) uint64 {
	const deepest = 12 // a configuration can make definitions circular
	switch e := e.(type) {
	case *ir.VarRef:
		return func(state []uint64) uint64 { return state[e.Var.Index] }
	case *ir.Apply:
		if len(e.Args) == 0 && !e.Def.Library && depth < deepest {
			return hashOfVariables(e.Def.Body, depth+1)
		}
	case *ir.Builtin:
		if e.Op != ir.Tuple {
			return nil
		}
		parts := make([]func([]uint64) uint64, len(e.Args))
		for k, arg := range e.Args {
			if parts[k] = hashOfVariables(arg, depth); parts[k] == nil {
				return nil
			}
		}
		return func(state []uint64) uint64 {
			return value.TupleHash(len(parts), func(k int) uint64 { return parts[k](state) })
		}
	}
	return nil
}

// Key is the least permutation of the state, or the view of that.
//
// Without a view any order of states gives the same classes, so the order is that of the hashes, and no permuted value
// is built. With a view the classes depend on the order, which is then TLC's.
func (s *session) Key(key, hashes []uint64, by machine.Reductions) {
	r, f := s.reductions, s.frame()
	if by.View && r.view == nil { // the view hides only the level
		by.View, hashes = false, append(slices.Clone(hashes[:len(hashes)-1]), s.ev.level(0))
	}
	state := s.ev.decode(f.next, f.cur, hashes)
	if by.Symmetry && !by.View && !by.Exact {
		s.images.least(r.group, state, key, false)
		return
	}
	fail(try(r.at, func() {
		if by.Symmetry {
			least := s.images.least(r.group, state, key, by.View)
			if by.View && r.hash != nil && !by.Exact {
				key[0] = r.hash(key)
				clear(key[1:])
				return
			}
			state = s.images.permute(r.group, state, least)
		}
		if by.View {
			view, err := f.Value(r.view, state, nil)
			if e, ok := err.(*eval.Error); ok {
				e.Assertion = false // the view is no part of a behaviour, so no trace shows the failure
			}
			fail(err)
			state = append(s.images.state[:0], view.Norm())
			s.images.state = state
			clear(key)
		}
		for k, v := range state {
			if key[k] = v.Hash(); by.Exact {
				s.ev.table.Put(v)
			}
		}
	}))
}

// Rename implements machine.Renamer.
func (s *session) Rename(image, hashes []uint64, renaming int) {
	r, f := s.reductions, s.frame()
	fail(try(r.at, func() {
		for k, v := range s.images.permute(r.group, s.ev.decode(f.next, f.cur, hashes), renaming) {
			image[k] = s.ev.table.Put(v).Hash()
		}
	}))
}

// imagesSize is how many permuted values a session remembers, at most.
const imagesSize = 1 << 19

// images remembers the permutations of recent values. Each value has a row with a place for each permutation, which is
// filled on demand.
type images struct {
	owners     []uint64      // the hash of the value that has each row
	hashes     []uint64      // 0 if not known
	values     []value.Value // nil until one is needed
	candidates []int
	ties       []tie // nil until the order is TLC's
	hasher     value.PermHasher
	state      eval.State
}

// tie remembers which of some permutations make a value least in TLC's order.
type tie struct {
	of      uint64 // the hash of the value and the permutations
	least   uint64 // the hash of the result
	winners []int
}

// tie returns the entry for a value and some permutations, and whether it is filled in.
func (m *images) tie(v value.Value, candidates []int, width int) (_ *tie, known bool) {
	if m.ties == nil {
		m.ties = make([]tie, 1<<bits.Len(uint(imagesSize/2/max(width, 8))))
	}
	of := v.Hash()
	for _, p := range candidates {
		of = codec.Mix(of, uint64(p))
	}
	t := &m.ties[of&uint64(len(m.ties)-1)]
	if t.of != of {
		t.of, t.winners = of, t.winners[:0]
	}
	return t, len(t.winners) > 0
}

// row returns where the row of a value starts.
func (m *images) row(v value.Value, width int) int {
	if m.owners == nil {
		rows := 1 << bits.Len(uint(imagesSize/2/width))
		m.owners, m.hashes = make([]uint64, rows), make([]uint64, rows*width)
	}
	row := int(codec.Mix(v.Hash(), 0) & uint64(len(m.owners)-1))
	at := row * width
	if m.owners[row] != v.Hash() {
		clear(m.hashes[at : at+width])
		if m.values != nil {
			clear(m.values[at : at+width])
		}
		m.owners[row], m.hashes[at] = v.Hash(), v.Hash()
	}
	return at
}

// image returns v under the p-th permutation.
func (m *images) image(group []*value.Perm, v value.Value, p int) value.Value {
	if p == 0 || !v.HasModel() {
		return v
	}
	at := m.row(v, len(group)) + p
	if m.values == nil {
		m.values = make([]value.Value, len(m.hashes))
	}
	if m.values[at].IsZero() {
		m.values[at] = group[p].Apply(v)
	}
	return m.values[at]
}

// least returns a permutation that makes the state least, variable by variable, and puts the hashes of the result into
// key. The order is TLC's if ordered is set, and otherwise that of the hashes.
func (m *images) least(group []*value.Perm, state eval.State, key []uint64, ordered bool) int {
	candidates := m.candidates[:0]
	for p := range group {
		candidates = append(candidates, p)
	}
	m.candidates = candidates
	for k, v := range state {
		if key[k] = v.Hash(); !v.HasModel() {
			continue
		}
		var t *tie
		if ordered && len(candidates) > 1 {
			var known bool
			if t, known = m.tie(v, candidates, len(group)); known {
				key[k], candidates = t.least, append(candidates[:0], t.winners...)
				continue
			}
		}
		at, tied := m.row(v, len(group)), 0
		row := m.hashes[at : at+len(group)]
		for _, p := range candidates {
			if row[p] == 0 && p > 0 {
				row[p] = m.hasher.Hash(group[p], v)
			}
			switch h := row[p]; {
			case tied > 0 && h == key[k]:
			case tied == 0, !ordered && h < key[k],
				ordered && m.hasher.Compare(group[p], group[candidates[0]], v) < 0:
				key[k], tied = h, 0
			default:
				continue
			}
			candidates[tied] = p
			tied++
		}
		candidates = candidates[:tied]
		if t != nil {
			t.least, t.winners = key[k], append(t.winners, candidates...)
		}
	}
	return candidates[0]
}

// permute returns the state under the p-th permutation. The result is valid until the next call.
func (m *images) permute(group []*value.Perm, state eval.State, p int) eval.State {
	m.state = m.state[:0]
	for _, v := range state {
		m.state = append(m.state, m.image(group, v, p))
	}
	return m.state
}
