// Package counters decides what a search with capped gaps (spec.NewCounter) says about the model with real values.
// Exact tests whether a search that found nothing covers all values, and Confirm replays a lasso. README.md has the
// reasoning.
package counters

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/ltl"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Event is the subject of a fairness condition: a conjunct, and the number of the instance or process.
type Event struct {
	Conjunct int
	Value    uint32
}

// step is all that a search can see of a step.
type step struct {
	instance machine.Instance
	excluded string // the bound or constraint that excludes it, as a phrase
	refused  bool   // that is a bound
	moves    bool
	raw      []byte // the state after it; nil if a refused step has none
	stored   []byte // the representative of that state; nil if the step is excluded
	findings []int  // the properties that it violates or witnesses
	// As in the state graph, a step has the atoms and events of all steps that are joined with it.
	atoms  ltl.Letter
	events []Event
}

// view is all that a search can see of a state.
type view struct {
	raw      []byte
	atoms    ltl.Letter
	findings []int
	terminal bool
	steps    []step
}

// observer runs the model on states with any values.
type observer struct {
	m        *machine.Machine
	w        machine.Worker
	gauge    *machine.Gauge
	temporal bool
	view     *view
	findings []int // of the step that is about to be reported
}

func newObserver(m *machine.Machine) *observer {
	temporal := slices.ContainsFunc(m.Properties, func(p machine.PropertyInfo) bool { return p.Kind.Temporal() })
	o := &observer{m: m, w: m.NewWorker(), gauge: m.NewGauge(), temporal: temporal}
	o.w.Keep(true)
	return o
}

// observe returns the view of a state, or an error if the model panics in it.
func (o *observer) observe(raw []byte) (v *view, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%s fails (%v)", o.w.Where(), cause)
		}
	}()
	v = &view{raw: raw}
	o.view, o.findings = v, nil
	o.w.Restore(raw)
	v.findings = o.checkState(nil)
	o.w.LoadRaw(raw)
	v.atoms = o.w.Atoms(false)
	if o.w.Expand(o, false) == 0 && !o.m.AllowDeadlock {
		v.terminal = o.w.Terminal(false)
	}
	for i := range v.steps {
		a := &v.steps[i]
		for j := range i {
			b := &v.steps[j]
			isSameStep := a.moves && a.raw != nil && bytes.Equal(a.raw, b.raw) && o.m.CanShow(a.instance.Action(), b.atoms)
			if o.temporal && isSameStep {
				a.atoms, a.events = a.atoms.Union(b.atoms), union(a.events, b.events)
				b.atoms, b.events = a.atoms, a.events
			}
		}
	}
	return v, nil
}

func union(a, b []Event) []Event {
	all := slices.Clone(a)
	for _, e := range b {
		if !slices.Contains(all, e) {
			all = append(all, e)
		}
	}
	return all
}

func (o *observer) checkState(findings []int) []int {
	found := func(property int) { findings = append(findings, property) }
	o.w.CheckState(false, func(property int, _ error) { found(property) }, found)
	return findings
}

// add notes the step to the current state.
func (o *observer) add(s step) {
	s.moves, s.findings, o.findings = o.w.Moves(), append(o.findings, s.findings...), nil
	if o.temporal && s.moves {
		if s.stored != nil {
			s.atoms = o.w.StepAtoms(false)
		}
		for k, atom := range o.m.Atoms {
			if atom.Action == s.instance.Action() {
				s.atoms = s.atoms.With(k)
			}
		}
		for k := range o.m.Fairness {
			if f := &o.m.Fairness[k]; slices.Contains(f.Actions, s.instance.Action()) {
				s.events = append(s.events, Event{k, o.w.Value(f, s.instance)})
			}
		}
	}
	o.view.steps = append(o.view.steps, s)
}

// Successor implements machine.Sink.
func (o *observer) Successor(id machine.Instance, _ uint64) {
	o.add(step{instance: id, stored: o.w.Encode([]byte{}), raw: o.w.EncodeRaw(nil)})
}

// Cut implements machine.Sink.
func (o *observer) Cut(id machine.Instance, constraint int) {
	o.add(step{
		instance: id, excluded: fmt.Sprintf("the constraint %q", o.m.Constraints[constraint]),
		raw: o.w.EncodeRaw(nil), findings: o.checkState(nil),
	})
}

// Refused implements machine.Sink.
func (o *observer) Refused(id machine.Instance, bound int) {
	s := step{instance: id, refused: true, excluded: fmt.Sprintf("the bound %q", o.m.Actions[id.Action()].Bounds[bound])}
	if o.w.Leads() != 0 {
		s.raw = o.w.EncodeRaw(nil)
	}
	o.add(s)
}

// Violated implements machine.Sink.
func (o *observer) Violated(_ machine.Instance, property int, _ error) {
	o.findings = append(o.findings, property)
}

// Seen implements machine.Sink.
func (o *observer) Seen(_ machine.Instance, property int) { o.findings = append(o.findings, property) }

// label formats a step from a state.
func (o *observer) label(from *view, s *step) string {
	o.w.LoadRaw(from.raw)
	return o.w.Label(s.instance)
}

// like reports whether a search treats two steps alike.
func (s *step) like(t *step) bool {
	return s.instance.Action() == t.instance.Action() && s.excluded == t.excluded && s.moves == t.moves &&
		bytes.Equal(s.stored, t.stored) && slices.Equal(s.findings, t.findings) && s.atoms == t.atoms &&
		s.sameEvents(t)
}

func (s *step) sameEvents(t *step) bool {
	missing := func(e Event) bool { return !slices.Contains(t.events, e) }
	return len(s.events) == len(t.events) && !slices.ContainsFunc(s.events, missing)
}
