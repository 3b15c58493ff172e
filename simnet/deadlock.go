package simnet

import (
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// This file decides whether an ordinary test that does not return is deadlocked. See Task.Confirm.

// inexact is set once the simulated network has done something that a real one might not, such as refusing to connect
// to a server outside the process.
var inexact atomic.Bool

// socketBuffer is a number of unread bytes up to which a real connection does not block its writer.
const socketBuffer = 64 << 10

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

// Inside synctest.Test, hours cost no real time. A test gets minBubbled there, and up to maxBubbled while it has passed
// fewer than maxBubbledPoints points. A test with more points is too costly to follow, but might still end.
const (
	minBubbled       = 30 * 24 * time.Hour
	maxBubbled       = 100 * 365 * 24 * time.Hour
	maxBubbledPoints = 1_000_000
)

// sleepsForFree reports whether an ordinary test that has reached its limit gets more time, because it is in its own
// call of synctest.Test. A loop of sleeps passes no points, so it cannot be told from one long sleep, and ends the run.
func (r *simulation) sleepsForFree() bool {
	const call = "\ntesting/synctest.Test(" // Seeded has made the first one
	if !r.ordinary() || strings.Count(strings.Join(allGoroutines(), "\n"), call) < 2 {
		return false
	}
	if r.now() < minBubbled {
		return true
	}
	if current.Load().passed.Load() >= maxBubbledPoints {
		r.fail(ReportUnsupported, "it has not ended after a million switch points and 30 days in synctest.Test")
	}
	if r.now() >= maxBubbled {
		return false
	}
	if slices.ContainsFunc(otherGoroutines(), func(g string) bool { return strings.Contains(g, "\ntime.Sleep(") }) {
		r.fail(ReportUnsupported, "it still sleeps after more than 30 days in synctest.Test")
	}
	return true
}

// unread returns the number of bytes that have been written and not read, but stops counting after socketBuffer.
func (s *stream) unread() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := 0; i < len(s.parts) && n <= socketBuffer; i++ {
		n += len(s.parts[i].data)
	}
	return n
}
