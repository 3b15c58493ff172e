package spec

import (
	"reflect"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// variablesOf lists the variables of a state as people see them, see viewer.fields: the fields of its
// struct, or the whole if it is none; and the fields of what a function has for values, for all of them
// together, which is how TLA+ would have it.
func variablesOf(t reflect.Type, domains []codec.Domain) (all []machine.Variable) {
	if !plain(t) {
		return []machine.Variable{{Name: "state", At: []uintptr{0}, Type: t}}
	}
	for f := range t.Fields() {
		if f.Name == "_" || codec.Ignored(t, f) {
			continue
		}
		name, inner, at := machine.VariableName(f.Name), f.Type, []uintptr{f.Offset}
		if f.Anonymous && plain(f.Type) {
			name = ""
		} else {
			all = append(all, machine.Variable{Name: name, At: at, Type: f.Type})
		}
		if e, _ := elementsOf(reflect.New(f.Type).Elem()); e.kind == machine.FunctionValue {
			name += "[i]"
			inner, at = f.Type.Field(1).Type.Elem(), slots(f.Type, e.index, f.Offset, domains)
		}
		if plain(inner) && inner.PkgPath() != "sync/atomic" {
			for _, v := range variablesOf(inner, domains) {
				all = append(all, inside(v, name, at))
			}
		}
	}
	return all
}

// inside returns the variable of values that are at these offsets.
func inside(v machine.Variable, name string, offsets []uintptr) machine.Variable {
	out := machine.Variable{Name: v.Name, Type: v.Type}
	if name != "" {
		out.Name = name + "." + v.Name
	}
	for _, o := range offsets {
		for _, at := range v.At {
			out.At = append(out.At, o+at)
		}
	}
	return out
}

// slots returns where the values of a function are that is at the given offset.
func slots(fn reflect.Type, index reflect.Type, at uintptr, domains []codec.Domain) (all []uintptr) {
	for _, d := range domains {
		for k := range uintptr(d.Size) {
			if d.Type == index {
				all = append(all, at+fn.Field(1).Offset+k*fn.Field(1).Type.Elem().Size())
			}
		}
	}
	return all
}

// plain reports whether t is a struct that is no more than its fields.
func plain(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && !codec.IsIndex(t) && t.PkgPath() != vocabulary
}
