package memory

import (
	"context"
	"fmt"
	"runtime/debug"
	"time"
)

// LimitError is the cause of a context that was canceled because the process exceeded a memory limit.
type LimitError struct{ Bytes uint64 }

func (e LimitError) Error() string {
	return fmt.Sprintf("the memory limit of %d MiB was reached", e.Bytes>>20)
}

const pollInterval = 20 * time.Millisecond

// WithLimit returns a context that is canceled with a LimitError when the process holds more than limit bytes
// that the garbage collector cannot release. A limit of 0 means no limit. The caller must call stop.
func WithLimit(parent context.Context, limit uint64) (ctx context.Context, stop func()) {
	if limit == 0 {
		return parent, func() {}
	}
	ctx, cancel := context.WithCancelCause(parent)
	go func() {
		ticker := time.NewTicker(pollInterval)
		defer ticker.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-ticker.C:
			}
			if Resident() > limit {
				if debug.FreeOSMemory(); Resident() > limit {
					cancel(LimitError{limit})
				}
			}
		}
	}()
	return ctx, func() { cancel(nil) }
}
