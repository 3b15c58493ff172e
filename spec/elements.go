package spec

import (
	"fmt"
	"math/bits"
	"reflect"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// elements is what a collection holds, for formatting it.
type elements struct {
	kind  machine.ValueKind
	all   reflect.Value // a slice, or an array
	index reflect.Type  // of a function, whose values they are; or of a subset, whose bits they are
	// messages says that they are the messages of a network, which come and go, and do not change.
	messages bool
}

// elementsOf returns what a collection of this package holds, which is addressable; of other values it returns false. The type
// tells how they are stored: a method for that would be compiled for each type of element.
func elementsOf(v reflect.Value) (e elements, ok bool) {
	t := v.Type()
	if t.PkgPath() != vocabulary {
		return e, false
	}
	switch name, _, _ := strings.Cut(t.Name(), "["); name {
	case "Set":
		return elements{kind: machine.SetValue, all: field(v, 1)}, true
	case "Bag":
		return elements{kind: machine.BagValue, all: field(v, 1)}, true
	case "Seq":
		return elements{kind: machine.SequenceValue, all: field(v, 0)}, true
	case "Vec":
		return elements{kind: machine.SequenceValue, all: vecOf(v.Addr().Interface()).elems()}, true
	case "Fn":
		return elements{kind: machine.FunctionValue, all: field(v, 1), index: codec.MarkedWith(t)}, true
	case "Subset":
		index := codec.MarkedWith(t)
		return elements{kind: machine.SetValue, all: membersOf(field(v, 1).Uint()<<1, index), index: index}, true
	case "Bits":
		return elements{kind: machine.SetValue, all: membersOf(v.Uint(), reflect.TypeFor[int]())}, true
	case "Messages", "MessageBag", "FIFO":
		e, ok = elementsOf(field(v, 2))
		e.messages = true
	}
	return e, ok
}

// field returns a field that can be read although it is not exported.
func field(v reflect.Value, k int) reflect.Value {
	return reflect.NewAt(v.Type().Field(k).Type, v.Field(k).Addr().UnsafePointer()).Elem()
}

// text formats a collection.
func text(collection any) string {
	e, _ := elementsOf(addressable(collection))
	return e.String()
}

// addressable returns a copy of a value.
func addressable(value any) reflect.Value {
	v := reflect.New(reflect.TypeOf(value)).Elem()
	v.Set(reflect.ValueOf(value))
	return v
}

// membersOf returns a slice of those numbers, or elements of an index type, whose bits are set.
func membersOf(set uint64, t reflect.Type) reflect.Value {
	out := reflect.MakeSlice(reflect.SliceOf(t), bits.OnesCount64(set), 64)
	for k := range out.Len() {
		n := bits.TrailingZeros64(set)
		if set &= set - 1; t.Kind() == reflect.Int {
			out.Index(k).SetInt(int64(n))
		} else {
			out.Index(k).Set(codec.IndexOf(t, n))
		}
	}
	return out
}

// brackets are what collections are formatted in.
var brackets = map[machine.ValueKind][2]string{machine.SetValue: {"{", "}"}, machine.BagValue: {"(", ")"}, machine.SequenceValue: {"<<", ">>"}, machine.FunctionValue: {"[", "]"}}

// String formats sets as {a, b}, bags as (a, a, b), sequences as <<a, b>>, and functions as [s1: a, s2: b],
// without the elements that are mapped to the zero value: a function does not know its domain.
func (e elements) String() string {
	var parts []string
	for k := range e.all.Len() {
		part := codec.Sprint(e.all.Index(k).Interface())
		if e.kind == machine.FunctionValue {
			if part == codec.Sprint(reflect.Zero(e.all.Type().Elem()).Interface()) { // as text: an empty slice is like nil
				continue
			}
			part = fmt.Sprintf("%v: %s", codec.IndexOf(e.index, k+1), part)
		}
		parts = append(parts, part)
	}
	return brackets[e.kind][0] + strings.Join(parts, ", ") + brackets[e.kind][1]
}

// view is what a renderer sees of the collection.
func (e elements) view(d viewer) machine.Value {
	out := machine.Value{Kind: e.kind, Messages: e.messages}
	for k := range e.all.Len() {
		if e.kind != machine.FunctionValue {
			out.Elems = append(out.Elems, d.of(e.all.Index(k)))
			continue
		}
		if k == d.size(e.index) {
			break
		}
		out.Fields = append(out.Fields, machine.Field{Name: d.of(codec.IndexOf(e.index, k+1)).String(), Value: d.of(e.all.Index(k))})
	}
	return out
}
