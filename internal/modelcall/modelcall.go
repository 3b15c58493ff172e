// Package modelcall runs a model's code so that its failure becomes an error, and explains why it was stopped.
package modelcall

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"
)

// ErrGoexit is the cause of a Failure whose code called runtime.Goexit, as testing.T.FailNow does.
var ErrGoexit = errors.New("called runtime.Goexit")

// Failure describes code that did not return.
type Failure struct {
	Cause any // the value passed to panic, or ErrGoexit
	Stack []byte
}

func (f *Failure) Error() string {
	if f.Cause == ErrGoexit {
		return ErrGoexit.Error()
	}
	return fmt.Sprintf("panicked: %v", f.Cause)
}

// Run calls f and returns nil if f returns. It uses a separate goroutine, because runtime.Goexit cannot be recovered.
func Run(f func()) *Failure {
	ended := make(chan *Failure)
	go func() {
		returned := false
		defer func() {
			switch cause := recover(); {
			case returned:
				ended <- nil
			case cause == nil:
				ended <- &Failure{ErrGoexit, debug.Stack()}
			default:
				ended <- &Failure{cause, debug.Stack()}
			}
		}()
		f()
		returned = true
	}()
	return <-ended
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
