package mirror

// This file says which TLA+ value mirrors a Go value; docs/reference/mirror.md has the table. Package lockstep follows
// the same table, but compares two values where this file computes what to hash.

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Contents returns the state of a Go model without what TLA+ lacks: the sharing of objects, nil maps, and interfaces.
func Contents(m *machine.Model, state machine.Value) machine.Value {
	if m.Interpreted != nil || !codec.IsGraph(m.State) {
		return state
	}
	state = state.Followed()
	simplify(&state)
	return state
}

func simplify(v *machine.Value) {
	if v.GoMap && v.Kind == machine.AtomValue {
		v.Kind = machine.FunctionValue
	}
	if v.Kind == machine.RecordValue && len(v.Fields) > 0 && v.Fields[0].Name == machine.TypeField {
		if _, hasOwn := v.At(typeField); hasOwn {
			v.Fields = v.Fields[1:]
		} else {
			name := strings.TrimLeft(v.Fields[0].Value.String(), "*")
			v.Fields[0] = machine.Field{Name: typeField, Value: machine.Value{Atom: name}}
		}
	}
	for k := range v.Fields {
		simplify(&v.Fields[k].Value)
	}
	for k := range v.Elems {
		simplify(&v.Elems[k])
	}
}

// typeField is the field of a TLA+ record that tells which Go type it stands for.
const typeField = "type"

// MeansNothing reports whether a word is a usual name of the missing value.
func MeansNothing(word string) bool {
	return slices.Contains([]string{"", "nil", "none", "null"}, strings.ToLower(word))
}

// container is a kind of Go value that several kinds of TLA+ value can mirror.
type container uint8

const (
	otherValue container = iota
	goArray
	goSlice
	goMap
	goBag
)

// form is what is known of the Go values at one position in a variable. The model's values must be seen first, since
// the form then says how to read those of the module: <<>> may be an empty slice, map or bag.
type form struct {
	container container
	length    int            // of an array
	constants map[string]any // the numbers that have names in the source
	parts     map[string]*form
	// misfit is shared by all forms of a variable. It reports a sequence that is not as long as its Go array.
	misfit *bool
}

func newForm() *form { return &form{misfit: new(bool)} }

// The names of the parts that are no fields.
const (
	keysPart   = "[key]"
	valuesPart = "[]"
)

func (f *form) part(name string) *form {
	if f.parts == nil {
		f.parts = map[string]*form{}
	}
	if f.parts[name] == nil {
		f.parts[name] = &form{misfit: f.misfit}
	}
	return f.parts[name]
}

func (f *form) learn(v machine.Value) {
	switch {
	case v.GoMap:
		f.container = goMap
	case v.Resizable:
		f.container = goSlice
	case v.Kind == machine.ArrayValue:
		f.container, f.length = goArray, len(v.Elems)
	case v.Kind == machine.BagValue:
		f.container = goBag
	case v.Constant != "":
		if f.constants == nil {
			f.constants = map[string]any{}
		}
		f.constants[plain(v.Constant)] = v.Atom
	}
}

// normal removes what Go and TLA+ spell differently, so that a value and its mirror have the same result.
func (f *form) normal(v machine.Value, side Side) machine.Value {
	if side == Model {
		f.learn(v)
	}
	if IsFIFO(v) { // a single sequence does not show the links
		v.Keys = nil
	}
	switch {
	case v.Kind == machine.AtomValue:
		return machine.Value{Atom: f.atom(v.Atom)}
	case f.container == goMap:
		return f.entries(v, side)
	case f.container == goBag && side == Module:
		v = asBag(v)
	case v.Kind == machine.SequenceValue && (f.container == goSlice || f.container == goArray && len(v.Elems) == f.length):
		v.Kind = machine.ArrayValue
	case v.Kind == machine.SequenceValue && f.container == goArray:
		*f.misfit = true
	}
	out := machine.Value{Kind: v.Kind}
	for _, field := range v.Fields {
		name, part := plain(field.Name), valuesPart
		if v.Kind == machine.RecordValue {
			part = name
		}
		out.Fields = append(out.Fields, machine.Field{Name: name, Value: f.part(part).normal(field.Value, side)})
	}
	for _, e := range v.Elems {
		out.Elems = append(out.Elems, f.part(valuesPart).normal(e, side))
	}
	for _, k := range v.Keys {
		out.Keys = append(out.Keys, f.part(keysPart).normal(k, side))
	}
	return renumbered(out)
}

