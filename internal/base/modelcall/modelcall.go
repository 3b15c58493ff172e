// Package modelcall runs a model's code so that its failure becomes an error, and explains why it was stopped.
package modelcall

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/mcheck/mcheck/internal/base/goexit"
)

// Failure describes code that did not return.
type Failure struct {
	Cause any // the value passed to panic, or goexit.Err
	Stack []byte
}

func (f *Failure) Error() string {
	if f.Cause == goexit.Err {
		return goexit.Err.Error()
	}
	return fmt.Sprintf("panicked: %v", f.Cause)
}

// Run calls f in a new goroutine and waits for it. It returns nil if f returns.
func Run(f func()) (failure *Failure) {
	goexit.Catch(func() {
		returned := false
		defer func() {
			if cause := recover(); cause != nil {
				failure = &Failure{cause, debug.Stack()}
			} else if !returned {
				failure = &Failure{goexit.Err, debug.Stack()}
			}
		}()
		f()
		returned = true
	})
	return failure
}

// StopReason returns why ctx has ended, or "" if it has not. The timeout is the one that the caller put on ctx, or 0.
func StopReason(ctx context.Context, timeout time.Duration) string {
	switch cause := context.Cause(ctx); {
	case cause == nil:
		return ""
	case cause == context.DeadlineExceeded && timeout > 0:
		return fmt.Sprintf("the time limit of %v was reached", timeout)
	case cause == context.DeadlineExceeded:
		return "the time limit was reached"
	case errors.Is(cause, context.Canceled): // includes the cause that signal.NotifyContext gives
		return "interrupted"
	default:
		return cause.Error()
	}
}
