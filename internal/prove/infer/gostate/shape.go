package gostate

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// kind classifies a part of a state.
type kind uint8

const (
	ignored kind = iota
	boolean
	integer
	text
	counter // spec.PC
	element // of an index type
	subset  // spec.Subset
	bitset  // spec.Bits
	record
	function // spec.Fn
	array
	slice
	sequence // spec.Seq
	vector   // spec.Vec
	set      // spec.Set, spec.Messages
	bag      // spec.Bag, spec.MessageBag
	links    // spec.FIFO
)

const specPath = "github.com/mcheck/mcheck/spec"

// Limits on what is remembered of the observed states.
const (
	maxValues   = 64
	maxElements = 4096
)

// A shape is the type of a part of the state, with the values that were observed there.
type shape struct {
	kind  kind
	typ   reflect.Type
	field reflect.StructField // if it is a field of a record
	index reflect.Type        // of an element, a subset or a function
	size  int                 // of that domain; the capacity of an array or a vector

	basic reflect.Kind // of typ
	bytes uintptr      // the size of typ

	fields []*shape
	elem   *shape
	data   uintptr // offset of the elements, or of the slice that holds them

	values  []int64  // of a scalar, in ascending order; for a string, positions in strings
	strings []string // in the order of their appearance
	used    int      // the most elements seen; for an array, up to the last one that is not zero
	pool    []member // the different elements of a collection
	pooled  map[string]bool
	layout  *codec.Layout // of the elements
}

// A member is an element that was seen in a collection.
type member struct {
	at        unsafe.Pointer
	reachable bool
}

// shapeOf describes a type. Unexported fields are ignored unless they belong to the package home, since the generated
// code could not read them.
func shapeOf(t reflect.Type, home string, domains []codec.Domain) *shape {
	s := &shape{typ: t, basic: t.Kind(), bytes: t.Size()}
	over := func(k kind, index reflect.Type) {
		s.kind, s.index = k, index
		for _, d := range domains {
			if d.Type == index {
				s.size = d.Size
			}
		}
	}
	of := func(k kind, elem reflect.Type, data uintptr) {
		s.kind, s.elem, s.data = k, shapeOf(elem, home, domains), data
		if k >= slice {
			s.pooled = map[string]bool{}
			s.layout, _ = codec.Of(elem, domains) // it is part of a state that has a layout
		}
	}
	name, _, _ := strings.Cut(t.Name(), "[")
	if t.PkgPath() != specPath {
		name = ""
	}
	lists := map[string]kind{"Set": set, "Messages": set, "Bag": bag, "MessageBag": bag, "Seq": sequence, "FIFO": links}
	switch k := t.Kind(); {
	case codec.IsIndex(t):
		over(element, t)
	case name == "Subset":
		over(subset, codec.MarkedWith(t))
		s.data = t.Field(1).Offset
	case name == "PC":
		s.kind = counter
	case name == "Bits":
		s.kind = bitset
	case name == "Fn":
		over(function, codec.MarkedWith(t))
		of(function, t.Field(1).Type.Elem(), t.Field(1).Offset)
	case name == "Vec":
		of(vector, t.Field(2).Type.Elem(), t.Field(2).Offset)
		s.size = t.Field(2).Type.Len()
	case lists[name] != ignored:
		inner, data := t, uintptr(0)
		for inner.Kind() == reflect.Struct {
			last := inner.Field(inner.NumField() - 1)
			inner, data = last.Type, data+last.Offset
		}
		of(lists[name], inner.Elem(), data)
	case name != "":
	case k == reflect.Struct:
		s.kind = record
		for f := range t.Fields() {
			if f.Name != "_" && (f.IsExported() || f.PkgPath == home) {
				part := shapeOf(f.Type, home, domains)
				part.field = f
				s.fields = append(s.fields, part)
			}
		}
	case k == reflect.Array:
		of(array, t.Elem(), 0)
		s.size = t.Len()
	case k == reflect.Slice:
		of(slice, t.Elem(), 0)
	case k == reflect.Bool:
		s.kind = boolean
	case k == reflect.String:
		s.kind = text
	case k >= reflect.Int && k <= reflect.Uint64:
		s.kind = integer
	}
	return s
}

func (s *shape) scalar() bool { return s.kind >= boolean && s.kind <= bitset }

