package reuse

// This file encodes a value exactly, or not at all. JSON and gob would silently drop some fields, and gob also turns an
// empty list into nil, which the evidence shows. Only the executable that wrote the bytes reads them.

import (
	"encoding/binary"
	"reflect"
	"slices"
	"unsafe"
)

// atoms are the types that an interface may hold.
var atoms = []reflect.Type{
	reflect.TypeFor[bool](), reflect.TypeFor[int64](), reflect.TypeFor[uint64](), reflect.TypeFor[string](),
}

const maxDepth = 100 // ends a cycle

// encode returns the bytes of what p points to. It fails if that has a function, a cycle or an unknown dynamic type.
func encode(p any) (data []byte, ok bool) {
	var e encoder
	e.value(reflect.ValueOf(p).Elem(), 0)
	return e.data, !e.failed
}

// decode undoes encode, into a zero value.
func decode(data []byte, p any) (ok bool) {
	defer func() { ok = recover() == nil && ok }() // the data may end early
	d := decoder{data}
	d.value(reflect.ValueOf(p).Elem())
	return len(d.data) == 0
}

func isScalar(v reflect.Value) bool {
	return reflect.Bool <= v.Kind() && v.Kind() <= reflect.Complex128
}

func memoryOf(v reflect.Value) []byte {
	return unsafe.Slice((*byte)(v.Addr().UnsafePointer()), v.Type().Size())
}

// field returns a field as if it were exported.
func field(v reflect.Value, k int) reflect.Value {
	return reflect.NewAt(v.Field(k).Type(), v.Field(k).Addr().UnsafePointer()).Elem()
}

type encoder struct {
	data   []byte
	failed bool
}

func (e *encoder) number(n int) { e.data = binary.AppendVarint(e.data, int64(n)) }

// value appends 0 for a zero value, and otherwise 1 and its contents.
func (e *encoder) value(v reflect.Value, depth int) {
	e.failed = e.failed || depth > maxDepth
	if e.failed || v.IsZero() {
		e.number(0)
		return
	}
	e.number(1)
	if !v.CanAddr() {
		addressable := reflect.New(v.Type()).Elem()
		addressable.Set(v)
		v = addressable
	}
	switch kind := v.Kind(); {
	case isScalar(v):
		e.data = append(e.data, memoryOf(v)...)
	case kind == reflect.String:
		e.number(v.Len())
		e.data = append(e.data, v.String()...)
	case kind == reflect.Pointer:
		e.value(v.Elem(), depth+1)
	case kind == reflect.Interface && slices.Contains(atoms, v.Elem().Type()):
		e.number(slices.Index(atoms, v.Elem().Type()))
		e.value(v.Elem(), depth+1)
	case kind == reflect.Struct:
		for k := range v.NumField() {
			e.value(field(v, k), depth+1)
		}
	case kind == reflect.Slice || kind == reflect.Array:
		e.number(v.Len())
		for k := range v.Len() {
			e.value(v.Index(k), depth+1)
		}
	case kind == reflect.Map:
		e.number(v.Len())
		for _, key := range v.MapKeys() {
			e.value(key, depth+1)
			e.value(v.MapIndex(key), depth+1)
		}
	default:
		e.failed = true
	}
}

type decoder struct{ data []byte }

func (d *decoder) take(n int) []byte {
	taken := d.data[:n]
	d.data = d.data[n:]
	return taken
}

func (d *decoder) number() int {
	n, size := binary.Varint(d.data)
	d.take(max(size, 1))
	return int(n)
}

func (d *decoder) next(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	d.value(v)
	return v
}

func (d *decoder) value(v reflect.Value) {
	if d.number() == 0 {
		return
	}
	switch kind := v.Kind(); {
	case isScalar(v):
		copy(memoryOf(v), d.take(int(v.Type().Size())))
	case kind == reflect.String:
		v.SetString(string(d.take(d.number())))
	case kind == reflect.Pointer:
		v.Set(d.next(v.Type().Elem()).Addr())
	case kind == reflect.Interface:
		v.Set(d.next(atoms[d.number()]))
	case kind == reflect.Struct:
		for k := range v.NumField() {
			d.value(field(v, k))
		}
	case kind == reflect.Slice || kind == reflect.Array:
		n := d.number()
		if kind == reflect.Slice {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
		}
		for k := range n {
			d.value(v.Index(k))
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range d.number() {
			v.SetMapIndex(d.next(v.Type().Key()), d.next(v.Type().Elem()))
		}
	}
}
