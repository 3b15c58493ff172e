package simnet

import (
	"context"
	"time"
)

// In an ordinary test, a dial or a failed lookup takes a little simulated time, and the clock advances only when every
// goroutine is blocked. This file lets a goroutine that has been switched out wait too. Otherwise it would always
// finish before a dial that it races with, or a timer that is shorter than any real switch.

// A switch outlasts maxOutlasted dials, and further ones that begin within outlastsFor. That takes less than a
// millisecond. After the first unhurried ones, dials take little or no time.
const (
	maxOutlasted = 8
	unhurried    = 4
	outlastsFor  = maxOutlasted * minHandshake
)

// dials has the dials of an ordinary test that are under way.
type dials struct {
	mu     mutex
	latest chan struct{} // closed when the dial that began last has ended
	hurry  int           // the number of switches during which dials hurry
	local  int           // the number of dials within one host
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

// lags reports whether a dial within one host takes longer, so that the next one overtakes it. If none did, a client of
// net/http could get the connection of its previous dial each time, and retry a failing request for ever.
func (d *dials) lags() bool {
	const period = 100
	d.mu.Lock()
	defer d.mu.Unlock()
	d.local++
	return d.local%period == 0
}

// hasten counts a switch during which dials hurry, or with -1 its end.
func (d *dials) hasten(delta int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.hurry += delta
}

// hurries reports whether a dial has taken less than the usual time: none, or a microsecond if the program may measure
// it. A dial with a close deadline does not hurry.
func (d *dials) hurries(ctx context.Context) bool {
	if !ordinaryProcess() {
		return false
	}
	d.mu.Lock()
	hurry, timed := d.hurry, current.Load().timed
	current.Load().timed = false
	d.mu.Unlock()
	if deadline, ok := ctx.Deadline(); hurry == 0 || ok && time.Until(deadline) <= minHandshake {
		return false
	}
	if timed {
		time.Sleep(time.Microsecond)
	}
	return true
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

// outlastTimer waits for those timers; with tick set, even if none is pending. All such waits together are too short to
// use up a timeout.
func (d *dials) outlastTimer(tick bool) {
	if !ordinaryProcess() {
		return
	}
	brief, pending := briefTimers()
	if pending && d.waited < 300*time.Microsecond || tick && d.waited < 100*brief {
		d.waited += brief
		time.Sleep(brief)
	}
}

// giveAway lets other goroutines have a number of turns. If none can run, those that dial get their turn afterwards.
func (d *dials) giveAway(turns int) {
	if turns == 0 {
		return
	}
	outlasted, idle, begin := 0, 0, time.Now()
	for range turns {
		before, _ := progress()
		yield()
		if after, _ := progress(); after != before {
			continue
		}
		if outlasted > maxOutlasted && time.Since(begin) > outlastsFor || !d.outlast() {
			idle++
			d.outlastTimer(idle <= maxOutlasted)
		} else if outlasted++; outlasted == unhurried { // the next dial may have begun
			d.hasten(1)
			defer d.hasten(-1)
		}
	}
}
