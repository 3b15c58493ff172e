package tla

// This file evaluates a specification whose results depend on the order of the search, as those of TLCGet("queue") do.

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/tla/library"
)

// order runs a breadth-first search of its own, which evaluates everything once, in the order of TLC with one worker,
// and remembers the results. It advances only as far as the engine's questions require. The engine therefore sees pure
// functions, and may call them in any order, from any number of workers.
type order struct {
	mu      sync.Mutex
	run     *library.Run
	session machine.Session
	by      machine.Reductions
	words   int
	actions int
	post    func() []tlafiles.Conclusion

	init                 func(yield func(unsafe.Pointer) bool)
	constraints, onSteps []*predicate // CONSTRAINT, and ACTION_CONSTRAINT
	invariants, steps    []*predicate
	witnesses            []*predicate
	atoms                []*predicate // on states, of temporal formulas
	deadlock             bool

	started     bool
	initial     [][]uint64
	initFault   any
	nodes       map[uint64]*node // the states that were queued, by hash
	seen        map[uint64]bool  // the hashes of their keys
	queue       []*node
	violated    bool
	conclusions []tlafiles.Conclusion
}

type node struct {
	state      []uint64
	depth      int64
	successors []outcome[[]uint64] // by action; nil until the state is expanded
}

// outcome is the result of a function of the model, or the cause of its panic.
type outcome[T any] struct {
	result T
	fault  any
}

func attempt[T any](f func() T) (o outcome[T]) {
	defer func() { o.fault = recover() }()
	return outcome[T]{result: f()}
}

func (o outcome[T]) get() T {
	if o.fault != nil {
		panic(o.fault)
	}
	return o.result
}

// predicate is a function of a state or a step, with its first result for each.
type predicate struct {
	name     string
	ofSteps  bool
	evaluate func(old, next unsafe.Pointer) error // nil means true; next is nil for a state
	results  map[[2]uint64]outcome[error]
}

type untrue struct{}

func (untrue) Error() string { return "it is false" }

func asError(holds bool) error {
	if holds {
		return nil
	}
	return untrue{}
}

func pointer(state []uint64) unsafe.Pointer { return unsafe.Pointer(unsafe.SliceData(state)) }

func (o *order) hash(s unsafe.Pointer) uint64 {
	if s == nil {
		return 0
	}
	return codec.Hash(unsafe.Slice((*byte)(s), 8*o.words))
}

// impose replaces the functions of a model with ones that answer from o.
func (o *order) impose(model *machine.Model, atoms []*machine.Atom) {
	in := model.Interpreted
	o.session, o.words, o.actions, o.init = in.NewSession(), in.Words, len(model.Actions), model.Init
	o.nodes, o.seen, o.deadlock = map[uint64]*node{}, map[uint64]bool{}, !model.AllowDeadlock
	o.by = machine.Reductions{View: in.View != "", Symmetry: in.Symmetry != "" && model.Specification == nil}
	o.run.Phase = library.Again
	model.Init = o.initialStates
	in.NewSession = func() machine.Session { return orderedSession{o.session.(*narrator), o} }
	constraints, onSteps := slices.Clone(model.Constraints), slices.Clone(in.StepConstraints)
	for k, c := range constraints {
		ask := o.add(&o.constraints, c.Name, false, func(s, _ unsafe.Pointer) error { return asError(c.Holds(s)) })
		model.Constraints[k].Holds = func(s unsafe.Pointer) bool { return ask(s, nil) == nil }
	}
	for k, c := range onSteps {
		ask := o.add(&o.onSteps, c.Name, true, func(s, t unsafe.Pointer) error { return asError(c.Holds(s, t)) })
		in.StepConstraints[k].Holds = func(s, t unsafe.Pointer) bool { return ask(s, t) == nil }
	}
	for _, p := range model.Properties {
		o.imposeOn(model, p)
	}
	if model.Specification == nil {
		return
	}
	asks := map[*machine.Atom]func(s, t unsafe.Pointer) error{}
	for _, a := range atoms {
		holds := a.Holds
		asks[a] = o.add(&o.atoms, a.Name, false, func(s, _ unsafe.Pointer) error { return asError(holds(s)) })
	}
	inner := model.Specification.NewObserver
	model.Specification.NewObserver = func(all []*machine.Atom) machine.Observer {
		return &orderedObserver{inner(all), o, all, asks}
	}
}

