package limit

import (
	"unsafe"

	"golang.org/x/sys/windows"
)

func physicalMemory() uint64 {
	var status struct { // MEMORYSTATUSEX
		size, load uint32
		physical   uint64
		_          [6]uint64
	}
	status.size = uint32(unsafe.Sizeof(status))
	query := windows.NewLazySystemDLL("kernel32.dll").NewProc("GlobalMemoryStatusEx")
	_, _, _ = query.Call(uintptr(unsafe.Pointer(&status))) // a failure leaves 0
	return status.physical
}
