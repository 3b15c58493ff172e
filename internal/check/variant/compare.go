package variant

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// side runs one model without reductions.
type side struct {
	machine.Ignore
	model   *machine.Model
	sharing *sharing // nil if the states are encoded as those of the original
	machine *machine.Machine
	worker  machine.Worker
	parent  string
	steps   []step // from the parent, without those that change nothing
	buf     []byte
}

type step struct {
	id     machine.Instance
	to     string
	shared string // to, as the original encodes it
	cut    bool   // by a constraint
}

func newSide(m *machine.Model) (*side, error) {
	m = excusingLimits(*m) // or else the original's types would seem to differ from the copy's
	ofStates := []string{}
	for _, p := range m.Properties {
		if p != nil && (p.State != nil || p.Seen != nil) && !p.OnRequest {
			ofStates = append(ofStates, p.Name)
		}
	}
	compiled, err := m.Compile(machine.CompileOptions{Properties: ofStates})
	if err != nil {
		return nil, err
	}
	s := &side{model: m, machine: compiled, worker: compiled.NewWorker()}
	s.worker.Keep(true)
	return s, nil
}

func (s *side) fits(other *side) bool {
	return s.machine.StateSize == other.machine.StateSize && slices.Equal(s.machine.Sizes, other.machine.Sizes)
}

func (s *side) initial() (states []string) {
	s.worker.Initial(func() { states = append(states, string(s.worker.EncodeRaw(nil))) })
	return states
}

func (s *side) expand(state string) {
	s.parent, s.steps = state, s.steps[:0]
	s.worker.LoadRaw([]byte(state))
	s.worker.Expand(s, false)
}

// Successor implements machine.Sink.
func (s *side) Successor(id machine.Instance, _ uint64) { s.add(id, false) }

// Cut implements machine.Sink.
func (s *side) Cut(id machine.Instance, _ int) { s.add(id, true) }

func (s *side) add(id machine.Instance, cut bool) {
	s.buf = s.worker.EncodeRaw(s.buf[:0])
	if string(s.buf) != s.parent {
		to := string(s.buf)
		s.steps = append(s.steps, step{id, to, s.shared(to), cut})
	}
}

func (s *side) action(t step) string { return s.machine.Actions[t.id.Action()].Name }

func (s *side) reaches(shared string) bool {
	return slices.ContainsFunc(s.steps, func(t step) bool { return t.shared == shared })
}

func (s *side) labelled(action, label string) (step, bool) {
	for _, t := range s.steps {
		if s.action(t) == action && s.worker.Label(t.id) == label {
			return t, true
		}
	}
	return step{}, false
}

// notable names the invariants that a state violates, and the witnesses that it shows.
func (s *side) notable(state string) (names []string) {
	note := func(k int) { names = append(names, s.machine.Properties[k].Name) }
	s.worker.Restore([]byte(state))
	s.worker.CheckState(false, func(k int, _ error) { note(k) }, note)
	return names
}

// comparison visits states of the copy, and records the differences in effect.
type comparison struct {
	effect           *Effect
	edited, original *side
	starts           []string

	identity machine.Worker // gives symmetric states one fingerprint
	nodes    []node         // of the breadth-first search
	expanded int
	offered  map[string]bool // the states that enqueue has seen
	queued   map[uint64]bool
	compared map[uint64]bool
	taken    []bool // by action of the copy: whether effect.Taken has it
}

type node struct {
	state, action string
	parent        int    // -1 for an initial state
	id            uint64 // its fingerprint
}

func newComparison(f *Effect, edited, original *machine.Model, symmetry bool) (c *comparison, err error) {
	c = &comparison{effect: f, offered: map[string]bool{}, queued: map[uint64]bool{}, compared: map[uint64]bool{}}
	if c.edited, err = newSide(edited); err != nil {
		return nil, err
	}
	c.taken = make([]bool, len(c.edited.machine.Actions))
	if c.original, err = newSide(original); err != nil {
		return nil, err
	}
	if err := c.edited.shareWith(c.original); err != nil {
		return nil, err
	}
	if c.edited.sharing != nil {
		f.NewFields = c.edited.sharing.Added
	}
	symmetric, err := edited.Compile(machine.CompileOptions{Properties: []string{}, Symmetry: symmetry})
	if err != nil {
		return nil, err
	}
	c.identity = symmetric.NewWorker()
	for _, p := range original.Properties {
		if p != nil && p.Kind != machine.KindReachable && Property(edited, p.Name) == nil {
			f.Redefined = append(f.Redefined, p.Name)
		}
	}
	c.begin()
	return c, nil
}

