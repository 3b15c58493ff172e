package machine

import (
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Interpreter runs a model one instance of an action at a time: see spectest.Interpreter.
type Interpreter struct {
	*Machine
	steps  *steps.Steps
	before snapshot
}

// NewInterpreter returns an interpreter of the machine, which has no reductions.
func (m *Machine) NewInterpreter() *Interpreter {
	in := &Interpreter{m, steps.New(m.layout, m.actions), m.newSnapshot()}
	in.steps.All = true
	return in
}

// Trial is one instance of an action, tried in a state.
type Trial struct {
	Step          Step
	Enabled       bool   // the update returned true
	Refused       string // the bound that excludes the step, or empty
	Before, After unsafe.Pointer

	in *Interpreter
	of *steps.Action
}

// ArgsMayVary reports whether the model's code could give the instance other arguments in the same state: it computes them, as for
// spec.ForEach, or could write to their slices.
func (t Trial) ArgsMayVary() bool {
	of := t.in.steps.Params(t.in.steps.Instance.Action()).Of
	return of != nil && (!t.of.Fixed || !of.Comparable())
}

// Guard returns the text of the first guard of the action that is false, or "" if all are true. named is false if
// the action names no guards.
func (t Trial) Guard() (otherwise string, named bool) {
	if t.of.Otherwise == nil {
		return "", false
	}
	return t.in.guard(t.of, t.Before, t.Step.Args()), true
}

// Init calls visit with a copy of every initial state.
func (in *Interpreter) Init(visit func(unsafe.Pointer)) {
	for s := range in.model.Init {
		readInitial(in.layout, func() { s = in.Clone(s) })
		visit(s)
	}
}

// Try calls visit for every instance of every action in a state. The states of a trial are valid during its visit only.
func (in *Interpreter) Try(from unsafe.Pointer, visit func(Trial)) {
	for a, act := range in.actions {
		in.before.take(from)
		in.steps.From(in.before.state)
		for in.steps.Of(a); in.steps.Next(); {
			t := Trial{Step: in.steps.Step(), Enabled: in.steps.Enabled, Before: in.steps.Before, After: in.steps.After, in: in, of: act}
			if in.steps.Refused >= 0 {
				t.Refused = act.Bounds[in.steps.Refused].Name
			}
			visit(t)
			in.steps.Restore()
		}
	}
}

// Evaluation is a property's answer about one state or step.
type Evaluation struct {
	Property string
	Kind     Kind
	Err      error // why it is violated
	Seen     bool  // a witness was found
}

// CheckState calls visit after each invariant, state witness and predicate of a temporal property is
// evaluated on s.
func (in *Interpreter) CheckState(s unsafe.Pointer, visit func(Evaluation)) {
	for _, p := range in.Machine.properties {
		switch {
		case p.Initial:
		case p.State != nil:
			visit(Evaluation{Property: p.Name, Kind: p.Kind, Err: p.State(s)})
		case p.Seen != nil:
			visit(Evaluation{Property: p.Name, Kind: p.Kind, Seen: p.Seen(s)})
		}
	}
	for k, a := range in.atoms {
		if a.Holds != nil {
			a.Holds(s)
			visit(Evaluation{Property: in.Atoms[k].Property, Kind: KindTemporal})
		}
	}
}

// CheckStep calls visit after each step invariant, step witness and predicate on steps of a temporal
// property is evaluated on the step from old to new.
func (in *Interpreter) CheckStep(old, new unsafe.Pointer, step Step, visit func(Evaluation)) {
	for _, p := range in.Machine.properties {
		switch {
		case !p.about(step.Action):
		case p.Step != nil:
			visit(Evaluation{Property: p.Name, Kind: p.Kind, Err: p.Step(old, new, step)})
		case p.SeenStep != nil:
			visit(Evaluation{Property: p.Name, Kind: p.Kind, Seen: p.SeenStep(old, new, step)})
		}
	}
	for k, a := range in.atoms {
		if a.Step != nil {
			a.Step(old, new)
			visit(Evaluation{Property: in.Atoms[k].Property, Kind: KindTemporal})
		}
	}
}

// Within reports whether a state satisfies every constraint.
func (in *Interpreter) Within(s unsafe.Pointer) bool {
	return !slices.ContainsFunc(in.model.Constraints, func(c Constraint) bool { return !c.Holds(s) })
}

// Read is CheckState, and evaluates constraints and Terminal too. It calls visit after each, with the two parts of its name.
func (in *Interpreter) Read(s unsafe.Pointer, visit func(kind, name string)) {
	in.CheckState(s, func(e Evaluation) { visit("property ", e.Property) })
	for _, c := range in.model.Constraints {
		c.Holds(s)
		visit("constraint ", c.Name)
	}
	in.Terminal(s)
	visit("", "Terminal")
}

// Terminal reports whether a state may lack successors.
func (in *Interpreter) Terminal(s unsafe.Pointer) bool {
	return in.model.Terminal != nil && in.model.Terminal(s)
}

// State returns the state as a Go value.
func (in *Interpreter) State(s unsafe.Pointer) reflect.Value {
	return reflect.NewAt(in.model.State, s).Elem()
}

// Assign makes to a deep copy of s.
func (in *Interpreter) Assign(to, s unsafe.Pointer) { in.layout.NewScratch().Copy(to, s) }

// Clone returns a deep copy of a state.
func (in *Interpreter) Clone(s unsafe.Pointer) unsafe.Pointer {
	out := in.layout.New()
	in.Assign(out, s)
	return out
}

// SameMemory reports whether two states, and their slices, hold the same bytes. Equal states may differ in their padding.
func (in *Interpreter) SameMemory(p, q unsafe.Pointer) bool { return in.layout.Equal(p, q, 0, 0) }

// Encode appends the canonical encoding of a state, its identity, to buf.
func (in *Interpreter) Encode(buf []byte, s unsafe.Pointer) []byte { return in.layout.Append(buf, s) }

// Decode returns the state with the given encoding.
func (in *Interpreter) Decode(encoded []byte) unsafe.Pointer {
	out := in.layout.New()
	in.layout.NewScratch().Decode(out, encoded)
	return out
}
