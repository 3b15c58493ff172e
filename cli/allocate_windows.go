package cli

import (
	"math"

	"golang.org/x/sys/windows"
)

// canAllocate reports whether the system grants size bytes of memory. A Go allocation that fails cannot be recovered.
func canAllocate(size uint64) bool {
	if size > math.MaxInt {
		return false
	}
	address, err := windows.VirtualAlloc(0, uintptr(size), windows.MEM_RESERVE|windows.MEM_COMMIT, windows.PAGE_READWRITE)
	return err == nil && windows.VirtualFree(address, 0, windows.MEM_RELEASE) == nil
}
