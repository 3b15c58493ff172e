package simnet

import (
	"runtime"
	"slices"
	"sync/atomic"
)

// This file decides whether an ordinary test that does not return is deadlocked. See Task.Confirm.

// inexact is set once the simulated network has done something that a real one might not, such as refusing to connect
// to a server outside the process.
var inexact atomic.Bool

func confirming() bool { return assigned() != nil && !assigned().Confirm.IsZero() }

// confirmDeadlock returns only if nothing but a timer could still wake the test. Once the supervisor has given up its
// own timer, the runtime panics if and when there is no other.
func (r *simulation) confirmDeadlock() {
	for range 3 { // a finalizer may be what the test waits for
		runtime.GC()
	}
	outside := func(traceback string) bool { return bubbleOf(traceback) == "" } // such as the receiver of signals
	if inexact.Load() || hadChildren() || runtime.NumCgoCall() > 1 || slices.ContainsFunc(allGoroutines(), outside) {
		r.fail(ReportUnsupported, "it may be waiting for something that is not simulated")
	}
}

// reportOutsiders tells mcheck sim if an ordinary test that fails has used code that runs in real time.
func reportOutsiders() {
	switch {
	case !ordinaryProcess():
	case runtime.NumCgoCall() > 1:
		reportInexact("it calls C code")
	case signalled():
		reportInexact("it receives a signal")
	case current.Load().hasFinalizers() && collected():
		reportInexact("it has finalizers or cleanups, which follow the garbage collector in real time")
	}
}

// hasFinalizers needs no lock, since one goroutine runs at a time.
func (s *scheduler) hasFinalizers() bool { return s.finalizers }
