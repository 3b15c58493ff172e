package sim

import (
	"context"
	"sync"
	"time"
)

// sharedFiles keeps the runs of a package from disturbing each other through the real file system. Under go test no two
// processes run its tests at once, so a test may use a fixed path.
type sharedFiles struct {
	writers sync.Map // has the names of the tests that change files outside their temporary directory
	inUse   sync.RWMutex
}

// grace is how long the run of a writer may go on after it is no longer needed, so that it can remove its files.
const grace = 2 * time.Second

// acquire waits until a test may run, and returns the context for that run.
func (s *sharedFiles) acquire(ctx context.Context, test string) (run context.Context, release func()) {
	if _, writes := s.writers.Load(test); !writes {
		s.inUse.RLock()
		return ctx, s.inUse.RUnlock
	}
	s.inUse.Lock()
	if ctx.Err() != nil {
		return ctx, s.inUse.Unlock
	}
	run, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		time.AfterFunc(grace, func() { cancel(context.Cause(ctx)) })
	})
	return run, func() {
		stop()
		cancel(nil)
		s.inUse.Unlock()
	}
}
