//go:build !simnet_sched

package simnet

import "unsafe"

// With an unchanged runtime, the hooks of runtime_sched.go do nothing.

const scheduled = false

// arm makes the caller's next bubble a simulation with this seed, and leave ends that simulation.
func arm(uint64) {}
func leave()     {}

// bubbleID identifies the simulation of the caller. It is 0 outside.
func bubbleID() uint64 { return 0 }

// progress returns a digest of the schedule so far, and the number of waits for something outside the bubble.
func progress() (digest, outside uint64) { return 0, 0 }

// setHook sets the function that goroutines call at channel operations and locks, until the simulation ends. While a
// goroutine is in a hook, it calls no other. It is hidden from the race detector.
func setHook(func(op uint8, pc uintptr)) {}

// yield lets another goroutine of the simulation run.
func yield() {}

// quiet adds to a counter of the calling goroutine. While it is positive, the goroutine neither yields nor stalls.
func quiet(int32) {}

// owner is the *Node of the calling goroutine. It is inherited through go statements and time.AfterFunc.
func owner() unsafe.Pointer   { return nil }
func setOwner(unsafe.Pointer) {}

// goroutineIDs returns the number of the caller in tracebacks, and an identity that repeats with the seed.
func goroutineIDs() (number, id uint64) { return 0, 0 }

// setLockHook sets the function that goroutines of all simulations call with a lockEvent and the address of a
// sync.Mutex or sync.RWMutex.
func setLockHook(func(event uint8, lock unsafe.Pointer)) {}
