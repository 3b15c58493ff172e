package infer

import (
	"math/bits"
	"slices"
)

// An instance is a problem with its features, and a cache of the values of its predicates.
type instance struct {
	*Problem
	features []feature
	caches   []map[uint64][]int32 // for each predicate: from a digest to the true atoms
}

const maxCached = 1 << 15

func newInstance(p *Problem, features []feature) *instance {
	return &instance{p, features, make([]map[uint64][]int32, len(p.Predicates))}
}

// trueAtoms appends the numbers of the tuples of which a predicate holds.
func (in *instance) trueAtoms(to []int32, pred *Predicate, s State, args []int) []int32 {
	for atom := range tuples(in.Sorts, pred.Params) {
		if pred.Holds(s, args) {
			to = append(to, int32(atom))
		}
		advance(args, pred.Params, in.Sorts)
	}
	return to
}

// A table has a column of bits for each ground atom, with one bit for each of its states. Columns are computed when
// they are first used.
type table struct {
	*instance
	states  []State
	words   int        // the capacity of a column
	columns [][]uint64 // for each feature, its columns one after the other
	done    []int      // for each feature, the number of states that its columns cover
	scratch []word     // for matches
}

func (in *instance) table(states []State) *table {
	t := &table{instance: in, columns: make([][]uint64, len(in.features)), done: make([]int, len(in.features))}
	t.add(states...)
	return t
}

func (t *table) used() int { return (len(t.states) + 63) / 64 }

// add appends states. Columns that were obtained before are no longer valid.
func (t *table) add(states ...State) {
	t.states = append(t.states, states...)
	if t.used() <= t.words {
		return
	}
	old := t.words
	t.words = t.used() + t.used()/8
	for f, columns := range t.columns {
		if columns != nil {
			t.columns[f] = make([]uint64, len(columns)/old*t.words)
			for atom := range len(columns) / old {
				copy(t.columns[f][atom*t.words:], columns[atom*old:][:old])
			}
		}
	}
}

// mask returns the bits of a word that stand for states.
func (t *table) mask(word int) uint64 {
	if rest := len(t.states) - 64*word; rest < 64 {
		return 1<<rest - 1
	}
	return ^uint64(0)
}

// A column is the truth of a ground literal in each state: its bits, xor flip.
type column struct {
	bits []uint64
	flip uint64
}

func (c column) has(state int) bool { return (c.bits[state/64]^c.flip)>>(state%64)&1 != 0 }

// column returns the column of a literal whose variables have the values env.
func (t *table) column(l literal, env []int) column {
	atom := 0
	for k, sort := range t.features[l.feature].params {
		atom = atom*t.Sorts[sort].Size + env[l.args[k]]
	}
	c := column{bits: t.atom(l.feature, atom)}
	if l.not {
		c.flip = ^c.flip
	}
	return c
}

func (t *table) atom(f, atom int) []uint64 {
	if t.done[f] < len(t.states) {
		if t.columns[f] == nil {
			t.columns[f] = make([]uint64, tuples(t.Sorts, t.features[f].params)*t.words)
		}
		if t.features[f].kind == Atom {
			t.observe(f)
		} else {
			t.derive(f)
		}
		t.done[f] = len(t.states)
	}
	return t.columns[f][atom*t.words:][:t.used()]
}

func (t *table) observe(f int) {
	pred, columns := &t.Predicates[f], t.columns[f]
	args := make([]int, len(pred.Params))
	var atoms []int32
	var last uint64
	for k := t.done[f]; k < len(t.states); k++ {
		s, first := t.states[k], k == t.done[f]
		switch {
		case pred.Static && !first:
		case pred.Static || pred.Digest == nil:
			atoms = t.trueAtoms(atoms[:0], pred, s, args)
		default:
			digest := pred.Digest(s)
			if digest == last && !first {
				break
			}
			known := false
			if atoms, known = t.caches[f][digest]; !known {
				if t.caches[f] == nil || len(t.caches[f]) >= maxCached {
					t.caches[f] = map[uint64][]int32{}
				}
				atoms = t.trueAtoms(nil, pred, s, args)
				t.caches[f][digest] = atoms
			}
			last = digest
		}
		for _, atom := range atoms {
			columns[int(atom)*t.words+k/64] |= 1 << (k % 64)
		}
	}
}