// value returns a scalar as a number: an ordinal, a bit mask, or the position of a string, which is -1 if it is new.
func (s *shape) value(p unsafe.Pointer) int64 {
	switch s.kind {
	case boolean, element:
		return int64(*(*uint8)(p))
	case subset:
		return int64(*(*uint16)(unsafe.Add(p, s.data)))
	case counter:
		return int64(*(*uint32)(p))
	case text:
		return int64(slices.Index(s.strings, *(*string)(p)))
	}
	switch s.basic {
	case reflect.Int8:
		return int64(*(*int8)(p))
	case reflect.Uint8:
		return int64(*(*uint8)(p))
	case reflect.Int:
		return int64(*(*int)(p))
	}
	v := s.in(p)
	if v.CanInt() {
		return v.Int()
	}
	return int64(v.Uint())
}

// store is the inverse of value.
func (s *shape) store(p unsafe.Pointer, v int64) {
	switch to := s.in(p); {
	case s.kind == boolean || s.kind == element:
		*(*uint8)(p) = uint8(v)
	case s.kind == subset:
		*(*uint16)(unsafe.Add(p, s.data)) = uint16(v)
	case s.kind == counter:
		*(*uint32)(p) = uint32(v)
	case s.kind == text:
		to.SetString(s.strings[v])
	case to.CanInt():
		to.SetInt(v)
	default:
		to.SetUint(uint64(v))
	}
}

func (s *shape) in(p unsafe.Pointer) reflect.Value { return reflect.NewAt(s.typ, p).Elem() }

// span returns the first element of a collection and their number.
func (s *shape) span(p unsafe.Pointer) (first unsafe.Pointer, n int) {
	first = unsafe.Add(p, s.data)
	switch s.kind {
	case function, array:
		return first, s.size
	case vector:
		return first, min(int(*(*uint8)(p)), s.size)
	}
	return *(*unsafe.Pointer)(first), (*codec.Slice)(first).Len()
}

func (s *shape) nth(first unsafe.Pointer, k int) unsafe.Pointer {
	return unsafe.Add(first, uintptr(k)*s.elem.bytes)
}

// observe records the values in a part of a state, which must not change afterwards.
func (s *shape) observe(p unsafe.Pointer, reachable bool) {
	switch {
	case s.scalar():
		v := s.value(p)
		if s.kind == text && v < 0 && len(s.strings) < maxValues {
			v, s.strings = int64(len(s.strings)), append(s.strings, *(*string)(p))
		}
		if k, known := slices.BinarySearch(s.values, v); !known && len(s.values) < maxValues {
			s.values = slices.Insert(s.values, k, v)
		}
	case s.kind == record:
		for _, f := range s.fields {
			f.observe(unsafe.Add(p, f.field.Offset), reachable)
		}
	case s.elem != nil:
		first, n := s.span(p)
		for s.kind == array && n > s.used && s.elem.in(s.nth(first, n-1)).IsZero() {
			n--
		}
		s.used = max(s.used, n)
		var key [64]byte
		for k := range n {
			e := s.nth(first, k)
			if s.layout != nil {
				key := s.layout.Append(key[:0], e)
				if s.pooled[string(key)] || len(s.pool) == maxElements {
					continue
				}
				s.pooled[string(key)], s.pool = true, append(s.pool, member{e, reachable})
			}
			s.elem.observe(e, reachable)
		}
	}
}

// name returns the label of a counter, or what the String method of an integer says, or "".
func (s *shape) name(v int64) (name string) {
	defer func() {
		if recover() != nil { // an enumeration, outside of its range
			name = ""
		}
	}()
	p := reflect.New(s.typ)
	s.store(p.UnsafePointer(), v)
	if s.kind == counter {
		return fmt.Sprint(p.Interface().(interface{ Display() any }).Display())
	}
	if named, ok := p.Interface().(fmt.Stringer); ok {
		return named.String()
	}
	return ""
}

// enumeration reports whether the values are names rather than numbers. A String method that prints the number, as
// in "t1", does not make an enumeration.
func (s *shape) enumeration() bool {
	return s.kind == text || s.kind == counter || s.kind == integer && slices.ContainsFunc(s.values, func(v int64) bool {
		return v >= 0 && s.name(v) != "" && !strings.Contains(s.name(v), fmt.Sprint(v))
	})
}

// walk visits a shape and all that it contains.
func (s *shape) walk(visit func(*shape)) {
	visit(s)
	for _, f := range s.fields {
		f.walk(visit)
	}
	if s.elem != nil {
		s.elem.walk(visit)
	}
}
