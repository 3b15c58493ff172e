package spectest

import (
	"fmt"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Interpreter runs a model one instance of an action at a time: straight from
// the definitions, one deep copy a step, with no thought of speed. It is not safe
// for concurrent use.
type Interpreter[S any] struct{ is *machine.Interpreter }

// Interpret checks that the model is well formed and returns an interpreter of
// it, without any reduction.
func Interpret[S any](m spec.Model[S]) (*Interpreter[S], error) {
	in, err := interpret(m)
	return &Interpreter[S]{in}, err
}

func interpret(m spec.Checkable) (*machine.Interpreter, error) {
	compiled, err := m.Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		return nil, fmt.Errorf("spectest: %w", err)
	}
	return compiled.NewInterpreter(), nil
}

// Trial is one instance of an action, tried in a state.
type Trial[S any] struct {
	machine.Trial
	// Before is the copy of the state that the domain and the bounds have read,
	// After the copy that the update has worked on, enabled or not. If it is not, both copies are used again.
	Before, After *S
}

// Evaluation is a property's answer about one state or step.
type Evaluation = machine.Evaluation

// Init calls visit with a copy of every initial state.
func (in *Interpreter[S]) Init(visit func(*S)) {
	in.is.Init(func(s unsafe.Pointer) { visit((*S)(s)) })
}

// Try calls visit for every instance of every action in *from. The steps of the
// model are the trials that are enabled and not refused.
func (in *Interpreter[S]) Try(from *S, visit func(Trial[S])) {
	in.is.Try(unsafe.Pointer(from), func(t machine.Trial) {
		if t.Enabled {
			t.Before, t.After = in.is.Clone(t.Before), in.is.Clone(t.After)
		}
		visit(Trial[S]{t, (*S)(t.Before), (*S)(t.After)})
	})
}

// CheckState calls visit after each invariant, state witness and predicate of a
// temporal property is evaluated on *s.
func (in *Interpreter[S]) CheckState(s *S, visit func(Evaluation)) {
	in.is.CheckState(unsafe.Pointer(s), visit)
}

// CheckStep calls visit after each step invariant, step witness and predicate on steps
// of a temporal property is evaluated on the trial, a step from *old to *new.
func (in *Interpreter[S]) CheckStep(old, new *S, step machine.Step, visit func(Evaluation)) {
	in.is.CheckStep(unsafe.Pointer(old), unsafe.Pointer(new), step, visit)
}

// Encode returns the canonical encoding of *s: the state's identity.
func (in *Interpreter[S]) Encode(s *S) []byte { return in.is.Encode(nil, unsafe.Pointer(s)) }
