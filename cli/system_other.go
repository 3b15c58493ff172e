//go:build !unix && !windows

package cli

import (
	"context"
	"io"
	"math"
	"os"
)

// canAllocate reports whether size bytes are addressable; this system cannot be asked for more.
func canAllocate(size uint64) bool { return size <= math.MaxInt }

// interpretsEscapes reports whether a terminal understands the escape sequences for colours.
func interpretsEscapes(io.Writer) bool { return false }

// withForwardedInterrupt returns ctx: there is no SIGUSR1.
func withForwardedInterrupt(ctx context.Context) context.Context { return ctx }

// hangup returns nothing: there is no SIGHUP.
func hangup() []os.Signal { return nil }

// catchBrokenPipe does nothing: there is no SIGPIPE.
func catchBrokenPipe() {}
