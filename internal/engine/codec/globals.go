package codec

import (
	"sync"
	"unsafe"
)

// This file recognises the errors that package-level variables hold.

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

// The runtime keeps this variable available to other packages: see go.dev/issue/67401.
//
//go:linkname lastModule runtime.lastmoduledatap
var lastModule *module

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
	if !m.data.has(unsafe.Pointer(&inData)) || !m.bss.has(unsafe.Pointer(&inBSS)) {
		return nil
	}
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
	words := *(*errorWords)(unsafe.Pointer(&err))
	if base, _, _ := findObject(words[1], 0, 0); base == 0 {
		return true
	}
	at := globals()[words]
	return at != nil && *at == words
}
