//go:build simnet_net

package simnet

import "unsafe"

// These are described in race_plain.go.

//go:linkname written syscall.ioSync
var written int64

//go:linkname hide runtime.simHide
func hide(delta int32) (level int32)

//go:linkname releaseAddress runtime.simRaceRelease
func releaseAddress(variable unsafe.Pointer)

//go:linkname acquireAddress runtime.simRaceAcquire
func acquireAddress(variable unsafe.Pointer)

//go:linkname unwatch runtime.simUnwatch
func unwatch(turn unsafe.Pointer)

//go:linkname access runtime.simAccess
func access(b []byte, write bool)
