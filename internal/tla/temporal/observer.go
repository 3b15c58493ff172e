package temporal

import (
	"cmp"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// plan tells how to evaluate an atom quickly.
type plan struct {
	ordered bool // the caller evaluates it: see Spec.Ordered
	*atom
	expr *eval.Expr
	// Of <<A>>_v.
	vars      []int          // that v reads
	unchanged *eval.Expr     // UNCHANGED v, or nil if v changes whenever one of vars does
	next      bool           // A is the next-state relation, so it is true of every step
	disjuncts []*eval.Action // of A, if its successors may be enumerated
}

// observers returns the constructor of the observers for the atoms.
func (x *translator) observers(next ir.Expr, variables, words int, ordered []*machine.Atom,
) func([]*machine.Atom) machine.Observer {
	program, table := x.ev.Runtime()
	plans, nextKey := map[*machine.Atom]*plan{}, keyOf(next)
	for _, a := range x.atoms {
		p := &plan{atom: a, ordered: slices.Contains(ordered, &a.Atom), expr: must(program.Compile(a.e))}
		if plans[&a.Atom] = p; a.action == nil {
			continue
		}
		var plain bool
		if p.vars, plain = x.variables(a.sub); !plain {
			p.unchanged = must(program.Compile(builtin(ir.Unchanged, a.sub)))
		}
		p.next = keyOf(a.action) == nextKey && !x.Info(next).Volatile
		if !p.next && a.enabled != nil && !a.mapped {
			p.disjuncts, _ = program.CompileNext(a.action) // A need not be fit to generate states
		}
	}
	return func(atoms []*machine.Atom) machine.Observer {
		o := &observer{
			context: program.NewContext(), table: table, variables: variables,
			cur: make(eval.State, words), next: make(eval.State, variables),
		}
		o.watch(atoms, plans)
		return o
	}
}

// observer evaluates the atoms for one worker.
//
// For a fairness condition it enumerates the steps of the action once per state, through the evaluator's cache. That
// tells both whether the action is enabled, and which steps of the model are steps of it. If the action leaves a
// variable undetermined, the observer evaluates ENABLED instead, and the action itself on each step where it is true.
type observer struct {
	context *eval.Context
	table   *value.Table
	states  []*watched
	steps   []*watched

	variables int // cur may have the level after them
	cur, next eval.State
	from      []uint64
	pending   []*watched // the atoms that must be evaluated on the steps from the current state
	targets   []target   // the enumerated steps from it, by hash
	words     []uint64   // their results
}

// watched is an atom of an observer.
type watched struct {
	*plan
	number     int
	guard      *watched // ENABLED of this atom
	enumerates bool
	known, is  bool // of a state predicate, in the current state
}

// target is a step that an atom is true of.
type target struct {
	hash     uint64
	atom, at int // at is a position in observer.words
}

// maxEnumerated is the number of steps from one state above which an action is no longer enumerated.
const maxEnumerated = 1 << 12

func (o *observer) watch(atoms []*machine.Atom, plans map[*machine.Atom]*plan) {
	all := map[*atom]*watched{}
	for k, a := range atoms {
		w := &watched{plan: plans[a], number: k}
		if all[w.atom] = w; w.action == nil {
			o.states = append(o.states, w)
		} else {
			o.steps = append(o.steps, w)
		}
	}
	for _, w := range o.steps {
		w.guard, w.enumerates = all[w.enabled], w.disjuncts != nil
	}
}

// State implements machine.Observer.
func (o *observer) State(s unsafe.Pointer, truth *ltl.Speller) {
	o.from = append(o.from[:0], words(s, o.variables)...)
	for k, hash := range words(s, len(o.cur)) {
		o.cur[k] = o.table.Get(hash)
	}
	o.pending, o.targets, o.words = o.pending[:0], o.targets[:0], o.words[:0]
	for _, w := range o.states {
		w.known = false
	}
	for _, w := range o.steps {
		if w.enumerates {
			w.enumerates = o.enumerate(w)
		}
	}
	slices.SortFunc(o.targets, func(a, b target) int { return cmp.Compare(a.hash, b.hash) })
	for _, w := range o.states {
		if !w.known && !w.ordered {
			var err error
			if w.is, err = o.context.Holds(w.expr, o.cur, nil); err != nil {
				w.is = w.Holds(s) // which reports the error
			}
		}
		if w.is && !w.ordered {
			truth.Add(w.number)
		}
	}
	for _, w := range o.steps {
		if !w.enumerates && (w.guard == nil || w.guard.is) {
			o.pending = append(o.pending, w)
		}
	}
}

// enumerate adds the steps of <<A>>_v to the targets. It returns false, and adds none, if it cannot.
func (o *observer) enumerate(w *watched) bool {
	first := len(o.targets)
	for _, action := range w.disjuncts {
		successors, err := o.context.Successors(action, o.cur)
		for k := 0; k < len(successors) && err == nil; k++ {
			at := len(o.words)
			o.words = append(o.words, o.from...)
			to := o.words[at:]
			for _, c := range successors[k].Changes {
				to[c.Var] = c.Value.Hash()
			}
			var changes bool
			if changes, err = o.changes(w, to); changes {
				o.targets = append(o.targets, target{o.hash(to), w.number, at})
			}
		}
		if err != nil || len(successors) > maxEnumerated {
			o.targets = o.targets[:first]
			return false
		}
	}
	if w.guard != nil {
		w.guard.known, w.guard.is = true, len(o.targets) > first
	}
	return true
}

// changes reports whether the step to a state changes the subscript of an atom.
func (o *observer) changes(w *watched, to []uint64) (bool, error) {
	if changed := differ(o.from, to, w.vars); !changed || w.unchanged == nil {
		return changed, nil
	}
	same, err := o.context.Holds(w.unchanged, o.cur, o.decode(to))
	return !same, err
}

// hash returns a hash of what the step to a state changes.
func (o *observer) hash(to []uint64) (sum uint64) {
	for k, word := range to {
		if word != o.from[k] {
			sum += codec.Mix(word, uint64(k))
		}
	}
	return sum
}

// decode returns the values of a successor. They are valid until the next call.
func (o *observer) decode(to []uint64) eval.State {
	for k, word := range to {
		if o.next[k] = o.cur[k]; word != o.from[k] {
			o.next[k] = o.table.Get(word)
		}
	}
	return o.next
}

// Step implements machine.Observer.
func (o *observer) Step(old, next unsafe.Pointer, truth *ltl.Speller) {
	to := words(next, o.variables)
	if len(o.targets) > 0 {
		hash := o.hash(to)
		k, _ := slices.BinarySearchFunc(o.targets, hash, func(t target, h uint64) int { return cmp.Compare(t.hash, h) })
		for ; k < len(o.targets) && o.targets[k].hash == hash; k++ {
			if t := o.targets[k]; slices.Equal(o.words[t.at:][:len(to)], to) {
				truth.Add(t.atom)
			}
		}
	}
	for _, w := range o.pending {
		var is bool
		var err error
		switch {
		case w.next:
			is, err = o.changes(w, to)
		case differ(o.from, to, w.vars):
			is, err = o.context.Holds(w.expr, o.cur, o.decode(to))
		}
		if err != nil {
			is = w.Step(old, next) // reports the error
		}
		if is {
			truth.Add(w.number)
		}
	}
}
