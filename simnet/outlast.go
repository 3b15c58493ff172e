package simnet

import (
	"time"
)

// In an ordinary test, a dial or a failed lookup takes a little simulated time, and the clock advances only when every
// goroutine is blocked. This file lets a goroutine that has been switched out wait too. Otherwise it would always
// finish before a dial that it races with, or a timer that is shorter than any real switch.

// maxOutlasted is how many dials one switch can outlast. Together they take less than a millisecond.
const maxOutlasted = 8

// dials has the dials of an ordinary test that are under way.
type dials struct {
	mu     mutex
	latest chan struct{} // closed when the dial that began last has ended
	waited time.Duration // for brief timers; only the hook uses it
}

// begin notes a dial, which ends when the caller calls end. Until then its timers are the simulator's.
func (d *dials) begin() (end func()) {
	if !ordinaryProcess() {
		return func() {}
	}
	ended := make(chan struct{})
	d.mu.Lock()
	defer d.mu.Unlock()
	d.latest = ended
	quiet(1)
	return func() {
		close(ended)
		quiet(-1)
	}
}

// outlast waits until the dials have ended, and reports whether there were any.
func (d *dials) outlast() bool {
	d.mu.Lock()
	ended := d.latest
	d.mu.Unlock()
	if ended == nil {
		return false
	}
	select {
	case <-ended:
		return false
	default:
		<-ended
		return true
	}
}

// briefTimers describes the timers and sleeps of up to a microsecond that an ordinary test has begun. A ticker is
// pending only until its first tick.
var briefTimers = func() (longest time.Duration, pending bool) { return 0, false }

// outlastTimer waits for those timers, and reports whether it did. All such waits together are too short to use up a
// timeout.
func (d *dials) outlastTimer() bool {
	if !ordinaryProcess() {
		return false
	}
	brief, pending := briefTimers()
	if d.waited >= 300*time.Microsecond || !pending && d.waited >= 100*brief {
		return false
	}
	d.waited += brief
	time.Sleep(brief)
	return true
}

// giveAway lets other goroutines have a number of turns. If none can run, those that dial get their turn afterwards.
func (d *dials) giveAway(turns int) {
	outlasted := 0
	for range turns {
		before, _ := progress()
		yield()
		if after, _ := progress(); after == before && outlasted < maxOutlasted && (d.outlast() || d.outlastTimer()) {
			outlasted++
		}
	}
}
