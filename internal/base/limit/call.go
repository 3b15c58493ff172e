package limit

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"
)

// ErrGoexit describes a call of runtime.Goexit by a model, which recover does not see.
var ErrGoexit = errors.New("called runtime.Goexit (as t.Fatal and t.Skip do) instead of returning")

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

// Call calls f in a new goroutine and waits for it. It returns nil if f returns.
func Call(f func()) (failure *Failure) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		returned := false
		defer func() {
			if cause := recover(); cause != nil {
				failure = &Failure{cause, debug.Stack()}
			} else if !returned {
				failure = &Failure{ErrGoexit, debug.Stack()}
			}
		}()
		f()
		returned = true
	}()
	<-done
	return failure
}

// Exits is like Call, but reports only whether f called runtime.Goexit. If f panics, Exits panics with the same value.
func Exits(f func()) bool {
	failure := Call(f)
	if failure != nil && failure.Cause != ErrGoexit {
		panic(failure.Cause)
	}
	return failure != nil
}

// ErrAbandoned reports that work did not return after its context was done.
var ErrAbandoned = errors.New("stopped before completion")

// Await returns the result of work. If work is still running a grace period after ctx is done, for example because
// it is blocked on a pipe, Await leaves it behind and returns ErrAbandoned. A panic in work is returned as an error.
func Await[T any](ctx context.Context, grace time.Duration, work func() (T, error)) (T, error) {
	var value T
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		if failure := Call(func() { value, err = work() }); failure != nil {
			err = fmt.Errorf("panic: %v", failure.Cause)
		}
	}()
	select {
	case <-done:
		return value, err
	case <-ctx.Done():
	}
	select {
	case <-done:
		return value, err
	case <-time.After(grace):
		return *new(T), ErrAbandoned
	}
}
