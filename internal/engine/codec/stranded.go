package codec

import (
	"reflect"
	"slices"
	"unsafe"
)

// Stranded describes a pointer in the initial state at p that was meant to point to a field of it, or returns "". Init
// yields states by value, so such a pointer leads into another variable of the state's type: one heap object that
// holds the same pointers as the state.
func (l *Layout) Stranded(p unsafe.Pointer) string {
	if l.graph == nil {
		return ""
	}
	type field struct {
		path string
		off  uintptr
	}
	fields, references := map[reflect.Type][]field{}, []uintptr(nil)
	var list func(t reflect.Type, f field)
	list = func(t reflect.Type, f field) {
		switch fields[t] = append(fields[t], f); t.Kind() {
		case reflect.Pointer, reflect.Map, reflect.Slice:
			references = append(references, f.off)
		case reflect.Interface:
			references = append(references, f.off+unsafe.Sizeof(p))
		case reflect.Array:
			for k := range uintptr(t.Len()) {
				list(t.Elem(), field{f.path, f.off + k*t.Elem().Size()})
			}
		case reflect.Struct:
			for in := range t.Fields() {
				list(FieldType(t, in), field{f.path + "." + in.Name, f.off + in.Offset})
			}
		}
	}
	list(l.Type, field{path: l.Type.Name()})
	e := l.graph.newEncoder()
	defer e.release()
	e.encode(part{l.graph.root, p})
	for _, b := range e.blocks {
		if b.pointer == nil || b.size == l.Type.Size() { // the latter may be a separate object with the same contents
			continue
		}
		for _, f := range fields[b.pointer.elem.typ] {
			start := uintptr(b.at) - f.off
			if start == uintptr(p) {
				continue
			}
			if !linked() {
				return "an initial state has a pointer that may be meant for its own field " + f.path +
					", but Init yields states by value; hold that field through a pointer, or " + linkedRemedy
			}
			if !inOneObject(uintptr(b.at), start, start+l.Type.Size()) {
				continue
			}
			other := unsafe.Add(b.at, -int(f.off))
			if !slices.ContainsFunc(references, func(off uintptr) bool {
				return *(*uintptr)(unsafe.Add(other, off)) != *(*uintptr)(unsafe.Add(p, off))
			}) {
				return "an initial state has a pointer to its own field " + f.path + ", but Init yields states by value, " +
					"so the pointer leads to a separate object; hold that field through a pointer"
			}
		}
	}
	return ""
}
