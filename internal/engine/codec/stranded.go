package codec

import (
	"reflect"
	"slices"
	"unsafe"
)

// The runtime keeps this function available to other packages: see go.dev/issue/67401.
//
//go:linkname findObject runtime.findObject
func findObject(p, refBase, refOff uintptr) (base uintptr, span unsafe.Pointer, index uintptr)

// Stranded returns the path of a field that a pointer in the initial state at p was meant to point to, or "". Init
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
			base, _, index := findObject(uintptr(b.at), 0, 0)
			if base == 0 || start < base || start == uintptr(p) || !spans(base, index, start+l.Type.Size()) {
				continue
			}
			other := unsafe.Add(b.at, -int(f.off))
			if !slices.ContainsFunc(references, func(off uintptr) bool {
				return *(*uintptr)(unsafe.Add(other, off)) != *(*uintptr)(unsafe.Add(p, off))
			}) {
				return f.path
			}
		}
	}
	return ""
}

// spans reports whether the heap object at base, the index-th of its span, reaches end. findObject takes an address
// behind the last object of a span for a corrupt pointer, so spans asks about none.
func spans(base, index, end uintptr) bool {
	if index > 0 {
		previous, _, _ := findObject(base-1, 0, 0)
		return end-base <= base-previous
	}
	const page = 8192 // an object that is alone in its span is at least as large
	for at := base + wordSize; at < end; at += wordSize {
		if at-base >= page {
			return false
		}
		if found, _, _ := findObject(at, 0, 0); found != base {
			return false
		}
	}
	return true
}
