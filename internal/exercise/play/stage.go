package play

// This file moves through the states of a model.

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/engine/typedstep"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/picture"
	"github.com/mcheck/mcheck/spec"
)

// stage is a model on which a story is replayed.
type stage struct {
	model     *machine.Model
	constants catalog.Constants
	machine   *machine.Machine
	navigator *explorer.Navigator
	network   *partition.Network // nil unless the story has a partition
	ends      []string           // the nodes of spec.Receive, if the story has arrows and no partition
	initial   []story.Position
	doubtful  bool  // see Account
	err       error // the first failure of the model's code, which voids all results
}

func newStage(model catalog.Checkable, c catalog.Constants) (*stage, error) {
	safety := []string{}
	for _, p := range model.Untyped().Properties {
		if !p.OnRequest && (p.Kind == machine.KindInvariant || p.Kind == machine.KindStepInvariant) {
			safety = append(safety, p.Name)
		}
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: safety})
	if err != nil {
		return nil, err
	}
	s := &stage{model: model.Untyped(), constants: c, machine: m, navigator: explorer.NewNavigator(m)}
	places, err := s.navigator.Initial()
	if len(places) == 0 {
		return nil, cmp.Or(err, fmt.Errorf("model %s has no initial state", m.Name))
	}
	for _, place := range places {
		s.initial = append(s.initial, &position{stage: s, place: place})
	}
	return s, err
}

// position implements story.Position. It runs the model on demand, and once.
type position struct {
	stage  *stage
	place  *explorer.Place
	before *position

	ahead      *explorer.Ahead
	successors []*position
	shown      *explorer.Step
}

func (p *position) Label() string { return p.place.Label }
func (p *position) Key() string   { return p.place.Key() }

func (p *position) Next() (all []story.Position) {
	for _, q := range p.next() {
		all = append(all, q)
	}
	return all
}

func (p *position) Value(path ...string) string {
	v := p.step().State
	for _, name := range path {
		v, _ = v.At(name)
	}
	return fmt.Sprint(v)
}

func (p *position) Picture() picture.State { return *cmp.Or(p.step().Picture, &picture.State{}) }

// state returns a pointer to a copy of the model's state.
func (p *position) state() any {
	return reflect.NewAt(p.stage.model.State, p.stage.machine.NewInterpreter().Decode([]byte(p.Key()))).Interface()
}

func (p *position) next() []*position {
	if p.ahead != nil {
		return p.successors
	}
	ahead, err := p.stage.navigator.Ahead(p.place)
	p.stage.err = cmp.Or(p.stage.err, err)
	p.ahead = cmp.Or(ahead, &explorer.Ahead{})
	for _, place := range p.ahead.Places {
		p.successors = append(p.successors, &position{stage: p.stage, place: place, before: p})
	}
	return p.successors
}

// where returns the successors that satisfy a condition.
func (p *position) where(wanted func(*position) bool) []*position { return filter(p.next(), wanted) }

func filter[T any](all []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !wanted(x) })
}

func (p *position) step() *explorer.Step {
	if p.shown == nil {
		step, err := p.stage.navigator.Show(p.place, nil)
		p.stage.err = cmp.Or(p.stage.err, err)
		p.shown = &step
	}
	return p.shown
}

func (p *position) action() string { return p.stage.machine.Actions[p.place.Action].Name }

// handles reports whether the step is that of a handler, which takes one message whenever that arrives.
func (p *position) handles() bool {
	action := p.stage.model.Actions[p.place.Action]
	return action.Receives != nil || action.Mailbox != nil
}

func (p *position) moves() bool { return p.Key() != p.before.Key() }

// removesMessage reports whether the step takes a message that it receives out of flight.
func (p *position) removesMessage() bool {
	if p.before == nil {
		return false
	}
	gone := without(slices.Clone(p.before.step().InFlight), p.step().InFlight)
	return slices.ContainsFunc(p.step().Received, func(m spec.Envelope) bool { return slices.Contains(gone, m) })
}

// sent returns the messages that the step sends.
func (p *position) sent() []spec.Envelope {
	added := slices.Clone(p.step().InFlight)
	old := slices.Clone(p.before.step().InFlight)
	if kind := p.stage.channel(); kind != 0 && kind != steps.GrowingSet {
		old = without(old, p.step().Received)
	}
	added = without(added, old)
	return append(added, without(p.resent(), added)...)
}

// without removes one copy of each of some messages, in place.
func without(all, some []spec.Envelope) []spec.Envelope {
	for _, m := range some {
		if k := slices.Index(all, m); k >= 0 {
			all = slices.Delete(all, k, k+1)
		}
	}
	return all
}

// resent repeats the step in an otherwise empty network, since a set does not show that a message was sent again.
func (p *position) resent() (all []spec.Envelope) {
	net := p.stage.model.Network
	if net == nil || net.Kind != steps.GrowingSet || !net.Inside {
		return nil
	}
	in := p.stage.machine.NewInterpreter()
	state := in.Decode([]byte(p.before.Key()))
	for k, m := range slices.Backward(p.before.step().InFlight) {
		if !slices.Contains(p.step().Received, m) {
			net.Messages.Delete(net.Sent(state), k)
		}
	}
	in.Try(state, func(t machine.Trial) {
		if !t.Enabled || t.Step.Label() != p.Label() {
			return
		}
		for k := range net.Sent(t.After).Len() {
			m := net.Messages.At(net.Sent(t.After), k)
			from, to := net.NameOf(net.From(m)), net.NameOf(net.To(m))
			all = append(all, spec.Enveloped(from, to, net.Text(m)))
		}
	})
	return without(all, p.step().Received)
}

func (s *stage) actions() (names []string) {
	for _, a := range s.model.Actions {
		names = append(names, a.Name)
	}
	return names
}

// has reports whether a pattern may match a step in some state.
func (s *stage) has(pattern typedstep.Pattern) bool {
	for _, a := range s.model.Actions {
		if a.Name != pattern.Action || !a.Fixed {
			continue
		}
		params := a.Params()
		for k := range params.Load(nil) {
			if pattern.All() || pattern.Matches(steps.Label(a.Name, params.Args(k))) {
				return true
			}
		}
		return false
	}
	return true
}

// hidden returns the variables that are not about the nodes: the network and the history.
func (s *stage) hidden() (names []string) {
	for _, path := range s.machine.History {
		names = append(names, machine.VariableName(path))
	}
	if net := s.model.Network; net != nil && net.Inside {
		for field := range s.model.State.Fields() {
			if field.Offset == net.At {
				names = append(names, machine.VariableName(field.Name))
			}
		}
	}
	return names
}
