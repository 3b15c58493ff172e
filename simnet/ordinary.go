//go:build simnet_net

package simnet

import (
	"testing"
	"time"
	_ "unsafe" // for go:linkname
)

// This file answers the hooks of tests.go in package toolchain.

//go:linkname testingWrap testing.simWrap
var testingWrap func(func(*testing.T)) func(*testing.T)

//go:linkname testingOrdinary testing.simOrdinary
var testingOrdinary bool

//go:linkname synctestWake testing/synctest.simWake
var synctestWake func() bool

//go:linkname runtimeProcs runtime.simProcs
var runtimeProcs int

//go:linkname runtimeCPUs runtime.simCPUs
var runtimeCPUs int

//go:linkname syncInOnce sync.simInOnce
var syncInOnce bool

func init() {
	setProcessors = func(n int) { runtimeProcs, runtimeCPUs = n, n }
	switchInOnce = func(on bool) { syncInOnce = on }
	synctestWake = func() bool { return bubbleID() != 0 && current.Load().planned.Load().wakeStalled() }
	testingWrap = func(f func(*testing.T)) func(*testing.T) {
		task := assigned()
		testingOrdinary, runtimeEarly = task != nil, false
		if task == nil || !task.Ordinary {
			return f
		}
		s := settings{timeout: time.Hour, allowLeaks: !task.Leaks, maxStall: task.MaxStall, switches: task.MaxStall == 0}
		return func(t *testing.T) { serve(t, task, s, f) }
	}
}

// wakeStalled ends the stalls that are under way, and reports whether there were any. They must not count as blocked
// for synctest.Wait.
func (d *disturbance) wakeStalled() (woken bool) {
	if d == nil {
		return false
	}
	d.net.mu.Lock()
	defer d.net.mu.Unlock()
	for _, timer := range d.asleep {
		if timer.Stop() {
			timer.Reset(0)
			woken = true
		}
	}
	d.asleep = nil
	return woken
}
