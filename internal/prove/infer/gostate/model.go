// Package gostate prepares a Go model for the search for lemmas. It derives predicates from the type of the state and
// from the values that were observed, and writes the lemmas that are found as Go and as TLA+.
package gostate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/bits"
	"math/rand/v2"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// How many reachable and generated states are observed for their values.
const (
	observedReachable = 8000
	observedGenerated = 400
)

// Options of a search.
type Options struct {
	// Properties names the invariants to prove. The default is Goals.
	Properties []string
	// Check configures the checker that confirms the lemmas.
	Check induct.Options

	smaller []unsafe.Pointer // reachable states of a smaller instance, so that this one has the same predicates
}

// A Model is one instance of a Go model, prepared for the search.
type Model struct {
	found.Subject
	model      *machine.Model
	in         *machine.Interpreter
	space      *machine.Space // nil for a next size
	choices    []machine.Choices
	properties []*machine.Property
	options    induct.Options

	root  *shape
	sorts sorts // by their numbers
	atoms []atom

	reads   map[int][]variables // by atom and tuple of arguments
	checked *induct.Result
	// outside has the successors that the checker has found to be outside a declared space. Once it has found one
	// outside a derived space, closed is set. Lemmas must then exclude the steps that lead there.
	outside map[uint64]bool
	closed  bool
	open    *openNetwork // nil unless a bound on messages can be lifted; see ambient.go

	rounds    int              // of strengthening so far, or -1 if there are to be none; see crowd.go
	reachable map[uint64]bool  // the states that were observed
	starts    []infer.State    // some of them
	observed  []unsafe.Pointer // all of them
	buffer    []byte
}

// A state is a state of the model. If broken is set, it stands for a step that fails in that way.
type state struct {
	at     unsafe.Pointer
	of     *Model
	broken string
	// confirmed says that it comes from the checker, which also expands states beyond the model's constraints.
	confirmed bool
	// mutated says that it is, or follows from, the result of a mutation.
	mutated bool
	// surplus says that lemmas must exclude it only so that the checker can finish; see crowd.go.
	surplus bool
}

// Panics is what Problem.Violated returns for a step in which the model panics.
const Panics = "the absence of panics"

// Goals returns the invariants that the lemmas should imply. Those that the model itself declares as lemmas are left
// out, unless there are no others.
func Goals(m *machine.Model) []string {
	names := statespace.Implied(m)
	if names == nil {
		for _, l := range statespace.Invariants(m) {
			names = append(names, l.Name)
		}
	}
	others := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return m.Induction != nil &&
			slices.ContainsFunc(m.Induction.Lemmas, func(l *machine.Lemma) bool { return l.Name == name })
	})
	if len(others) == 0 {
		return names
	}
	return others
}

// New prepares a model. It ignores the lemmas that the model declares.
func New(ctx context.Context, m *machine.Model, opts Options) (*Model, error) {
	space, _, err := statespace.Of(ctx, m, statespace.Options{})
	if err != nil {
		return nil, err
	}
	g, err := prepare(ctx, m, space, opts)
	if err == nil {
		g.Failure = failure
	}
	if err == nil && !space.Derived() && !g.small() {
		g.discourageLate()
	}
	if err == nil && g.Bounded() {
		g.open = g.openNetwork()
	}
	return g, err
}

// SetLarger makes the search try its lemmas on another instance of the same model, which has these constants.
func (g *Model) SetLarger(ctx context.Context, m *machine.Model, constants string) error {
	larger, err := prepare(ctx, m, m.DeclaredSpace(), Options{Properties: g.Properties, smaller: g.observed})
	if err == nil {
		g.Problem.Larger, g.Larger = larger.Problem, constants
	}
	return err
}

// AlsoTest adds a size in whose reachable states the lemmas are tested, but need not hold.
func (g *Model) AlsoTest(ctx context.Context, m *machine.Model, constants string) error {
	other, err := prepare(ctx, m, m.DeclaredSpace(), Options{Properties: g.Properties, smaller: g.observed})
	if err == nil {
		other.Problem.OnlyTest = true
		g.AddSize(other.Problem, constants)
	}
	return err
}