func (f *form) atom(a any) any {
	word, isWord := a.(string)
	if !isWord {
		return a
	}
	if n, err := strconv.ParseInt(word, 10, 64); err == nil {
		return n
	}
	if n, named := f.constants[plain(word)]; named {
		return n
	}
	if MeansNothing(plain(word)) {
		return nil
	}
	return plain(word)
}

// renumbered drops the missing values at the end of a sequence, and makes an array, or a function over s1, s2, ..., a
// function over 0, 1, ....
func renumbered(v machine.Value) machine.Value {
	for n := len(v.Elems); v.Kind == machine.SequenceValue && n > 0 && v.Elems[n-1].Equal(machine.Value{}); n-- {
		v.Elems = v.Elems[:n-1]
	}
	overElements := v.Kind == machine.FunctionValue
	for k, f := range v.Fields {
		overElements = overElements && numbered(f.Name) != f.Name && numbered(f.Name) == strconv.Itoa(k+1)
	}
	for k := 0; overElements && k < len(v.Fields); k++ {
		v.Fields[k].Name, v.Keys = strconv.Itoa(k), nil
	}
	if v.Kind == machine.ArrayValue {
		for k, e := range v.Elems {
			v.Fields = append(v.Fields, machine.Field{Name: strconv.Itoa(k), Value: e})
		}
		v.Kind, v.Elems = machine.FunctionValue, nil
	}
	return v
}

// entries returns a map or its mirror as a set of pairs. Go reads an absent key as the zero value, so it omits those.
func (f *form) entries(v machine.Value, side Side) machine.Value {
	out := machine.Value{Kind: machine.SetValue}
	for key, value := range mapping(v) {
		key, value = f.part(keysPart).normal(key, side), f.part(valuesPart).normal(value, side)
		if !isZero(value) {
			out.Elems = append(out.Elems, machine.Value{
				Kind: machine.RecordValue, Fields: []machine.Field{{Name: "key", Value: key}, {Name: "value", Value: value}},
			})
		}
	}
	return out
}

// mapping iterates over the arguments and results of a function of any kind. A set maps its members to true.
func mapping(v machine.Value) iter.Seq2[machine.Value, machine.Value] {
	return func(yield func(key, value machine.Value) bool) {
		for k, field := range v.Fields {
			key := machine.Value{Atom: field.Name}
			if v.Keys != nil {
				key = v.Keys[k]
			}
			if !yield(key, field.Value) {
				return
			}
		}
		for k, e := range v.Elems {
			key, value := machine.Value{Atom: int64(k + 1)}, e
			if v.Kind == machine.SetValue {
				key, value = e, machine.Value{Atom: true}
			}
			if !yield(key, value) {
				return
			}
		}
	}
}

func isZero(v machine.Value) bool {
	if v.Kind == machine.RecordValue {
		return !slices.ContainsFunc(v.Fields, func(f machine.Field) bool { return !isZero(f.Value) })
	}
	return len(v.Fields)+len(v.Elems) == 0 && slices.Contains([]any{nil, false, int64(0), uint64(0)}, v.Atom)
}

// asBag returns the bag that a TLA+ set, or a function to numbers, stands for. It returns other values as they are.
func asBag(v machine.Value) machine.Value {
	if v.Kind == machine.SetValue {
		return machine.Value{Kind: machine.BagValue, Elems: v.Elems}
	}
	const maxCopies = 1000 // a larger number counts something else
	bag := machine.Value{Kind: machine.BagValue}
	for member, copies := range mapping(v) {
		n, isNumber := copies.Atom.(int64)
		if !isNumber || n < 0 || n > maxCopies {
			return v
		}
		bag.Elems = append(bag.Elems, slices.Repeat([]machine.Value{member}, int(n))...)
	}
	return bag
}
