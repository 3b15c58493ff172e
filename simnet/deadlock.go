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

// socketBuffer is a number of unread bytes up to which a real connection does not block its writer.
const socketBuffer = 64 << 10

// flood is a number of unread bytes at which a real connection is about to block its writer.
const flood = 1 << 20

// maxUnread keeps a test that writes until it blocks from filling the memory.
const maxUnread = 128 << 20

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

// unread returns the number of bytes that have been written and not read, but stops counting after limit.
func (s *stream) unread(limit int) (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := 0; i < len(s.parts) && n <= limit; i++ {
		n += len(s.parts[i].data)
	}
	return n
}

// checkUnread tells mcheck sim if the writer is further ahead of the reader than it could be on a real connection.
func (s *stream) checkUnread() {
	const text = "it writes so much unread data that a real connection might block"
	if unread := s.unread(maxUnread); unread > maxUnread {
		Report{Kind: ReportUnsupported, Text: text}.exit()
	} else if unread > flood {
		reportInexact(text)
	}
}