func (t *table) derive(f int) {
	def := &t.features[f]
	size, bound := t.Sorts[def.sort].Size, len(def.params)
	env := make([]int, bound+1)
	body := make([]column, 0, size*len(def.body))
	// Forall is computed as "for no value are all literals false".
	need, flip := threshold(def.kind, size), uint64(0)
	if def.kind == Forall {
		need, flip = 1, ^flip
	}
	atLeast := make([]uint64, need+1)
	for atom := range tuples(t.Sorts, def.params) {
		body = body[:0]
		for env[bound] = 0; env[bound] < size; env[bound]++ {
			for _, l := range def.body {
				body = append(body, t.column(l, env))
			}
		}
		for w := t.done[f] / 64; w < t.used(); w++ {
			clear(atLeast)
			atLeast[0] = ^uint64(0)
			for k := 0; k < len(body); k += len(def.body) {
				all := ^uint64(0)
				for _, c := range body[k : k+len(def.body)] {
					all &= c.bits[w] ^ c.flip ^ flip
				}
				for n := need; n > 0; n-- {
					atLeast[n] |= atLeast[n-1] & all
				}
			}
			t.columns[f][atom*t.words+w] = atLeast[need] ^ flip
		}
		advance(env[:bound], def.params, t.Sorts)
	}
}

// A set is a set of the states of a table.
type set []uint64

func (s set) has(k int) bool { return s[k/64]>>(k%64)&1 != 0 }

func (s set) count() (n int) {
	for _, w := range s {
		n += bits.OnesCount64(w)
	}
	return n
}

// matches calls yield for each word of states that match an instance of the cube, until it returns false.
func (t *table) matches(c *cube, yield func(word int, states uint64, env []int) bool) {
	if len(t.states) == 0 {
		return
	}
	// Each literal is applied as soon as its variables have values, which rules out most values of the others.
	ready := make([][]literal, len(c.vars)+1)
	for _, l := range c.literals {
		bound := 0
		for _, v := range l.args {
			bound = max(bound, v+1)
		}
		ready[bound] = append(ready[bound], l)
	}
	if need := (len(ready) + 1) * t.used(); len(t.scratch) < need {
		t.scratch = make([]word, need)
	}
	buffer := func(k int) []word { return t.scratch[k*t.used():][:0] }
	env := make([]int, len(c.vars))
	var from func(bound int, states []word) bool
	from = func(bound int, states []word) bool {
		for _, l := range ready[bound] {
			if states = t.column(l, env).filter(buffer(bound+1), states); len(states) == 0 {
				return true
			}
		}
		if bound == len(env) {
			return !slices.ContainsFunc(states, func(w word) bool { return !yield(w.at, w.bits, env) })
		}
		for env[bound] = 0; env[bound] < t.Sorts[c.vars[bound]].Size; env[bound]++ {
			if c.covers(env[:bound+1]) && !from(bound+1, states) {
				return false
			}
		}
		return true
	}
	all := buffer(0)
	for w := range t.used() {
		all = append(all, word{w, t.mask(w)})
	}
	from(0, all)
}

// excluded returns the states that match one of the cubes, and so violate its lemma.
func (t *table) excluded(cubes ...*cube) set {
	found := make(set, t.used())
	for _, c := range cubes {
		t.matches(c, func(word int, states uint64, _ []int) bool {
			found[word] |= states
			return true
		})
	}
	return found
}

// witness returns a state that matches the cube and the values of the variables, or -1.
func (t *table) witness(c *cube) (state int, values []int) {
	state = -1
	t.matches(c, func(word int, states uint64, env []int) bool {
		state, values = 64*word+bits.TrailingZeros64(states), env
		return false
	})
	return state, values
}