// Property returns the named property of a model, or nil.
func Property(m *machine.Model, name string) *machine.Property {
	for _, p := range m.Properties {
		if p != nil && p.Name == name {
			return p
		}
	}
	return nil
}

func (c *comparison) begin() {
	c.starts = c.edited.initial()
	theirs := c.original.initial()
	if slices.ContainsFunc(c.starts, func(s string) bool { return !slices.Contains(theirs, c.edited.shared(s)) }) {
		c.record(Example{Kind: Adds, Sentence: "the run begins in another state"})
	} else if len(c.starts) < len(theirs) {
		c.record(Example{Kind: Removes, Sentence: "the run begins in another state"})
	}
	for _, s := range c.starts {
		c.enqueue(node{state: s, parent: -1})
	}
}

func (c *comparison) record(x Example) {
	c.effect.Examples = append(c.effect.Examples, x)
	if c.effect.Kind != Adds {
		c.effect.Kind = x.Kind
	}
}

func (c *comparison) fingerprint(state string) uint64 {
	c.identity.Restore([]byte(state))
	return c.identity.Fingerprint()
}

func (c *comparison) enqueue(n node) {
	if c.offered[n.state] { // most states are reached several times, and a fingerprint under symmetry is slow
		return
	}
	c.offered[n.state] = true
	if n.id = c.fingerprint(n.state); !c.queued[n.id] {
		c.queued[n.id] = true
		c.nodes = append(c.nodes, n)
	}
}

// differences expands a state on both sides, and returns an example for each step that only one has and that is wanted.
func (c *comparison) differences(state string, wanted func(Kind, string) bool) (all []Example) {
	c.edited.expand(state)
	c.original.expand(c.edited.shared(state))
	for _, s := range c.edited.steps {
		stutters := s.shared == c.original.parent
		if !stutters && !c.original.reaches(s.shared) && wanted(Adds, c.edited.action(s)) {
			x := c.edited.example(Adds, s)
			x.Step = c.edited.contrast(s, c.original)
			all = append(all, x)
		}
	}
	for _, s := range c.original.steps {
		if !c.edited.reaches(s.to) && wanted(Removes, c.original.action(s)) {
			all = append(all, c.original.example(Removes, s))
		}
	}
	return all
}

func (s *side) example(kind Kind, t step) Example {
	sentence := cmp.Or(s.worker.Sentence(t.id, []byte(t.to)), s.worker.Label(t.id))
	return Example{Kind: kind, Action: s.action(t), Sentence: sentence, from: s.parent, label: s.worker.Label(t.id)}
}

func (c *comparison) lacks(kind Kind, action string) bool {
	return !slices.ContainsFunc(c.effect.Examples, func(x Example) bool { return x.Kind == kind && x.Action == action })
}

// count adds the state with a fingerprint to those that were compared.
func (c *comparison) count(id uint64) {
	c.compared[id] = true
	c.effect.States = len(c.compared)
}

// visit compares the steps from a state. The function locate says in a new example how that state is reached.
func (c *comparison) visit(state string, locate func(*Example)) {
	for _, x := range c.differences(state, c.lacks) {
		if c.lacks(x.Kind, x.Action) {
			locate(&x)
			c.record(x)
		}
	}
	if c.effect.Alias == nil && !c.effect.Seen() {
		if c.effect.Alias = c.alias(); c.effect.Alias != nil {
			locate(c.effect.Alias)
		}
	}
	for _, s := range c.edited.steps {
		c.noteTaken(s.id)
	}
}

// noteTaken records that a step of the copy changes a state.
func (c *comparison) noteTaken(id machine.Instance) {
	if action := id.Action(); !c.taken[action] {
		c.taken[action] = true
		c.effect.Taken = append(c.effect.Taken, c.edited.machine.Actions[action].Name)
		slices.Sort(c.effect.Taken)
	}
}

// alias returns an [Effect.Alias] among the steps that were expanded last, or nil.
func (c *comparison) alias() *Example {
	for _, s := range c.edited.steps {
		isAlike := func(t step) bool { return t.shared == s.shared }
		isSame := func(t step) bool { return isAlike(t) && c.original.action(t) == c.edited.action(s) }
		if k := slices.IndexFunc(c.original.steps, isAlike); k >= 0 && !slices.ContainsFunc(c.original.steps, isSame) {
			x := c.original.example(None, c.original.steps[k])
			x.Action, x.Step = c.edited.action(s), c.edited.contrast(s, c.original)
			return &x
		}
	}
	return nil
}

