package codec

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"
	"unsafe"
)

// This file finds local values: those whose encodings have a meaning only in the process that wrote them.

var madeLocal atomic.Bool

// NoteLocal records that this process has made a local value, so that Layout.Local must look for one.
func NoteLocal() { madeLocal.Store(true) }

// MadeLocal reports whether this process has made a local value.
func MadeLocal() bool { return madeLocal.Load() }

// Confined returns an error if no encoding of this layout may be read by another process. Without the linker's table,
// two processes may give different types the same ID.
func (l *Layout) Confined() error {
	if l.graph == nil || linked() {
		return nil
	}
	return errors.New("a state with maps, pointers or interfaces cannot be checkpointed or distributed; " + linkedRemedy)
}

// Local describes a local value in the value at p, and what to use instead. It returns "" if there is none.
func (l *Layout) Local(p unsafe.Pointer) string {
	if l.graph != nil {
		e := l.graph.newEncoder()
		defer e.release()
		if e.encode(part{l.graph.root, p}); e.localError != nil {
			return fmt.Sprintf("the error %q, which is identified by its address; store a code or a string", e.localError)
		}
		return describeGrown(e.localVec)
	}
	var grown *node
	var find func(n *node, base unsafe.Pointer) bool
	find = func(n *node, base unsafe.Pointer) bool {
		at := unsafe.Add(base, n.off)
		data, count := at, n.count
		switch {
		case n.kind == kPrefix && int(*(*byte)(at)) > n.count:
			grown = n
			return true
		case n.kind == kPrefix || n.kind == kSlice:
			data, count = n.elements(at)
		case n.kind != kArray:
			return slices.ContainsFunc(n.fields, func(f *node) bool { return find(f, at) })
		}
		for k := range uintptr(count) {
			if find(n.elem, unsafe.Add(data, k*n.stride)) {
				return true
			}
		}
		return false
	}
	find(l.root, p)
	return describeGrown(grown)
}

func describeGrown(vec *node) string {
	if vec == nil {
		return ""
	}
	return fmt.Sprintf("a spec.Vec that has grown beyond its array %v; use a larger array", arrayIn(vec.typ))
}

// arrayIn returns the type of the array of a Vec, which is its last field.
func arrayIn(vec reflect.Type) reflect.Type { return vec.Field(vec.NumField() - 1).Type }