func prepare(ctx context.Context, m *machine.Model, space *machine.Space, opts Options) (*Model, error) {
	g := &Model{
		model: m, space: space, options: opts.Check, reads: map[int][]variables{},
		outside: map[uint64]bool{}, reachable: map[uint64]bool{},
	}
	g.Subject = found.Subject{
		Properties: opts.Properties, TLA: g.tla, View: view, Label: label,
		Phrase:  func(pred int, args []string, not bool) string { return g.atoms[pred].say.with(args, not) },
		Word:    func(pred int) string { return g.atoms[pred].word },
		Checked: func() *induct.Result { return g.checked },
	}
	if g.Properties == nil {
		g.Properties = Goals(m)
	}
	if len(g.Properties) == 0 {
		return nil, fmt.Errorf("model %s has no invariant to prove", m.Name)
	}
	compiled, err := m.Compile(machine.CompileOptions{Properties: g.Properties})
	if err != nil {
		return nil, err
	}
	for _, p := range m.Properties {
		if slices.Contains(g.Properties, p.Name) {
			if p.Kind != machine.KindInvariant {
				return nil, fmt.Errorf("%s is not an invariant, so it cannot be implied by lemmas", p.Name)
			}
			g.properties = append(g.properties, p)
		}
	}
	g.in, g.root = compiled.NewInterpreter(), shapeOf(m.State, m.State.PkgPath(), m.Domains)
	for _, s := range opts.smaller {
		g.root.observe(s, true)
	}
	g.Problem = &infer.Problem{Next: g.next, Key: g.key, Violated: g.violated, Mutate: g.mutate, Confirm: g.confirm}
	if failure := limit.Call(func() { g.observe(ctx); err = g.derive() }); failure != nil {
		return nil, fmt.Errorf("model %s %w", m.Name, failure)
	}
	if err == nil && len(g.Problem.Initial) == 0 {
		err = errors.New("no initial state")
	}
	if err != nil {
		return nil, fmt.Errorf("model %s: %w", m.Name, err)
	}
	return g, nil
}

// observe records the values of some reachable states, and then of some type-correct ones. It explores half of the
// former in breadth-first order, and then prefers recent states.
func (g *Model) observe(ctx context.Context) {
	r := rand.New(rand.NewPCG(1, 1))
	seen := g.reachable
	var open []*state
	visit := func(_ string, s infer.State) {
		if key := g.key(s); !seen[key] && s.(*state).broken == "" {
			seen[key], open = true, append(open, s.(*state))
			g.root.observe(s.(*state).at, true)
			g.observed = append(g.observed, s.(*state).at)
			if len(seen)%16 == 1 {
				g.starts = append(g.starts, s)
			}
		}
	}
	g.in.Init(func(at unsafe.Pointer) {
		g.Problem.Initial = append(g.Problem.Initial, &state{at: at, of: g})
		visit("", &state{at: at, of: g})
	})
	for len(open) > 0 && len(seen) < observedReachable && ctx.Err() == nil {
		k := 0
		if len(seen) > observedReachable/2 {
			if k = len(open) - 1 - r.IntN(min(len(open), 4)); r.IntN(32) == 0 {
				k = r.IntN(len(open))
			}
		}
		s := open[k]
		open[k] = open[0]
		open = open[1:]
		g.next(s, visit)
	}
	if g.space == nil {
		return
	}
	for _, v := range g.space.States {
		g.choices = append(g.choices, v.Values())
	}
	for range observedGenerated {
		at := reflect.New(g.model.State).UnsafePointer()
		if g.generate(at, func(_, n int) int { return r.IntN(n) }, func(int) {}) {
			g.root.observe(at, false)
		}
	}
}

// generate gives each variable of the space the value that choose selects out of n, and then calls assigned. It
// reports whether every variable had a value.
func (g *Model) generate(at unsafe.Pointer, choose func(variable, n int) int, assigned func(variable int)) bool {
	for k, c := range g.choices {
		n := c.Load(at)
		if n == 0 {
			return false
		}
		c.Set(at, choose(k, n))
		assigned(k)
	}
	return true
}

// derive fills in the sorts and the predicates.
func (g *Model) derive() error {
	var named []*machine.Predicate
	if g.model.Induction != nil {
		named = g.model.Induction.Predicates
	}
	if slices.Contains(named, nil) {
		return errors.New("Induction.Predicates has a zero Predicate")
	}
	d := &deriver{sorts: sortsOf(g.model, g.root, named)}
	g.Problem.Sorts, g.sorts = d.sorts.declare()
	d.derive(place{shape: g.root, code: "s", at: func(s unsafe.Pointer, _ []int) unsafe.Pointer { return s }})
	d.comparisons()
	for _, p := range named {
		if err := d.named(p); err != nil {
			return err
		}
	}
	names := map[string]bool{}
	for _, a := range d.atoms {
		holds := a.holds
		if a.cached != nil {
			holds = a.cached
		}
		p := infer.Predicate{
			Name: a.tla.yes, Cost: a.cost,
			Holds: func(s infer.State, args []int) bool { return holds(s.(*state).at, args) },
		}
		for _, of := range a.params {
			p.Params = append(p.Params, of.number)
		}
		if !names[p.Name] {
			names[p.Name], g.atoms, g.Problem.Predicates = true, append(g.atoms, a), append(g.Problem.Predicates, p)
		}
	}
	return nil
}

func (g *Model) key(s infer.State) uint64 {
	g.buffer = append(g.in.Encode(g.buffer[:0], s.(*state).at), s.(*state).broken...)
	return codec.Hash(g.buffer)
}

// steps visits the steps from a state, and reports whether the model ran without a panic.
func (g *Model) steps(from unsafe.Pointer, visit func(machine.Trial)) (completed bool) {
	visiting := false
	defer func() {
		if !completed && !visiting {
			_ = recover() // the caller makes it a broken step
			g.in = g.in.Machine.NewInterpreter()
		}
	}()
	g.in.Try(from, func(t machine.Trial) {
		if t.Enabled && t.Refused == "" {
			visiting = true
			visit(t)
			visiting = false
		}
	})
	return true
}

