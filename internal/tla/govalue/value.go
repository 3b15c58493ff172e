// Package govalue converts between the states of Go models and TLA+ values, with the names that traces print.
//
// A struct is a record. A spec.Fn and a map are functions, as are an array and a slice, whose indexes begin at 0. A
// spec.Seq and a spec.Vec are sequences. A bag is a function from its elements to their numbers. Whatever prints as a
// word, such as s1, leader or nil, is the model value of that name, so that it can be compared with anything.
package govalue

import (
	"strconv"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Nil is the name of the value that stands for no element, and for a nil pointer.
const Nil = "nil"

// Of converts a state, or a part of one, as a trace shows it.
func Of(v machine.Value, names *value.Names) value.Value {
	var keys, parts []value.Value
	for _, e := range v.Elems {
		parts = append(parts, Of(e, names))
	}
	for k, f := range v.Fields {
		parts = append(parts, Of(f.Value, names))
		switch {
		case v.Kind == machine.RecordValue:
			keys = append(keys, names.String(f.Name))
		case v.Keys != nil:
			keys = append(keys, Of(v.Keys[k], names))
		default:
			keys = append(keys, Word(f.Name, names))
		}
	}
	switch v.Kind {
	case machine.AtomValue:
		return atom(v.Atom, names)
	case machine.RecordValue, machine.FunctionValue:
		return value.FromPairs(keys, parts)
	}
	return collect(v.Kind, parts)
}

// Word converts the text of an atom. A type that prints most of its values as numbers, such as a ballot that may also
// be none, keeps them as numbers.
func Word(text string, names *value.Names) value.Value {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && strconv.FormatInt(n, 10) == text {
		return value.Int(n)
	}
	return names.Model(text)
}

func atom(a any, names *value.Names) value.Value {
	switch a := a.(type) {
	case bool:
		return value.Bool(a)
	case int64:
		return value.Int(a)
	case uint64:
		return Word(strconv.FormatUint(a, 10), names) // which may be too large for an integer
	case string:
		return Word(a, names)
	}
	return names.Model(Nil)
}

// collect returns the set, bag, sequence or array of the elements.
func collect(kind machine.ValueKind, elems []value.Value) value.Value {
	switch kind {
	case machine.SetValue:
		return value.Set(elems...)
	case machine.SequenceValue:
		return value.Tuple(elems...)
	case machine.ArrayValue:
		return value.Func(value.Range(0, int64(len(elems))-1).Norm(), elems...)
	}
	return Bag(elems)
}

// Bag returns the function from some elements to their numbers.
func Bag(elems []value.Value) value.Value {
	copies := map[uint64]int64{}
	for _, e := range elems {
		copies[e.Hash()]++
	}
	counts := make([]value.Value, len(elems))
	for k, e := range elems {
		counts[k] = value.Int(copies[e.Hash()])
	}
	return value.FromPairs(elems, counts)
}
