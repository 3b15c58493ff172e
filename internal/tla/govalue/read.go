package govalue

import (
	"reflect"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// Read converts the field of the record at p.
func (f Field) Read(p unsafe.Pointer) value.Value { return f.Type.Read(unsafe.Add(p, f.offset)) }

// Read converts the used parts of the value at p. Unlike a trace, it shows an object at every pointer to it, and a nil
// map as an empty one.
func (t *Type) Read(p unsafe.Pointer) value.Value {
	if t.Optional {
		if p = *(*unsafe.Pointer)(p); p == nil {
			return t.of.names.Model(Nil)
		}
	}
	if t.atoms != nil && t.goType.Size() == 1 {
		return t.atoms[*(*uint8)(p)]
	}
	var keys, parts []value.Value
	switch v := reflect.NewAt(t.goType, p).Elem(); {
	case t.Kind == machine.RecordValue:
		for _, f := range t.Fields {
			if f.Type.used {
				keys = append(keys, f.key)
				parts = append(parts, f.Read(p))
			}
		}
	case t.Kind == machine.AtomValue || t.storage == bits:
		return t.viewed(v)
	case t.storage == fn:
		keys = t.Key.Elements()
		parts = t.Elem.readAll(v.Field(1), len(keys))
	case v.Kind() == reflect.Map:
		return t.readMap(v)
	default:
		return t.readCollection(v)
	}
	return value.FromPairs(keys, parts)
}

func (t *Type) viewed(v reflect.Value) value.Value {
	x := Of(t.of.model.View(v), t.of.names)
	if t.originals != nil {
		t.originals[x.Hash()] = copyOf(v)
	}
	return x
}

// readAll converts the first n elements of an array or a slice of values of type t.
func (t *Type) readAll(list reflect.Value, n int) []value.Value {
	all := make([]value.Value, n)
	for k := range all {
		all[k] = t.recall(list.Index(k).Addr().UnsafePointer())
	}
	return all
}

func (t *Type) readCollection(v reflect.Value) value.Value {
	switch t.storage {
	case subset:
		var members []value.Value
		for k, element := range t.Elem.Elements() {
			if v.Field(1).Uint()>>k&1 != 0 {
				members = append(members, element)
			}
		}
		return value.Set(members...)
	case vec:
		n, array := int(v.Field(1).Uint()), v.Field(2)
		if grown := n > array.Len(); grown {
			return t.viewed(v)
		}
		return value.Tuple(t.Elem.readAll(array, n)...)
	case network:
		// As for the model's own code, this makes the search do without the reductions of messages.
		steps.Seal(v.Field(1).Uint()).Check()
	}
	for v.Kind() == reflect.Struct {
		v = v.Field(v.NumField() - 1)
	}
	return collect(t.Kind, t.Elem.readAll(v, v.Len()))
}

func (t *Type) readMap(m reflect.Value) value.Value {
	var keys, parts []value.Value
	for key, part := range m.Seq2() {
		if t.Kind == machine.SetValue {
			keys = append(keys, t.Elem.Read(copyOf(key)))
			continue
		}
		keys = append(keys, t.Key.Read(copyOf(key)))
		parts = append(parts, t.Elem.Read(copyOf(part)))
	}
	if t.Kind == machine.SetValue {
		return value.Set(keys...)
	}
	return value.FromPairs(keys, parts)
}

// copyOf returns a pointer to a shallow copy of v.
func copyOf(v reflect.Value) unsafe.Pointer {
	p := reflect.New(v.Type())
	p.Elem().Set(v)
	return p.UnsafePointer()
}

// Span is a range of a state's memory.
type Span struct{ Offset, Size uintptr }

// Spans returns all memory that Read depends on, for a value at an offset. It returns false if Read follows a pointer.
func (t *Type) Spans(at uintptr) (all []Span, flat bool) {
	flat = true
	add := func(part *Type, offset uintptr) {
		spans, ok := part.Spans(at + offset)
		all = append(all, spans...)
		flat = flat && ok
	}
	switch {
	case !t.used:
	case !t.Fixed():
		layout, err := codec.Of(t.goType, t.of.model.Domains)
		return []Span{{at, t.goType.Size()}}, err == nil && layout.Flat() && !t.Optional && !codec.IsGraph(t.goType)
	case t.Kind == machine.RecordValue:
		for _, f := range t.Fields {
			add(f.Type, f.offset)
		}
	case t.storage == fn:
		slots := t.goType.Field(1)
		for k := range t.Key.Elements() {
			add(t.Elem, slots.Offset+uintptr(k)*slots.Type.Elem().Size())
		}
	default:
		for k := range t.goType.Len() {
			add(t.Elem, uintptr(k)*t.goType.Elem().Size())
		}
	}
	return all, flat
}
