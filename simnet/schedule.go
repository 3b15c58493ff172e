package simnet

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

// Deterministic reports whether the seed decides the schedule. It does in programs that mcheck builds, unless mcheck
// has printed a warning. Under plain go test it does not: goroutines neither yield nor stall, and one that waits for a
// mutex stops the simulated clock.
func Deterministic() bool { return scheduled }

// oneAtATime serializes simulations, because the runtime has the state of only one.
var oneAtATime sync.Mutex

// current belongs to the simulation that is running.
var current atomic.Pointer[scheduler]

// Seeded is [Bubble] with a seed. If [Deterministic] is true, one goroutine of the bubble runs at a time, and the seed
// decides which. It also decides select statements, the order of timers of one instant, the order of maps, and the
// results of math/rand, math/rand/v2 and crypto/rand. Concurrent calls then run one after another.
func Seeded(t *testing.T, seed uint64, f func(*testing.T)) {
	inSeededBubble(t, seed, func(t *testing.T, done func()) {
		defer done()
		f(t)
	})
}

// inSeededBubble is Seeded. The goroutines of the bubble may all be blocked only after f has called done.
func inSeededBubble(t *testing.T, seed uint64, f func(t *testing.T, done func())) {
	if scheduled && bubbleID() == 0 {
		oneAtATime.Lock()
		defer oneAtATime.Unlock()
		if !simulatesCPUs {
			runtime.GOMAXPROCS(1) // libraries size their pools by it
		}
		current.Store(&scheduler{sites: map[*site]*visits{}})
		arm(seed)
		setHook(atPoint)
		defer leave()
	}
	allowOldTimers()
	done := false
	defer func() {
		if v := recover(); v != nil && !done {
			panic(v)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		f(t, func() { done = true })
	})
}

// Bubble is synctest.Test, but does not mind goroutines that are left when f returns:
// they never go on.
func Bubble(t *testing.T, f func(*testing.T)) { Seeded(t, 0, f) }

// A Fingerprint summarizes the schedule of a run.
type Fingerprint struct {
	// Schedule is a hash of which goroutine ran when. If two runs of a plan differ in it, the program depends on
	// something that the seed does not decide, such as a package-level variable that an earlier run has changed.
	Schedule uint64 `json:"schedule"`

	// Outside counts the waits for real I/O, and for channels and WaitGroups that were created outside the bubble. The
	// clock stands still during such a wait, and a run that has one may not repeat.
	Outside uint64 `json:"outside,omitempty"`
}

// Schedule returns the fingerprint of the running simulation so far, or of the last one. It is zero unless
// [Deterministic] is true.
func Schedule() Fingerprint {
	digest, outside := progress()
	return Fingerprint{digest, outside}
}

// Events of the lock hook; the runtime has the same list. For a writer, an RWMutex reports the same as a Mutex.
const (
	lockWaits = iota // the goroutine is about to block
	lockAcquired
	lockReleased
	lockReadAcquired
	lockReadReleased
)
