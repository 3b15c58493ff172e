package explorer

import (
	"errors"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Machine is a compiled model. [Compile] returns one; [Run], [Replay], [NewNavigator] and the functions of
// package behaviour take one. Treat it as an opaque handle, apart from the fields Name, Actions and Properties.
type Machine = machine.Machine

// CompileOptions selects the properties that a [Machine] checks and the reductions that it uses. The zero value
// selects every property that is not marked OnRequest, and no reductions.
//
//	Properties []string // the properties to check; nil means the default ones
//	Every      bool     // check all properties, including those marked OnRequest
//	Show       string   // a witness to search for, as if it were a violation
//	Symmetry   bool     // use the model's declared symmetry
//	Reduce     bool     // use the reductions of messages
//	Without    []string // the reductions of messages to leave out
//	View       bool     // use the VIEW of a TLA+ module
//	CapGaps    bool     // store the order of the model's counters instead of their values
type CompileOptions = machine.CompileOptions

// Compile checks that a model is well formed and prepares it for a search. Most programs need only [Check], which
// compiles the model and chooses its reductions.
func Compile(model spec.Checkable, opts CompileOptions) (*Machine, error) {
	if model == nil {
		return nil, errors.New("cannot compile a nil model")
	}
	return model.Untyped().Compile(opts)
}

// Value is a state, or a part of one, without its Go type. Its String method formats it as in a counterexample.
//
//	Kind   ValueKind
//	Atom   any     // for an AtomValue: nil, a bool, an int64, a uint64 or a string
//	Fields []Field // for a record or a function: each has a Name and a Value
//	Elems  []Value // for a set, bag, sequence or array
//	Text   string  // the result of the Go type's String method, if it has one
type Value = machine.Value

// ValueKind is the shape of a [Value].
type ValueKind = machine.ValueKind

// The shapes of a [Value].
const (
	AtomValue     = machine.AtomValue
	RecordValue   = machine.RecordValue
	FunctionValue = machine.FunctionValue
	SetValue      = machine.SetValue
	BagValue      = machine.BagValue
	SequenceValue = machine.SequenceValue
	ArrayValue    = machine.ArrayValue
)
