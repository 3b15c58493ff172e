// Package goexit detects calls of runtime.Goexit in users' code, which recover does not see.
package goexit

import "errors"

// Err describes a call of runtime.Goexit by a model.
var Err = errors.New("called runtime.Goexit (as t.Fatal and t.Skip do) instead of returning")

// Catch runs f in a new goroutine, waits for it, and reports whether f called runtime.Goexit.
// If f panics, Catch panics with the same value.
func Catch(f func()) (exited bool) {
	var cause any
	done := make(chan struct{})
	exited = true
	go func() {
		defer close(done)
		defer func() { cause = recover() }()
		f()
		exited = false
	}()
	<-done
	if cause != nil {
		panic(cause)
	}
	return exited
}
