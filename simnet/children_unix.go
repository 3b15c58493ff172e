//go:build unix

package simnet

import (
	"errors"
	"syscall"
)

// hadChildren reports whether the process has ever started another. It may collect the status of one.
func hadChildren() bool {
	_, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil)
	var used syscall.Rusage
	return !errors.Is(err, syscall.ECHILD) || syscall.Getrusage(syscall.RUSAGE_CHILDREN, &used) != nil || used.Maxrss > 0
}
