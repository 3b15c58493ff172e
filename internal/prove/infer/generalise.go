package infer

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/internal/base/sorting"
)

// A groundAtom is a feature applied to elements.
type groundAtom struct {
	feature, number int
	elements        []int
}

// groundAtoms lists all ground atoms.
func groundAtoms(in *instance) (all []groundAtom) {
	for k, f := range in.features {
		elements := make([]int, len(f.params))
		for number := range tuples(in.Sorts, f.params) {
			all = append(all, groundAtom{k, number, slices.Clone(elements)})
			advance(elements, f.params, in.Sorts)
		}
	}
	return all
}

// A fact is a ground literal that is true in the state to exclude, with its column over the reachable states.
type fact struct {
	column
	*groundAtom
	cost   int
	banned bool // it is in the cube, or all cubes with it have been tried
}

// A word is a non-empty part of a set of states.
type word struct {
	at   int
	bits uint64
}

// A generaliser finds small sets of facts about one state that no reachable state has, for any elements.
type generaliser struct {
	ctx         context.Context
	tables      []*table // reachable states: of the size of the facts, and then of the others
	facts       []fact   // the cheapest first
	maxLiterals int
	work        int // what is left; about one unit for each word that is read

	chosen  []*fact
	buffers [][]word
	scratch []word
	found   []*cube
}

const (
	maxCandidates  = 40
	incidentalCost = 3 // is added for a fact that does not seem to matter
)

// generaliser returns a generaliser for the first state of own. Facts that the other states lack cost more.
func (s *search) generaliser(own *table, tables []*table) *generaliser {
	g := &generaliser{ctx: s.ctx, tables: tables, maxLiterals: s.MaxLiterals, buffers: make([][]word, s.MaxLiterals+1)}
	for k := range s.atoms {
		a := &s.atoms[k]
		f := fact{column: column{bits: tables[0].atom(a.feature, a.number)}, groundAtom: a}
		values := own.atom(a.feature, a.number)
		if values[0]&1 == 0 {
			f.flip = ^f.flip
		} else if s.features[a.feature].conclusion {
			continue
		}
		f.cost = s.features[a.feature].costAs(f.flip != 0)
		for w, bits := range values {
			if ^(bits^f.flip)&own.mask(w) != 0 {
				f.cost += incidentalCost
				break
			}
		}
		g.facts = append(g.facts, f)
	}
	sorting.StableFunc(g.facts, func(a, b fact) int { return a.cost - b.cost })
	return g
}

// cubes returns valid cubes that match the state and cost at most budget. It gives up after the given work.
func (g *generaliser) cubes(budget, work int) []*cube {
	var all []word
	for w := range g.tables[0].used() {
		all = append(all, word{w, g.tables[0].mask(w)})
	}
	g.found, g.work = nil, work
	g.extend(all, budget)
	return g.found
}

// extend adds facts to the chosen ones, which the given reachable states all have. Any valid cube must have a fact
// that one given state lacks, so it is enough to branch on those.
func (g *generaliser) extend(states []word, budget int) {
	var branches []*fact
	if len(states) > 0 {
		branches = g.lacking(states, budget)
	} else {
		branches = g.lift(budget)
	}
	depth := len(g.chosen)
	for _, f := range branches {
		if g.work < 0 || len(g.found) >= maxCandidates || depth < 3 && g.ctx.Err() != nil {
			break
		}
		f.banned = true
		last := budget-f.cost < literalCost || depth+1 == g.maxLiterals
		if last && f.meets(states) {
			continue
		}
		g.work -= len(states)
		g.buffers[depth] = f.filter(g.buffers[depth][:0], states)
		g.chosen = append(g.chosen, f)
		g.extend(g.buffers[depth], budget-f.cost)
		g.chosen = g.chosen[:depth]
	}
	for _, f := range branches {
		f.banned = false
	}
}

func (c column) meets(states []word) bool {
	for _, w := range states {
		if (c.bits[w.at]^c.flip)&w.bits != 0 {
			return true
		}
	}
	return false
}