func (c *comparison) compareProperties(state string) {
	ours, theirs := c.edited.notable(state), c.original.notable(c.edited.shared(state))
	for _, p := range c.original.machine.Properties {
		differs := slices.Contains(ours, p.Name) != slices.Contains(theirs, p.Name)
		if differs && !slices.Contains(c.effect.Redefined, p.Name) {
			c.effect.Redefined = append(c.effect.Redefined, p.Name)
		}
	}
}

// search resumes the breadth-first search until it has expanded so many states.
func (c *comparison) search(ctx context.Context, states int) {
	for ; c.expanded < min(states, len(c.nodes)) && ctx.Err() == nil; c.expanded++ {
		c.compareProperties(c.nodes[c.expanded].state)
		c.count(c.nodes[c.expanded].id)
		c.visit(c.nodes[c.expanded].state, func(x *Example) {
			for n := c.nodes[c.expanded]; n.parent >= 0; n = c.nodes[n.parent] {
				x.After = slices.Insert(x.After, 0, n.action)
			}
		})
		for _, s := range c.edited.steps {
			if !s.cut {
				c.enqueue(node{state: s.to, action: c.edited.action(s), parent: c.expanded})
			}
		}
	}
	c.effect.Exhaustive = c.expanded == len(c.nodes)
}

// walk is a behaviour of the copy.
type walk struct {
	start           string
	actions, labels []string
}

const walkLength = 80

func newRandom() *rand.Rand { return rand.New(rand.NewPCG(1, 1)) }

// weights returns the weights of the actions in one walk. With equal ones, time-outs use up their bounds before the
// protocol gets anywhere.
func (c *comparison) weights(random *rand.Rand) (weights []float64) {
	for _, a := range c.edited.machine.Actions {
		weight := float64(int(1) << random.IntN(4))
		if a.Environment != "" && a.Environment != machine.Request {
			weight /= 16
		}
		weights = append(weights, weight)
	}
	return weights
}

// edge is a step from a state.
type edge struct {
	from string
	id   machine.Instance
}

// sample takes random walks. They often pass through the same states, each of which is compared only once.
func (c *comparison) sample(ctx context.Context, steps int) {
	random, visited, labels := newRandom(), map[string][]step{}, map[edge]string{}
	for steps > 0 && ctx.Err() == nil {
		weights := c.weights(random)
		w := walk{start: c.starts[random.IntN(len(c.starts))]}
		state := w.start
		for range walkLength {
			steps--
			successors, known := visited[state]
			if !known {
				c.count(c.fingerprint(state))
				c.visit(state, func(x *Example) { x.After, x.walk = slices.Clone(w.actions), new(w) })
				successors = slices.Clone(c.edited.steps)
				visited[state] = successors
			}
			next, ok := choose(successors, weights, random)
			if !ok {
				break
			}
			taken := edge{state, next.id}
			if labels[taken] == "" {
				if known { // a label is read from the state that was expanded last
					c.edited.expand(state)
				}
				labels[taken] = c.edited.worker.Label(next.id)
			}
			w.actions = append(w.actions, c.edited.action(next))
			w.labels = append(w.labels, labels[taken])
			state = next.to
		}
		c.compareProperties(state)
	}
}

func choose(steps []step, weights []float64, random *rand.Rand) (chosen step, ok bool) {
	total := 0.0
	for _, s := range steps {
		if s.cut {
			continue
		}
		total += weights[s.id.Action()]
		if random.Float64()*total < weights[s.id.Action()] {
			chosen = s
		}
	}
	return chosen, total > 0
}

// shorten drops the steps of a walk that its example does not need.
func (c *comparison) shorten(x *Example) {
	same := func(kind Kind, action string) bool { return kind == x.Kind && action == x.Action }
	for skipped := len(x.walk.labels) - 1; skipped >= 0; skipped-- {
		shorter, state := &walk{start: x.walk.start}, x.walk.start
		for k, label := range x.walk.labels {
			c.edited.expand(state)
			if s, ok := c.edited.labelled(x.walk.actions[k], label); ok && k != skipped && !s.cut {
				shorter.actions = append(shorter.actions, x.walk.actions[k])
				shorter.labels = append(shorter.labels, label)
				state = s.to
			}
		}
		if found := c.differences(state, same); found != nil {
			*x = found[0]
			x.After, x.walk = shorter.actions, shorter
		}
	}
}
