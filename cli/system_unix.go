//go:build unix

package cli

import (
	"context"
	"io"
	"math"
	"os"
	"os/signal"

	"golang.org/x/sys/unix"
)

// canAllocate reports whether the system grants size bytes of memory. A Go allocation that fails cannot be recovered.
func canAllocate(size uint64) bool {
	if size > math.MaxInt {
		return false
	}
	pages, err := unix.Mmap(-1, 0, int(size), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE)
	return err == nil && unix.Munmap(pages) == nil
}

// interpretsEscapes reports whether a terminal understands the escape sequences for colours.
func interpretsEscapes(io.Writer) bool { return true }

// withForwardedInterrupt returns a context that SIGUSR1 also ends, for the rest of the process. mpirun passes that
// signal on to its ranks and waits for them, whereas it kills them soon after SIGINT or SIGTERM.
func withForwardedInterrupt(ctx context.Context) context.Context {
	ctx, _ = signal.NotifyContext(ctx, unix.SIGUSR1)
	return ctx
}

// hangup returns the signal that a closed terminal sends, unless nohup has asked to ignore it.
func hangup() []os.Signal {
	if signal.Ignored(unix.SIGHUP) {
		return nil
	}
	return []os.Signal{unix.SIGHUP}
}

// catchBrokenPipe makes a write to a closed pipe an error. Ignoring the signal would pass that on to child processes.
func catchBrokenPipe() { signal.Notify(make(chan os.Signal, 1), unix.SIGPIPE) }
