// Package locks stands in for package sync where a lab's code imports it, since two habits of labs would stop the clock
// of a bubble of testing/synctest. A goroutine that waits for a lock of sync does not count as blocked there, so that a
// lock that is held during a call would never be released. And a loop that only locks, looks and unlocks never blocks.
//
// It is the fallback for a Go toolchain whose runtime mcheck cannot edit; otherwise labs use package sync itself.
// mcheck compiles it into the student's module. It imports the standard library only.
package locks

import (
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// These types of sync work in a bubble: goroutines block durably in them, or never for long.
type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

// NewCond is sync.NewCond.
func NewCond(l Locker) *Cond { return sync.NewCond(l) }

// OnceFunc is sync.OnceFunc.
func OnceFunc(f func()) func() { return sync.OnceFunc(f) }

// OnceValue is sync.OnceValue.
func OnceValue[T any](f func() T) func() T { return sync.OnceValue(f) }

// OnceValues is sync.OnceValues.
func OnceValues[T1, T2 any](f func() (T1, T2)) func() (T1, T2) { return sync.OnceValues(f) }

// Mutex is a sync.Mutex.
type Mutex struct{ rw RWMutex }

// Lock locks m, and waits while another goroutine holds it.
func (m *Mutex) Lock() { m.rw.Lock() }

// TryLock locks m unless another goroutine holds it.
func (m *Mutex) TryLock() bool { return m.rw.TryLock() }

// Unlock unlocks m.
func (m *Mutex) Unlock() {
	if !m.rw.unlock(1) {
		panic("sync: unlock of unlocked mutex")
	}
}

// RWMutex is a sync.RWMutex.
type RWMutex struct {
	mu      sync.Mutex // held for some instructions only
	writer  bool
	readers int
	writers int       // that wait: new readers let them pass
	holder  int64     // the goroutine that has locked it last, if Trace is set
	moved   time.Time // when it was unlocked last while a goroutine waited
	*lists
}

// lists are behind a pointer so that locks are comparable, like those of package sync.
type lists struct {
	queue   []*Wait         // the goroutines that wait, first come, first served
	waiting []chan struct{} // closed when it is worth to try again
	locked  []uintptr       // the call stack that has locked it last, if Trace is set
	taken   Moment          // when it did so
}

var _ = map[Mutex]bool{}

// enter locks rw.mu.
func (rw *RWMutex) enter() {
	rw.mu.Lock()
	if rw.lists == nil {
		rw.lists = &lists{}
	}
}

// patience is after how many locks at the same simulated time a goroutine sleeps. Without that a loop that only
// locks, looks and unlocks would stop the clock.
const patience = 1000

var (
	locked atomic.Int64 // how many locks there were
	since  atomic.Int64 // the time when it was a multiple of patience
)

func rest() {
	if locked.Add(1)%patience == 0 {
		if now := time.Now().UnixNano(); since.Swap(now) == now {
			time.Sleep(time.Millisecond)
		}
	}
}

// Lock locks rw for writing.
func (rw *RWMutex) Lock() {
	rest()
	rw.enter()
	rw.writers++
	rw.wait(func() bool { return !rw.writer && rw.readers == 0 })
	rw.writers--
	rw.writer = true
	rw.trace()
	rw.mu.Unlock()
}

// RLock locks rw for reading.
func (rw *RWMutex) RLock() {
	rest()
	rw.enter()
	rw.wait(rw.readable)
	rw.readers++
	rw.trace()
	rw.wake() // other readers
	rw.mu.Unlock()
}

// readable says whether a goroutine may read. Writers that wait keep it from that only while others read: if nobody has
// the lock, those writers may be waiting for their turn behind this reader.
func (rw *RWMutex) readable() bool { return !rw.writer && (rw.writers == 0 || rw.readers == 0) }

// wake lets the goroutines that wait try again.
func (rw *RWMutex) wake() {
	for _, again := range rw.waiting {
		close(again)
	}
	rw.waiting = nil
}

// starvation is how long a goroutine waits for a lock until later ones have to queue behind it, as in package sync.
// Before that, chance decides whether a goroutine that finds the lock free takes it or queues: on several processors
// both happen.
const starvation = time.Millisecond

// wait returns when free does. The caller holds mu.
func (rw *RWMutex) wait(free func() bool) {
	polite := len(rw.queue) > 0 && rand.IntN(2) == 0
	if free() && !rw.starves(nil) && !polite {
		return
	}
	w := &Wait{Since: time.Now(), Waiter: goroutine(), lock: rw, alive: Alive()}
	if Trace {
		w.Began = Now()
	}
	waits.Store(w, nil)
	defer waits.Delete(w)
	rw.queue = append(rw.queue, w)
	for ; !free() || rw.starves(w) || polite; polite = false {
		again := make(chan struct{})
		rw.waiting = append(rw.waiting, again)
		rw.mu.Unlock()
		<-again
		rw.enter()
	}
	rw.queue = slices.DeleteFunc(rw.queue, func(other *Wait) bool { return other == w })
}

// starves says whether the first goroutine in the queue is not w, and has waited for too long.
func (rw *RWMutex) starves(w *Wait) bool {
	return len(rw.queue) > 0 && rw.queue[0] != w && time.Since(rw.queue[0].Since) >= starvation
}

// TryLock locks rw for writing if it need not wait.
func (rw *RWMutex) TryLock() bool {
	rest()
	rw.enter()
	defer rw.mu.Unlock()
	if rw.writer || rw.readers > 0 || rw.starves(nil) {
		return false
	}
	rw.writer = true
	return true
}

// TryRLock locks rw for reading if it need not wait.
func (rw *RWMutex) TryRLock() bool {
	rest()
	rw.enter()
	defer rw.mu.Unlock()
	if !rw.readable() {
		return false
	}
	rw.readers++
	return true
}

// Unlock ends writing.
func (rw *RWMutex) Unlock() {
	if !rw.unlock(1) {
		panic("sync: Unlock of unlocked RWMutex")
	}
}

// RUnlock ends reading.
func (rw *RWMutex) RUnlock() {
	if !rw.unlock(0) {
		panic("sync: RUnlock of unlocked RWMutex")
	}
}

// unlock takes one writer or one reader away, if there is one, and wakes those that wait.
func (rw *RWMutex) unlock(writers int) bool {
	rw.enter()
	defer rw.mu.Unlock()
	switch {
	case writers == 1 && rw.writer:
		rw.writer = false
	case writers == 0 && rw.readers > 0:
		rw.readers--
	default:
		return false
	}
	if len(rw.queue) > 0 {
		rw.moved = time.Now()
	}
	if !rw.writer && rw.readers == 0 {
		rw.wake()
	}
	return true
}

// RLocker returns a Locker that reads.
func (rw *RWMutex) RLocker() Locker { return (*reading)(rw) }

type reading RWMutex

func (r *reading) Lock()   { (*RWMutex)(r).RLock() }
func (r *reading) Unlock() { (*RWMutex)(r).RUnlock() }
