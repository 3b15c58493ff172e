package sim

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// realFiles keeps runs from disturbing each other through the real file system. Under go test no two processes run the
// tests of a package at once, so a test may use a fixed path. All packages share the lock, since those of a module
// share its copy.
var realFiles sync.RWMutex

// A fileUse is what the tests of a package are known to do with files outside their temporary directory.
type fileUse struct {
	copy      *moduleCopy
	repeating atomic.Bool // a failure is being repeated

	writes  sync.Map // says for each test that has run whether it has changed one
	plainly sync.Map // says for each test whether its last process without the simulator has changed the copy
	outside sync.Map // has the tests that have changed one outside the copy
	lasting sync.Map // has the paths of those
}

// harmless reports whether a test has never changed a file. Before its first run, it returns presumed.
func (u *fileUse) harmless(test string, presumed bool) bool {
	writes, known := u.writes.Load(test)
	return writes == false || !known && presumed
}

func (u *fileUse) record(r *Run) {
	for _, path := range r.outside {
		u.outside.Store(r.Test, true)
		u.lasting.Store(path, true)
	}
	if r.writes {
		u.writes.Store(r.Test, true)
	} else {
		u.writes.LoadOrStore(r.Test, false)
	}
}

// leftOutside says why a failure of a test that writesOutside is no accusation, unless its first run has it too.
const leftOutside = "it writes outside the copy of its module, so an earlier run may be the cause: "

func (u *fileUse) writesOutside(test string) bool {
	_, found := u.outside.Load(test)
	return found
}

func (u *fileUse) writesPlainly(test string) bool {
	writes, _ := u.plainly.Load(test)
	return writes == true
}

// afterPlainRun refreshes the copy after a run without the simulator.
func (u *fileUse) afterPlainRun(tests []string, note bool) error {
	realFiles.Lock()
	defer realFiles.Unlock()
	changed, err := u.copy.refresh(note)
	for _, test := range tests {
		u.plainly.Store(test, changed)
	}
	return err
}

// grace is how long a run that is alone may go on after it is no longer needed. It may then clean up the files
// that are not in the copy.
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
