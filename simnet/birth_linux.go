//go:build amd64 || arm64

package simnet

import (
	"runtime"
	"syscall"
	"unsafe"
)

// birthOf returns when the file at an absolute path was created, in nanoseconds, or 0. Unlike a change of the file, a
// reuse of its inode changes that time. It makes the call of statx itself, since this package has no dependencies.
func birthOf(path string) int64 {
	const noFollow, birthTime = 0x100, 0x800
	call := map[string]uintptr{"amd64": 332, "arm64": 291}[runtime.GOARCH]
	var stat struct {
		mask        uint32
		_           [76]byte
		seconds     int64
		nanoseconds uint32
		_           [164]byte
	}
	name, err := syscall.BytePtrFromString(path)
	if err != nil {
		return 0
	}
	_, _, errno := syscall.RawSyscall6(call, 0, uintptr(unsafe.Pointer(name)), noFollow, birthTime,
		uintptr(unsafe.Pointer(&stat)), 0)
	if errno != 0 || stat.mask&birthTime == 0 {
		return 0
	}
	return stat.seconds*1e9 + int64(stat.nanoseconds)
}