func (o *order) imposeOn(model *machine.Model, p *machine.Property) {
	switch own := *p; {
	case own.State != nil && !own.Initial:
		ask := o.add(&o.invariants, p.Name, false, func(s, _ unsafe.Pointer) error { return own.State(s) })
		p.State = func(s unsafe.Pointer) error { return ask(s, nil) }
	case own.State != nil:
		ask := o.add(new([]*predicate), p.Name, false, func(s, _ unsafe.Pointer) error { return own.State(s) })
		p.State = func(s unsafe.Pointer) error { return ask(s, nil) }
	case own.Step != nil:
		ask := o.add(&o.steps, p.Name, true, func(s, t unsafe.Pointer) error { return own.Step(s, t, machine.Step{}) })
		p.Step = func(s, t unsafe.Pointer, _ machine.Step) error { return ask(s, t) }
	case own.Seen != nil:
		ask := o.add(&o.witnesses, p.Name, false, func(s, _ unsafe.Pointer) error { return asError(own.Seen(s)) })
		p.Seen = func(s unsafe.Pointer) bool { return within(model.Constraints, s) && ask(s, nil) == nil }
	case own.SeenStep != nil:
		seen := func(s, t unsafe.Pointer) error { return asError(own.SeenStep(s, t, machine.Step{})) }
		ask := o.add(&o.witnesses, p.Name, true, seen)
		p.SeenStep = func(s, t unsafe.Pointer, _ machine.Step) bool {
			excludes := func(c machine.StepConstraint) bool { return !c.Holds(s, t) }
			return within(model.Constraints, t) && !slices.ContainsFunc(model.Interpreted.StepConstraints, excludes) &&
				ask(s, t) == nil
		}
	}
}

// add appends a predicate to a list, and returns the function that answers for it.
func (o *order) add(list *[]*predicate, name string, ofSteps bool, f func(s, t unsafe.Pointer) error,
) func(s, t unsafe.Pointer) error {
	p := &predicate{name, ofSteps, f, map[[2]uint64]outcome[error]{}}
	*list = append(*list, p)
	return func(s, t unsafe.Pointer) error {
		o.mu.Lock()
		defer o.mu.Unlock()
		if known, ok := p.results[[2]uint64{o.hash(s), o.hash(t)}]; ok {
			return known.get()
		}
		return f(s, t)
	}
}

// holds evaluates the predicates of a list that are about states, or about steps, until one is false.
func (o *order) holds(list []*predicate, s, t []uint64) bool {
	for _, p := range list {
		if p.ofSteps != (t != nil) {
			continue
		}
		out := attempt(func() error { return p.evaluate(pointer(s), pointer(t)) })
		key := [2]uint64{o.hash(pointer(s)), o.hash(pointer(t))}
		if first, known := p.results[key]; known {
			out = first
		}
		p.results[key] = out
		o.violated = o.violated || out.fault != nil
		if out.fault != nil || out.result != nil {
			return false
		}
	}
	return true
}

// arrive takes a step to a state. For an initial state, from is nil.
func (o *order) arrive(from, state []uint64, depth int64) {
	stats := &o.run.Stats
	stats.Generated++
	inside := o.holds(o.constraints, state, nil)
	if inside {
		o.witness(state, nil)
	}
	if inside = inside && (from == nil || o.holds(o.onSteps, from, state)); inside && from != nil {
		o.witness(from, state)
	}
	fresh := !inside
	if inside {
		key := slices.Clone(state)
		if o.by.View || o.by.Symmetry {
			attempt(func() bool { o.session.Key(key, state, o.by); return true }) // the engine reports a failure
		}
		fresh = !o.seen[o.hash(pointer(key))]
		o.seen[o.hash(pointer(key))] = true
	}
	if inside && fresh {
		n := &node{state: state, depth: depth}
		o.nodes[o.hash(pointer(state))], o.queue = n, append(o.queue, n)
		stats.Distinct, stats.Queue, stats.Diameter = stats.Distinct+1, stats.Queue+1, depth
	}
	if fresh && !o.holds(o.invariants, state, nil) || from != nil && !o.holds(o.steps, from, state) {
		o.violated = true
	}
}

// witness counts the _POSSIBLE predicates that are true of a state or a step.
func (o *order) witness(s, t []uint64) {
	for k, p := range o.witnesses {
		if p.ofSteps == (t != nil) && o.holds(o.witnesses[k:k+1], s, t) {
			o.run.Possible[p.name]++
		}
	}
}

func (o *order) start() {
	if o.started {
		return
	}
	o.started, o.run.Phase = true, library.InOrder
	for _, p := range o.witnesses {
		o.run.Possible[p.name] = 0
	}
	o.initFault = attempt(func() bool {
		for s := range o.init {
			state := slices.Clone(unsafe.Slice((*uint64)(s), o.words))
			o.initial = append(o.initial, state)
			o.run.Stats.Initial++
			o.arrive(nil, state, 1)
		}
		return true
	}).fault
	o.run.Phase = library.Again
}

func (o *order) initialStates(yield func(unsafe.Pointer) bool) {
	o.mu.Lock()
	o.start()
	o.mu.Unlock()
	for _, s := range o.initial {
		if !yield(pointer(slices.Clone(s))) {
			return
		}
	}
	if o.initFault != nil {
		panic(o.initFault)
	}
}

