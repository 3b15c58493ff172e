package simnet

import (
	"cmp"
	"runtime"
	"slices"
	"sync/atomic"
	"time"
	"unsafe"
)

// A LockWait is a goroutine that waits for a sync.Mutex or sync.RWMutex. Goroutines have the numbers of tracebacks.
type LockWait struct {
	Since  time.Time
	Waiter LockUse
	Holder LockUse // the last acquisition of the lock; zero unless holders are watched
}

// A LockUse is the start of a wait for a lock, or its acquisition.
type LockUse struct {
	Goroutine uint64
	Node      *Node     // nil if the goroutine belongs to none
	Events    int       // the number of events before it, if holders are watched
	Stack     []uintptr // of an acquisition
}

// A lockWatch follows the locks of one simulation. Only the hook changes it.
type lockWatch struct {
	net     *Network
	bubble  uint64
	holders bool

	mu      mutex
	locks   map[unsafe.Pointer]*watchedLock // without holders, only those that goroutines wait for
	stopped map[uint64]*Node                // by goroutine; see Node.stop
}

type watchedLock struct {
	waits    map[uint64]LockWait // by goroutine
	holder   LockUse
	holds    []LockUse // that have not been released
	released time.Time
}

var lockWatcher atomic.Pointer[lockWatch]

// WatchLocks starts to record, for LockWaits, which goroutines of the current simulation wait for locks. If holders is
// set it also records who acquires each lock and where, which is slow. It has no effect unless [Deterministic] is true.
func (n *Network) WatchLocks(holders bool) {
	w := &lockWatch{net: n, bubble: bubbleID(), holders: holders, locks: map[unsafe.Pointer]*watchedLock{}}
	w.stopped = map[uint64]*Node{}
	if lockWatcher.Swap(w) == nil {
		setLockHook(atLock)
	}
}

// atLock is the lock hook of the runtime.
func atLock(event uint8, lock unsafe.Pointer) {
	w := lockWatcher.Load()
	if w.bubble != bubbleID() || lock == unsafe.Pointer(&w.mu) || lock == unsafe.Pointer(&w.net.mu) {
		return
	}
	l := w.locks[lock]
	if l == nil && event != lockWaits && !w.holders {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if l == nil {
		l = &watchedLock{waits: map[uint64]LockWait{}}
		w.locks[lock] = l
	}
	switch use := w.use(); event {
	case lockWaits:
		if _, ok := l.waits[use.Goroutine]; !ok { // a writer waits for other writers, and then for readers
			l.waits[use.Goroutine] = LockWait{Since: time.Now(), Waiter: use}
		}
	case lockAcquired, lockReadAcquired:
		if delete(l.waits, use.Goroutine); w.holders {
			stack := make([]uintptr, 16)
			use.Stack = stack[:runtime.Callers(2, stack)]
			l.holder = use
			l.holds = append(l.holds, use)
		} else if len(l.waits) == 0 {
			delete(w.locks, lock)
		}
	case lockReleased, lockReadReleased:
		l.released = time.Now()
		if len(l.holds) > 0 { // any goroutine may unlock
			i := max(0, slices.IndexFunc(l.holds, func(hold LockUse) bool { return hold.Goroutine == use.Goroutine }))
			l.holds = slices.Delete(l.holds, i, i+1)
		}
	}
}

// use describes the calling goroutine.
func (w *lockWatch) use() LockUse {
	use := LockUse{Node: (*Node)(owner())}
	use.Goroutine, _ = goroutineIDs()
	if w.holders && w.net.mu.TryLock() { // it is held during a callback of the network
		use.Events = len(w.net.events)
		w.net.mu.Unlock()
	}
	return use
}

// LockWaits lists the goroutines that have waited at least so long for a lock that was not released once in that time,
// the longest wait first. A long queue that moves is therefore not listed. It needs WatchLocks.
func (n *Network) LockWaits(long time.Duration) (list []LockWait) {
	w := lockWatcher.Load()
	if w == nil || w.net != n {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, l := range w.locks {
		for _, wait := range l.waits {
			if time.Since(wait.Since) >= long && time.Since(l.released) >= long {
				wait.Holder = l.holder
				list = append(list, wait)
			}
		}
	}
	slices.SortFunc(list, func(a, b LockWait) int {
		return cmp.Or(a.Since.Compare(b.Since), cmp.Compare(a.Waiter.Goroutine, b.Waiter.Goroutine))
	})
	return list
}
