// Package budget applies limits on time and memory to work that takes a context.
package budget

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/mcheck/mcheck/internal/base/memory"
)

// pollInterval is the time between two measurements of memory.
const pollInterval = 10 * time.Millisecond

// Start returns a context that is cancelled after timeout, or when the process holds more than maxMemory bytes.
// Zero means no limit. The caller must call the cancel function.
func Start(ctx context.Context, timeout time.Duration, maxMemory uint64) (context.Context, context.CancelFunc) {
	limited, cancel := context.WithCancelCause(ctx)
	if maxMemory > 0 {
		go watchMemory(limited, cancel, maxMemory)
	}
	if timeout <= 0 {
		return limited, func() { cancel(nil) }
	}
	timed, release := context.WithTimeoutCause(limited, timeout, TimeExceeded(timeout))
	return timed, func() {
		release()
		cancel(nil)
	}
}

func watchMemory(ctx context.Context, cancel context.CancelCauseFunc, limit uint64) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if memory.Resident() <= limit {
			continue
		}
		// Garbage does not count, unless the work allocates so fast that a collection cannot keep up.
		collected := make(chan struct{})
		go func() {
			debug.FreeOSMemory()
			close(collected)
		}()
		for collecting := true; collecting && memory.Resident() <= limit+limit/4; {
			select {
			case <-collected:
				collecting = false
			case <-ticker.C:
			}
		}
		if memory.Resident() > limit {
			cancel(MemoryExceeded(limit))
			return
		}
	}
}

// TimeExceeded returns the cause of a context that has reached its time limit.
func TimeExceeded(limit time.Duration) error {
	return fmt.Errorf("the time limit of %v was reached", limit)
}

// MemoryExceeded returns the cause of a context that has reached its memory limit.
func MemoryExceeded(limit uint64) error {
	return fmt.Errorf("the memory limit of %d MiB was reached", limit>>20)
}

// Reason describes why ctx is done, such as "the time limit of 5s was reached" or "interrupted".
func Reason(ctx context.Context) string {
	if cause := context.Cause(ctx); cause != nil && !errors.Is(cause, context.Canceled) {
		return cause.Error()
	}
	return "interrupted"
}

// ErrAbandoned reports that work did not return after its context was done.
var ErrAbandoned = errors.New("stopped before completion")

// Run returns the result of work. If work is still running a grace period after ctx is done, for example because
// it is blocked on a pipe, Run leaves it behind and returns ErrAbandoned. A panic in work is returned as an error.
func Run[T any](ctx context.Context, grace time.Duration, work func() (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	results := make(chan result, 1)
	go func() {
		r := result{err: errors.New("runtime.Goexit was called")}
		defer func() {
			if p := recover(); p != nil {
				r.err = fmt.Errorf("panic: %v", p)
			}
			results <- r
		}()
		r.value, r.err = work()
	}()
	select {
	case r := <-results:
		return r.value, r.err
	case <-ctx.Done():
	}
	select {
	case r := <-results:
		return r.value, r.err
	case <-time.After(grace):
		return *new(T), ErrAbandoned
	}
}
