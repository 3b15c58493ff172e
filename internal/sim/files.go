package sim

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// realFiles keeps runs from disturbing each other through the real file system. Under go test no two processes run the
// tests of a package at once, so a test may use a fixed path. All packages share the lock, so that no run saves a file
// while another has changed it.
var realFiles sync.RWMutex

// A fileUse is what the tests of a package are known to do with files outside their temporary directory.
type fileUse struct {
	writes   sync.Map // says for each test that has run whether it has changed one
	changed  sync.Map // has their paths
	borrowed sync.Map // has those that a wrapped test has changed and put back
	spared   sync.Map // has those that were not restored, because of snapshot.removedOwn
	children sync.Map // has the tests that have started a child process
	results  sync.Map // has those that one has changed without its siblings

	copies copies
	halted atomic.Pointer[error] // of fileUse.rescue, for the runs that other workers are about to start
}

// harmless reports whether a test has never changed a file. Before its first run, it returns presumed.
func (u *fileUse) harmless(test string, presumed bool) bool {
	writes, known := u.writes.Load(test)
	return writes == false || !known && presumed
}

func (u *fileUse) record(r *Run) {
	if r.child {
		u.children.Store(r.Test, true)
	}
	if r.writes {
		u.writes.Store(r.Test, true)
	} else {
		u.writes.LoadOrStore(r.Test, false)
	}
}

// grace is how long a run that is alone may go on after it is no longer needed. It may then clean up after its child
// processes, whose changes are not saved.
const grace = 2 * time.Second

// acquireFiles waits until a process may start, and returns its context.
func acquireFiles(ctx context.Context, shared bool) (run context.Context, release func()) {
	if shared {
		realFiles.RLock()
		return ctx, realFiles.RUnlock
	}
	realFiles.Lock()
	if ctx.Err() != nil {
		return ctx, realFiles.Unlock
	}
	run, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		time.AfterFunc(grace, func() { cancel(context.Cause(ctx)) })
	})
	return run, func() {
		stop()
		cancel(nil)
		realFiles.Unlock()
	}
}
