//go:build cgo

package limit

import (
	"os"
	"syscall"
)

// SaveAddressSpace starts the program again with one malloc arena if its address space is limited, as by ulimit -v.
// The C library otherwise reserves 64 MiB for each new thread, and may leave none for Go's heap. Only a function that
// owns the process may call it, before it does anything else.
func SaveAddressSpace() {
	const setting = "MALLOC_ARENA_MAX"
	_, set := os.LookupEnv(setting)
	var space syscall.Rlimit
	if set || syscall.Getrlimit(syscall.RLIMIT_AS, &space) != nil || int64(space.Cur) < 0 {
		return
	}
	if program, err := os.Executable(); err == nil {
		_ = syscall.Exec(program, os.Args, append(os.Environ(), setting+"=1")) // after an error, this process goes on
	}
}