// exited reports whether TLCSet("exit", TRUE) has ended the search. An earlier violation takes precedence.
func (o *order) exited() bool { return o.run.Exit && !o.violated }

// advance expands states until done returns true or the search has ended.
func (o *order) advance(done func() bool) {
	for o.start(); len(o.queue) > 0 && !o.exited() && !done(); {
		n, steps := o.queue[0], 0
		o.queue, o.run.Phase = o.queue[1:], library.InOrder
		o.run.Stats.Queue--
		n.successors = make([]outcome[[]uint64], o.actions)
		for a := range n.successors {
			n.successors[a] = attempt(func() []uint64 { return o.session.Successors(nil, a, n.state) })
			o.violated = o.violated || n.successors[a].fault != nil
			for state := range slices.Chunk(n.successors[a].result, o.words) {
				steps++
				o.arrive(n.state, state, n.depth+1)
			}
		}
		o.violated = o.violated || steps == 0 && o.deadlock
		for k := range o.atoms { // as in TLC, after the successors are in the queue
			o.holds(o.atoms[k:k+1], n.state, nil)
		}
		o.run.Phase = library.Again
	}
}

// expanded returns the node of a state with its successors, or nil if the state was not queued.
func (o *order) expanded(s unsafe.Pointer) *node {
	o.start()
	n := o.nodes[o.hash(s)]
	if n == nil {
		return nil
	}
	if o.advance(func() bool { return n.successors != nil }); n.successors == nil {
		panic(&machine.EvaluationError{Err: tlafiles.ErrExit})
	}
	return n
}

// isLast reports whether the search ends with the level of a state.
func (o *order) isLast(s unsafe.Pointer) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.start()
	n := o.nodes[o.hash(s)]
	excludes := func(p *predicate) bool { return p.results[[2]uint64{o.hash(s)}].result != nil }
	if n == nil && (len(o.onSteps) > 0 || slices.ContainsFunc(o.constraints, excludes)) {
		return len(o.queue) == 0
	}
	o.advance(func() bool { return n != nil && o.queue[0].depth > n.depth })
	return len(o.queue) == 0
}

// verdicts ends the search, and evaluates the postconditions once.
func (o *order) verdicts() []tlafiles.Conclusion {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.advance(func() bool { return false }); o.conclusions == nil {
		o.conclusions = o.post()
		o.run.Phase = library.Again
	}
	return o.conclusions
}

// orderedSession implements machine.Session. All of them share one session.
type orderedSession struct {
	*narrator
	o *order
}

func (s orderedSession) Successors(to []uint64, action int, from []uint64) []uint64 {
	s.o.mu.Lock()
	defer s.o.mu.Unlock()
	if n := s.o.expanded(pointer(from)); n != nil {
		return append(to, n.successors[action].get()...)
	}
	return s.session.Successors(to, action, from)
}

// Args has no arguments if the action has other steps now than when it was evaluated in order.
func (s orderedSession) Args(action int, from []uint64) [][]any {
	steps := s.Successors(nil, action, from)
	s.o.mu.Lock()
	defer s.o.mu.Unlock()
	again := attempt(func() []uint64 { return s.session.Successors(nil, action, from) })
	if again.fault != nil || !slices.Equal(steps, again.result) {
		return make([][]any, len(steps)/s.o.words)
	}
	return s.session.Args(action, from)
}

func (s orderedSession) Origin(action int, label string, args []any, from, to []uint64) *machine.Origin {
	s.o.mu.Lock()
	defer s.o.mu.Unlock()
	return s.narrator.Origin(action, label, args, from, to)
}

func (s orderedSession) Key(key, state []uint64, by machine.Reductions) {
	s.o.mu.Lock()
	defer s.o.mu.Unlock()
	s.session.Key(key, state, by)
}

// orderedObserver answers for the atoms that depend on the order. The inner one takes them to be false.
type orderedObserver struct {
	inner machine.Observer
	o     *order
	atoms []*machine.Atom
	asks  map[*machine.Atom]func(s, t unsafe.Pointer) error
}

func (w *orderedObserver) State(s unsafe.Pointer, truth *ltl.Speller) {
	func() {
		w.o.mu.Lock()
		defer w.o.mu.Unlock()
		w.o.expanded(s)
		w.inner.State(s, truth)
	}()
	for k, a := range w.atoms {
		if ask := w.asks[a]; ask != nil && ask(s, nil) == nil {
			truth.Add(k)
		}
	}
}

func (w *orderedObserver) Step(old, next unsafe.Pointer, truth *ltl.Speller) {
	w.o.mu.Lock()
	defer w.o.mu.Unlock()
	w.inner.Step(old, next, truth)
}
