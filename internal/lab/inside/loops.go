package inside

import (
	"fmt"
	"path"
	"runtime"
	"sync"
	"time"
)

const (
	// A loop is first paused after so many fast iterations, and then after half as many each time. It is therefore
	// delayed by a few milliseconds only, unless it has twice that number.
	pollingAllowance  = 1 << 14
	countingAllowance = 1 << 22

	busyAllowance = 4                     // iterations between the pauses of a busy loop
	fastIteration = 50 * time.Microsecond // of simulated time, on average
	loopPause     = time.Millisecond
)

// busy has the places of the loops that did not end when their allowance was used up.
var busy sync.Map

// A Loop pauses one execution of a loop of the lab's if it spins, so that simulated time can advance. A real scheduler
// may pause a goroutine likewise.
type Loop struct {
	allowance, left int
	since           time.Time
}

// NewLoop begins a loop. One that counts is likely to end by itself, and is paused much later.
func NewLoop(counts bool) Loop {
	allowance := pollingAllowance
	if counts {
		allowance = countingAllowance
	}
	return Loop{allowance: allowance, left: allowance, since: time.Now()}
}

// Next is called after each iteration.
func (l *Loop) Next() {
	l.left--
	if l.left%checkEvery == checkEvery/2+1 { // not among the first iterations, nor in a busy loop
		spending.Load().check()
	}
	if l.left > 0 {
		return
	}
	if present.Load() != nil && time.Since(l.since) < time.Duration(l.allowance)*fastIteration {
		if l.allowance == 2*busyAllowance {
			_, file, line, _ := runtime.Caller(1)
			busy.Store(fmt.Sprintf("%s:%d", path.Base(file), line), nil)
		}
		l.allowance = max(l.allowance/2, busyAllowance)
		time.Sleep(loopPause)
	}
	l.left, l.since = l.allowance, time.Now()
}
