//go:build unix

package simnet

import "syscall"

// pipeCapacity is a number of bytes that fits into a pipe on all systems.
const pipeCapacity = 4096

// readThroughPipe calls read with a non-blocking descriptor that yields a prefix of data, or the end of the file if
// eof is set. It returns how many bytes read has consumed, and its result.
func readThroughPipe(data []byte, eof bool, read func(uintptr) bool) (n int, done bool, err error) {
	var ends [2]int
	if err := syscall.Pipe(ends[:]); err != nil {
		return 0, false, err
	}
	closeEnd := func(i int) { _ = syscall.Close(ends[i]) } // nothing is lost if it fails
	defer closeEnd(0)
	if eof {
		closeEnd(1)
	} else {
		defer closeEnd(1)
	}
	if err := syscall.SetNonblock(ends[0], true); err != nil {
		return 0, false, err
	}
	if len(data) == 0 {
		return 0, read(uintptr(ends[0])), nil
	}
	hide(1)
	n, err = syscall.Write(ends[1], data[:min(len(data), pipeCapacity)])
	if hide(-1); err != nil {
		return 0, false, err
	}
	done = read(uintptr(ends[0]))
	left, _ := syscall.Read(ends[0], make([]byte, n)) // -1 if the pipe is empty
	return n - max(left, 0), done, nil
}
