package simnet

import (
	"sync/atomic"
	"time"
)

// lingerTime is for how long the goroutines and timers of a test go on after it; see Task.Linger.
const lingerTime = 10 * time.Second

// linger lets what a test has left behind go on, as it does under go test while further tests run.
func (r *simulation) linger() {
	r.report(Report{Kind: ReportLinger})
	s := current.Load()
	s.planned.Load().renew()
	quiet(1)
	defer quiet(-1)
	forbidLogs(r.task.Completed)
	defer forbidLogs(false)
	last := 2*s.passed() + r.task.Passes
	length := max(lingerTime, r.task.LingerFor)
	for slept := time.Duration(0); slept < length; {
		if s.passed() > last {
			r.allowLeaks = r.allowLeaks || r.task.Plan == nil // what a seed has left may just need longer
			return
		}
		step := min(max(slept/2, time.Millisecond), length-slept)
		time.Sleep(step)
		slept += step
	}
}

// readOnly is set while a wrapped test lingers, since its changes to real files would stay.
var readOnly atomic.Bool

// lingerWrapped is linger for a wrapped test that has passed, if its task asks for that.
func (r *simulation) lingerWrapped() {
	if r.task == nil || !r.task.Linger || r.ordinary() || r.clustered {
		return
	}
	readOnly.Store(true)
	defer readOnly.Store(false)
	r.linger()
	r.stopIfFailed()
}

// passed counts the visits of all sites. It needs no lock, since one goroutine runs at a time.
func (s *scheduler) passed() (total int) {
	for v := s.latest; v != nil; v = v.earlier {
		total += v.total
	}
	return total
}

// renew keeps the stalls so far from counting against maxStalls.
func (d *disturbance) renew() {
	d.net.mu.Lock()
	defer d.net.mu.Unlock()
	d.drawn = 0
}
