// Package limit ends work that reaches a limit on time or memory, or is interrupted, and says why. It also contains the
// failures of a model's code.
package limit

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Error reports that work was ended by a limit or an interrupt.
type Error struct {
	Reason string
	kind   error // context.DeadlineExceeded, ErrMemory or nil
}

func (e *Error) Error() string { return e.Reason }

// Unwrap returns context.DeadlineExceeded for a time limit, ErrMemory for a memory limit, and otherwise nil.
func (e *Error) Unwrap() error { return e.kind }

// ErrMemory matches the error of every memory limit.
var ErrMemory = errors.New("the memory limit was reached")

// Reached returns the error for a limit such as ("depth limit", 5) or ("limit", "100 states").
func Reached(name string, value any) *Error {
	return &Error{Reason: fmt.Sprintf("the %s of %v was reached", name, value)}
}

// Time returns the error for a time limit.
func Time(limit time.Duration) *Error {
	return &Error{Reached("time limit", limit).Reason, context.DeadlineExceeded}
}

// Memory returns the error for a memory limit, given in bytes.
func Memory(limit uint64) *Error {
	return &Error{Reached("memory limit", fmt.Sprint(limit>>20, " MiB")).Reason, ErrMemory}
}

// Cause returns why ctx has ended. It must have ended.
func Cause(ctx context.Context) *Error {
	cause := context.Cause(ctx)
	if stop, ok := errors.AsType[*Error](cause); ok {
		return stop
	}
	switch {
	case errors.Is(cause, context.DeadlineExceeded):
		return &Error{"the time limit was reached", context.DeadlineExceeded}
	case cause == nil, errors.Is(cause, context.Canceled): // includes the cause that signal.NotifyContext gives
		return &Error{Reason: "interrupted"}
	}
	return &Error{Reason: cause.Error()}
}

// Reason returns why ctx has ended, such as "the time limit of 5s was reached" or "interrupted", or "" if it has not.
func Reason(ctx context.Context) string {
	if ctx.Err() == nil {
		return ""
	}
	return Cause(ctx).Reason
}

// Start returns a context that ends after timeout, or when the process holds more than maxMemory bytes that the garbage
// collector cannot release. Zero means no limit. The caller must call the cancel function.
func Start(ctx context.Context, timeout time.Duration, maxMemory uint64) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	release := func() {}
	if timeout > 0 {
		ctx, release = context.WithTimeoutCause(ctx, timeout, Time(timeout))
	}
	if maxMemory > 0 {
		go watch(ctx, maxMemory, func(p pressure) {
			if p > within {
				cancel(Memory(maxMemory))
			}
		})
	}
	return ctx, func() {
		release()
		cancel(nil)
	}
}
