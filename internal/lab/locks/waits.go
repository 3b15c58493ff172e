package locks

import (
	"bytes"
	"cmp"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"time"
)

// Trace says whether locks remember their holders, which takes time. Set it before the
// first lock.
var Trace bool

// Alive returns a function that says whether the server still lives whose code is running.
// Goroutines that wait for a lock of a crashed server are not reported. Set it before the first lock.
var Alive = func() func() bool { return func() bool { return true } }

// A Moment places an operation on a lock in a run.
type Moment struct {
	Node   int // the server whose code is running, or -1 if that is not known
	Events int // the number of events before it
}

// Now returns the present moment. It is called only if Trace is set. Set it before the first lock.
var Now = func() Moment { return Moment{} }

// A Wait is a goroutine that waits for a lock. Goroutines have the numbers of tracebacks.
type Wait struct {
	Since          time.Time
	Waiter, Holder int64     // 0 if it is not known
	Locked         []uintptr // the call stack that acquired the lock, if Trace is set
	Began, Taken   Moment    // when the wait began and when the lock was acquired, if Trace is set
	lock           *RWMutex
	alive          func() bool
}

var waits sync.Map // *Wait -> nil

// Waits lists the goroutines that have waited for so long for a lock that was not unlocked once
// meanwhile. A long queue is slow, and no deadlock.
func Waits(long time.Duration) []Wait {
	var list []Wait
	waits.Range(func(key, _ any) bool {
		w := *key.(*Wait)
		w.lock.mu.Lock()
		defer w.lock.mu.Unlock()
		if time.Since(w.Since) >= long && time.Since(w.lock.moved) >= long && w.alive() {
			w.Holder, w.Locked, w.Taken = w.lock.holder, w.lock.locked, w.lock.taken
			list = append(list, w)
		}
		return true
	})
	slices.SortFunc(list, func(a, b Wait) int { return cmp.Or(a.Since.Compare(b.Since), cmp.Compare(a.Waiter, b.Waiter)) })
	return list
}

// Forget forgets the goroutines that wait: they belong to a bubble that is over.
func Forget() { waits.Clear() }

func (rw *RWMutex) trace() {
	if Trace {
		stack := make([]uintptr, 8)
		rw.holder, rw.locked, rw.taken = goroutine(), stack[:runtime.Callers(3, stack)], Now()
	}
}

// goroutine returns the number of the running goroutine, which the runtime tells in
// tracebacks only.
func goroutine() int64 {
	b := make([]byte, 32)
	_, b, _ = bytes.Cut(b[:runtime.Stack(b, false)], []byte("goroutine "))
	b, _, _ = bytes.Cut(b, []byte(" "))
	id, _ := strconv.ParseInt(string(b), 10, 64)
	return id
}