func (c column) filter(to, states []word) []word {
	for _, w := range states {
		if w.bits &= c.bits[w.at] ^ c.flip; w.bits != 0 {
			to = append(to, w)
		}
	}
	return to
}

// lacking picks one of the states that has as many cheap facts as possible, and returns the facts that it lacks.
func (g *generaliser) lacking(states []word, budget int) (branches []*fact) {
	// A spread of the states is enough to find a near one.
	near := g.scratch[:0]
	for k := 0; k < len(states); k += 1 + len(states)/(256>>min(6, 2*len(g.chosen))) {
		near = append(near, states[k])
	}
	g.scratch = near
	for k := range g.facts {
		f := &g.facts[k]
		if f.cost > budget {
			break
		}
		g.work -= len(near)
		switch {
		case f.banned:
		case f.meets(near):
			near = f.filter(near[:0], near)
		default:
			branches = append(branches, f)
		}
	}
	return branches
}

// lift replaces the elements of the chosen facts by variables, and records the cube if it is valid. If a reachable
// state matches it with other elements, lift returns the facts that could rule out that match.
func (g *generaliser) lift(budget int) []*fact {
	in := g.tables[0].instance
	c := &cube{}
	var elements []int
	for _, f := range g.chosen {
		l := literal{feature: f.feature, not: f.flip != 0}
		for k, sort := range in.features[f.feature].params {
			v := 0
			for v < len(elements) && (c.vars[v] != sort || elements[v] != f.elements[k]) {
				v++
			}
			if v == maxVars {
				return nil
			}
			if v == len(elements) {
				elements = append(elements, f.elements[k])
				for a := range c.newVar(sort) {
					if c.vars[a] == sort && in.Sorts[sort].Ordered {
						c.compare[v][a] = outcome(elements[a], elements[v])
					} else if c.vars[a] == sort {
						c.compare[v][a] = unequal
					}
				}
			}
			l.args = append(l.args, v)
		}
		c.literals = append(c.literals, l)
	}
	instances := tuples(in.Sorts, c.vars)
	if instances > maxInstances {
		return nil
	}
	for _, t := range g.tables {
		g.work -= 200 + instances*t.used()/8
		if state, values := t.witness(c); state >= 0 {
			return g.separating(t, state, renaming(in.Sorts, c.vars, elements, values), budget)
		}
	}
	g.found = append(g.found, c)
	return nil
}

// renaming maps the given elements to the given values. In a sort without order it maps the other elements to unused
// values; in an ordered sort it leaves them at -1, unless nothing has moved.
func renaming(sorts []Sort, vars, elements, values []int) [][]int {
	images := make([][]int, len(sorts))
	for sort := range images {
		image, moved := slices.Repeat([]int{-1}, sorts[sort].Size), false
		for v := range vars {
			if vars[v] == sort {
				image[elements[v]], moved = values[v], moved || values[v] != elements[v]
			}
		}
		unused := 0
		for e := range image {
			if image[e] < 0 && (!moved || !sorts[sort].Ordered) {
				for slices.Contains(image, unused) {
					unused++
				}
				image[e] = unused
			}
		}
		images[sort] = image
	}
	return images
}

// separating returns the facts whose image under a renaming is unknown, or false in a state of a table.
func (g *generaliser) separating(t *table, state int, images [][]int, budget int) (branches []*fact) {
	if len(g.chosen) == g.maxLiterals {
		return nil
	}
	for k := range g.facts {
		f := &g.facts[k]
		if f.cost > budget {
			break
		}
		g.work -= 4
		number, known := 0, true
		for at, sort := range t.features[f.feature].params {
			image := images[sort][f.elements[at]]
			number, known = number*t.Sorts[sort].Size+image, known && image >= 0 && image < t.Sorts[sort].Size
		}
		if !f.banned && (!known || !(column{t.atom(f.feature, number), f.flip}).has(state)) {
			branches = append(branches, f)
		}
	}
	return branches
}
