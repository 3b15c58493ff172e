package question

// This file lists the renamings of a model's symmetric domains, and applies them to states and predicates.

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Beyond these limits a question that names nodes is answered without symmetry.
const (
	maxRenamings      = 1 << 15
	maxRenamedInitial = 1 << 17 // initial states times renamings
)

// group holds the renamings of a model's symmetric domains.
type group struct {
	layout   *codec.Layout
	domains  []codec.Domain
	all      [][]uint8 // as codec.Renamer takes them; the first is the identity
	renamers sync.Pool
}

// renamer renames private copies of states.
type renamer struct {
	renamer *codec.Renamer
	memory  *codec.Scratch
	state   unsafe.Pointer
}

// newGroup returns nil unless m has a symmetry that maps initial states to initial states.
func newGroup(m *machine.Model) *group {
	g, domains, size := &group{all: [][]uint8{nil}}, slices.Clone(m.Domains), 1
	for k, d := range m.Domains {
		if d.Size == 1 || !slices.Contains(m.Symmetry, d) {
			continue
		}
		for n := range d.Size {
			size *= n + 1
			if size > maxRenamings {
				return nil
			}
		}
		domains[k].Symmetric, domains[k].Alike = true, true
		g.domains = append(g.domains, d)
		g.all = withPermutations(g.all, d.Size)
	}
	layout, err := codec.Of(m.State, domains)
	if err != nil || size == 1 || layout.Graph() {
		return nil
	}
	g.layout = layout
	g.renamers.New = func() any { return &renamer{layout.NewRenamer(), layout.NewScratch(), layout.New()} }
	if !g.keepsInitial(m) {
		return nil
	}
	return g
}

// withPermutations appends every permutation of 1..n to each of the renamings.
func withPermutations(all [][]uint8, n int) [][]uint8 {
	first := len(all[0])
	for range n {
		var longer [][]uint8
		for _, perm := range all {
			for k := range uint8(n) {
				if !slices.Contains(perm[first:], k+1) {
					longer = append(longer, append(slices.Clip(perm), k+1))
				}
			}
		}
		all = longer
	}
	return all
}

func (g *group) keepsInitial(m *machine.Model) bool {
	initial := map[string]bool{}
	for s := range m.Init {
		initial[string(g.layout.Append(nil, s))] = true
		if len(initial)*len(g.all) > maxRenamedInitial {
			return false
		}
	}
	for s := range initial {
		if slices.ContainsFunc(g.all, func(perm []uint8) bool { return !initial[g.renamed(s, perm)] }) {
			return false
		}
	}
	return true
}

// renamed takes and returns the encoding of a state.
func (g *group) renamed(state string, perm []uint8) string {
	r := g.renamers.Get().(*renamer)
	defer g.renamers.Put(r)
	r.memory.Decode(r.state, []byte(state))
	r.renamer.Rename(r.state, perm)
	return string(g.layout.Append(nil, r.state))
}

func (g *group) decoded(state string) unsafe.Pointer {
	s := g.layout.New()
	g.layout.NewScratch().Decode(s, []byte(state))
	return s
}

// apply returns a renamed copy of a state, which may be nil. The copy is valid until the next call.
func (r *renamer) apply(state unsafe.Pointer, perm []uint8) unsafe.Pointer {
	if state == nil {
		return nil
	}
	r.memory.Copy(r.state, state)
	r.renamer.Rename(r.state, perm)
	return r.state
}

// relevant returns one renaming for each choice of the elements that get the names in x. The first is the identity.
func (g *group) relevant(x *expression) (perms [][]uint8) {
	var named [][]bool // by position in a renaming, and by the element that it may map to
	for _, d := range g.domains {
		var elements []bool
		for _, element := range x.state.Beside(d.Type).Elements() {
			elements = append(elements, x.chooses || x.singlesOut(element))
		}
		named = append(named, slices.Repeat([][]bool{elements}, d.Size)...)
	}
	seen := map[string]bool{}
	for _, perm := range g.all {
		choice := slices.Clone(perm)
		for k, to := range choice {
			if !named[k][to-1] {
				choice[k] = 0
			}
		}
		if !seen[string(choice)] {
			seen[string(choice)] = true
			perms = append(perms, perm)
		}
	}
	return perms
}

// symmetric returns the predicate that has the sought value wherever p has it after some renaming. Its results can be
// remembered by the spans of p, since those cover the same fields of all nodes.
func (g *group) symmetric(p *predicate, sought bool) *predicate {
	others := g.relevant(p.x)[1:]
	out := &predicate{x: p.x, ofSteps: p.ofSteps, spans: p.spans, flat: p.flat}
	out.frames.New = func() any { return &frame{results: map[string]bool{}} }
	out.derived = func(current, next unsafe.Pointer) bool {
		a, b := g.renamers.Get().(*renamer), g.renamers.Get().(*renamer)
		defer g.renamers.Put(a)
		defer g.renamers.Put(b)
		result := p.holds(current, next) // not on a copy, so that the search notices a read of its network
		for _, perm := range others {
			// The loop does not end early, since the expression may have no value after a later renaming.
			if p.holds(a.apply(current, perm), b.apply(next, perm)) == sought {
				result = sought
			}
		}
		return result
	}
	return out
}
