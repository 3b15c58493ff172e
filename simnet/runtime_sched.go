//go:build simnet_sched

package simnet

import "unsafe"

// These functions are added to the runtime by mcheck's package internal/sim/toolchain, which also sets the build tag.

const scheduled = true

func init() {
	reseed = func(uint64) { fresh() }
}

// arm makes the caller's next bubble a simulation. From then on, waiting for a mutex does not stop the clock.
func arm(seed uint64) {
	for _, reason := range []string{"sync.Mutex.Lock", "sync.RWMutex.Lock", "sync.RWMutex.RLock"} {
		countAsBlocked(reason)
	}
	runtimeArm(seed)
}

//go:linkname countAsBlocked runtime.simBlocks
func countAsBlocked(reason string)

//go:linkname fresh runtime.simFresh
func fresh()

//go:linkname runtimeArm runtime.simArm
func runtimeArm(seed uint64)

//go:linkname leave runtime.simLeave
func leave()

//go:linkname bubbleID runtime.simID
func bubbleID() uint64

//go:linkname progress runtime.simProgress
func progress() (digest, outside uint64)

//go:linkname setHook runtime.simSetHook
func setHook(hook func(op uint8, pc uintptr))

//go:linkname setLockHook runtime.simSetLockHook
func setLockHook(hook func(event uint8, lock unsafe.Pointer))

//go:linkname yield runtime.simYield
func yield()

//go:linkname quiet runtime.simQuiet
func quiet(delta int32)

//go:linkname owner runtime.simOwner
func owner() unsafe.Pointer

//go:linkname setOwner runtime.simSetOwner
func setOwner(owner unsafe.Pointer)

//go:linkname goroutineIDs runtime.simGoroutine
func goroutineIDs() (number, id uint64)