func (g *Model) next(s infer.State, yield func(label string, to infer.State)) {
	from := s.(*state)
	if from.surplus {
		yield("", &state{at: from.at, of: g, broken: found.Surplus})
		return
	}
	if from.broken != "" || !from.confirmed && !g.within(from.at, g.model.Constraints) {
		return
	}
	type step struct {
		action string
		to     *state
	}
	var all []step
	if !g.steps(from.at, func(t machine.Trial) {
		all = append(all, step{t.Step.Action, &state{at: g.in.Clone(t.After), of: g, mutated: from.mutated}})
	}) {
		all = append(all, step{"", &state{at: from.at, of: g, broken: Panics}})
	}
	// A reachable step that leaves the space violates nothing, so only the other steps are marked.
	marked := from.mutated || from.confirmed
	closed := marked && g.closed && g.space.Locate(from.at, nil) == nil
	open := marked && g.open != nil && g.open.typeCorrect(from.at)
	for _, x := range all {
		yield(x.action, x.to)
		if closed && g.space.Locate(x.to.at, nil) != nil && g.within(x.to.at, g.space.Within) ||
			open && !g.open.typeCorrect(x.to.at) || marked && len(g.outside) > 0 && g.outside[g.key(x.to)] {
			yield(x.action, &state{at: x.to.at, of: g, broken: found.TypeCorrect})
		}
	}
}

func (g *Model) within(s unsafe.Pointer, bounds []machine.Constraint) (within bool) {
	defer func() { _ = recover() }() // a state on which a bound panics is not within it
	return !slices.ContainsFunc(bounds, func(c machine.Constraint) bool { return !c.Holds(s) })
}

func (g *Model) violated(s infer.State) string {
	if broken := s.(*state).broken; broken != "" || s.(*state).surplus {
		return broken
	}
	for _, p := range g.properties {
		if statespace.Total(p.State)(s.(*state).at) != nil {
			return p.Name
		}
	}
	return ""
}

// failure returns an error if the property that a state violates does so by panicking.
func failure(of infer.State) error {
	s := of.(*state)
	for _, p := range s.of.properties {
		if p.Name != s.of.violated(s) {
			continue
		}
		if failed := limit.Call(func() { _ = p.State(s.at) }); failed != nil {
			return fmt.Errorf("%s %w", p.Name, failed)
		}
	}
	return nil
}

// mutate changes one part of a state. A declared space knows which fields must change together, so its variables are
// used where there is one. They may only add to a collection, which is therefore also changed directly.
func (g *Model) mutate(s infer.State, r *rand.Rand) (out infer.State) {
	at := g.in.Clone(s.(*state).at)
	sites, variables := g.root.sites(nil, at), 0
	if g.space != nil && !g.space.Derived() {
		sites, variables = slices.DeleteFunc(sites, func(s site) bool { return s.scalar() }), len(g.choices)
	}
	if len(sites)+variables == 0 {
		return nil
	}
	defer func() { _ = recover() }() // a setter need not cope with a variable that has a value already
	if k := r.IntN(len(sites) + variables); k < variables {
		at = g.reassign(at, g.choices[k], r)
	} else {
		sites[k-variables].change(r)
	}
	return &state{at: at, of: g, mutated: true}
}

// reassign returns a copy of a state in which a variable has a random value. If there are many, it draws several and
// takes the one that changes the least, since lemmas reject most large changes.
func (g *Model) reassign(from unsafe.Pointer, c machine.Choices, r *rand.Rand) (best unsafe.Pointer) {
	n, old, least := c.Load(from), g.in.Encode(nil, from), math.MaxInt
	for range 1 + r.IntN(min(n/4+1, 8)) {
		at := g.in.Clone(from)
		c.Set(at, r.IntN(n))
		g.buffer = g.in.Encode(g.buffer[:0], at)
		distance := 8 * max(len(old)-len(g.buffer), len(g.buffer)-len(old))
		for k := range min(len(old), len(g.buffer)) {
			distance += bits.OnesCount8(old[k] ^ g.buffer[k])
		}
		if distance == 0 {
			distance = math.MaxInt
		}
		if distance <= least {
			best, least = at, distance
		}
	}
	return best
}

func view(s infer.State) machine.Value {
	g := s.(*state).of
	return g.model.View(g.in.State(s.(*state).at))
}

// label returns the label of the first step between two states, or "".
func label(from, to infer.State) (text string) {
	g := from.(*state).of
	key, broken := g.key(&state{at: to.(*state).at}), to.(*state).broken
	isStep := broken != Panics && broken != found.Surplus
	g.steps(from.(*state).at, func(t machine.Trial) {
		if text == "" && isStep && g.key(&state{at: t.After}) == key {
			text = t.Step.Label()
		}
	})
	return text
}
