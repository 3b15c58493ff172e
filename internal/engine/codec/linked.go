//go:build gc && !purego

package codec

import (
	"reflect"
	"sync"
	"unsafe"
)

// This file has everything that depends on private symbols of the runtime, which keeps them available to other
// packages: see go.dev/issue/67401. What they return is not promised, so linked tests that in each program, and a
// later release of Go needs no change here unless it fails that test.

// linked reports whether the runtime answers as this file expects. If not, the program behaves as with portable.go.
var linked = sync.OnceValue(func() bool { return findsObjects() && listsTypes() && knowsSegments() })

// onHeap keeps the object of findsObjects off the stack.
var onHeap *[4]uintptr

func findsObjects() bool {
	onHeap = new([4]uintptr)
	base, _, _ := findObject(uintptr(unsafe.Pointer(&onHeap[2])), 0, 0)
	none, _, _ := findObject(uintptr(unsafe.Pointer(&inData)), 0, 0)
	return base == uintptr(unsafe.Pointer(onHeap)) && none == 0
}

func listsTypes() bool {
	for t := range listedTypes {
		if t == reflect.TypeFor[*module]() {
			return true
		}
	}
	return false
}

//go:nocheckptr
func knowsSegments() bool {
	return lastModule.data.has(unsafe.Pointer(&inData)) && lastModule.bss.has(unsafe.Pointer(&inBSS))
}

//go:linkname typelinks reflect.typelinks
func typelinks() (sections []unsafe.Pointer, offsets [][]int32)

//go:linkname rtypeOff reflect.rtypeOff
func rtypeOff(section unsafe.Pointer, offset int32) unsafe.Pointer

//go:linkname findObject runtime.findObject
func findObject(p, refBase, refOff uintptr) (base uintptr, span unsafe.Pointer, index uintptr)

//go:linkname lastModule runtime.lastmoduledatap
var lastModule *module

// listedTypes yields the types that the linker lists. Those are the unnamed ones, among them *T for a named type T.
func listedTypes(yield func(reflect.Type) bool) {
	sections, offsets := typelinks()
	for k, section := range sections {
		for _, offset := range offsets[k] {
			empty := [2]unsafe.Pointer{rtypeOff(section, offset)} // the first word of an interface is its type
			if !yield(reflect.TypeOf(*(*any)(unsafe.Pointer(&empty)))) {
				return
			}
		}
	}
}

// linkedTypes returns the program's types by ID.
var linkedTypes = sync.OnceValue(func() map[uint64][]reflect.Type {
	if !linked() {
		return nil
	}
	all, seen := map[uint64][]reflect.Type{}, map[reflect.Type]bool{}
	add := func(t reflect.Type) {
		if id := typeID(t); !seen[t] {
			all[id], seen[t] = append(all[id], t), true
		}
	}
	for t := range listedTypes {
		if add(t); t.Kind() == reflect.Pointer {
			add(t.Elem())
		}
	}
	return all
})

// module is the beginning of runtime.moduledata.
type module struct {
	_         uintptr
	_         [6][]byte
	_         [7]uintptr
	data, bss segment // the package-level variables that have pointers, with and without initial values
}

type segment struct{ from, to unsafe.Pointer }

func (s segment) has(p unsafe.Pointer) bool {
	return uintptr(s.from) <= uintptr(p) && uintptr(p) < uintptr(s.to)
}

// errorWords is the memory of a variable of type error.
type errorWords [2]uintptr

// inData and inBSS show whether module matches the runtime's declaration.
var (
	inData = &inBSS
	inBSS  *byte
)

var globals = sync.OnceValue(scanGlobals)

// scanGlobals returns the places of all pairs of words in package-level variables that may be an error in the heap.
//
//go:norace
//go:nocheckptr
func scanGlobals() map[errorWords]*errorWords {
	m := lastModule
	const size, step = unsafe.Sizeof(errorWords{}), unsafe.Sizeof(uintptr(0))
	places := map[errorWords]*errorWords{}
	for _, s := range []segment{m.data, m.bss} {
		for off := uintptr(0); uintptr(s.from)+off+size <= uintptr(s.to); off += step {
			at := (*errorWords)(unsafe.Add(s.from, off))
			if words := *at; words[0] != 0 && words[1] != 0 {
				places[words] = at
			}
		}
	}
	return places
}

// isGlobal reports whether an error, which is a pointer other than nil, was allocated by the linker or has been the
// value of a package-level variable of type error since the first call.
//
//go:norace
func isGlobal(err error) bool {
	if !linked() {
		return true // so that two errors are never taken for the same
	}
	words := *(*errorWords)(unsafe.Pointer(&err))
	if base, _, _ := findObject(words[1], 0, 0); base == 0 {
		return true
	}
	at := globals()[words]
	return at != nil && *at == words
}

// inOneObject reports whether the memory from start to end lies in the heap object that p points into.
func inOneObject(p, start, end uintptr) bool {
	base, _, index := findObject(p, 0, 0)
	return base != 0 && base <= start && spans(base, index, end)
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
