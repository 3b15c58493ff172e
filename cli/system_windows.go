package cli

import (
	"context"
	"io"
	"math"
	"os"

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

// interpretsEscapes reports whether a terminal understands the escape sequences for colours. It enables them.
func interpretsEscapes(terminal io.Writer) bool {
	f, ok := terminal.(*os.File)
	if !ok {
		return false
	}
	var mode uint32
	console := windows.Handle(f.Fd())
	return windows.GetConsoleMode(console, &mode) == nil &&
		windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) == nil
}

// withForwardedInterrupt returns ctx: there is no SIGUSR1.
func withForwardedInterrupt(ctx context.Context) context.Context { return ctx }

// hangup returns nothing: there is no SIGHUP.
func hangup() []os.Signal { return nil }

// catchBrokenPipe does nothing: there is no SIGPIPE.
func catchBrokenPipe() {}
