//go:build !simnet_net

package simnet

import "unsafe"

// Outside mcheck sim these functions do nothing, so the lock of a network orders its users, as that of labrpc does.

// written is the variable by which package syscall orders any write before any later read.
var written int64

// hide adds to a counter of the calling goroutine, and returns the sum. While that is positive, the race detector sees
// neither its accesses nor its synchronization, apart from release and acquire. The same holds for the timers that it
// makes.
func hide(int32) (level int32) { return 0 }

func releaseAddress(unsafe.Pointer) {}
func acquireAddress(unsafe.Pointer) {}

// unwatch hides the accesses of the calling goroutine, but not its synchronization, until it is called with nil. At an
// atomic operation the goroutine acquires the argument, and its accesses are seen again.
func unwatch(unsafe.Pointer) {}

// access shows the race detector a read or a write of a buffer.
func access([]byte, bool) {}
