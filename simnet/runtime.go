//go:build simnet_runtime && !simnet_sched

package simnet

import (
	"runtime"
	"unsafe"
)

// This is the fallback for a runtime that mcheck cannot edit.
//
// A run repeats if select, maps and math/rand/v2 choose as before, and these draw from
// the generator of the running thread, which the runtime seeds from the system. So it
// is seeded again, as the runtime does it for a new thread. The linker allows that with
// -ldflags=-checklinkname=0 only, so that this file has a build tag.

func init() {
	reseed = reseedThread
	label = getProfLabel
	runtime.MemProfileRate = 0 // samples of the heap draw from the same generator
}

// The layout is that of Go 1.25 to 1.27.
type chacha struct {
	buf     [32]uint64
	seed    [4]uint64
	i, n, c uint32
}

//go:linkname globalRand runtime.globalRand
var globalRand struct {
	lock  uintptr
	seed  [32]byte
	state chacha
	init  bool
}

//go:linkname initState internal/chacha8rand.(*State).Init64
func initState(s *chacha, seed [4]uint64)

//go:linkname getProfLabel runtime/pprof.runtime_getProfLabel
func getProfLabel() unsafe.Pointer

//go:linkname mrandinit runtime.mrandinit
func mrandinit(m unsafe.Pointer)

//go:linkname acquirem runtime.acquirem
func acquirem() unsafe.Pointer

//go:linkname releasem runtime.releasem
func releasem(unsafe.Pointer)

func reseedThread(seed uint64) {
	if s := &globalRand.state; !globalRand.init || s.i > s.n || s.n > 32 {
		return // another layout
	}
	m := acquirem()
	initState(&globalRand.state, [4]uint64{seed})
	mrandinit(m)
	releasem(m)
}
