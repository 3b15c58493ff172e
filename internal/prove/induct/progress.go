package induct

import (
	"sync"
	"time"
)

// Progress is a snapshot of one phase of a run.
type Progress struct {
	Phase       string // such as "checking obligations"
	Unit        string // what Done counts, such as "states"; empty if nothing is counted
	Done, Total uint64 // Total is 0 if it is not known
}

// An Observer receives snapshots of a run, several times a second and one at a time.
type Observer interface{ Observe(Progress) }

const observeInterval = 200 * time.Millisecond

// observe reports on a pass until stop is called.
func (r *run) observe(p pass) (stop func()) {
	if r.opts.Observer == nil {
		return func() {}
	}
	r.opts.Observer.Observe(r.progress(p))
	done := make(chan struct{})
	var group sync.WaitGroup
	group.Go(func() {
		ticker := time.NewTicker(observeInterval)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				r.opts.Observer.Observe(r.progress(p))
			}
		}
	})
	return func() {
		close(done)
		group.Wait()
	}
}

// progress returns a snapshot of a pass. With pruning, the number of states is not known in advance.
func (r *run) progress(p pass) Progress {
	switch r.mode {
	case Sampled:
		finished := uint64(max(0, r.limit.next.Load()-int64(r.opts.Workers))) // each worker holds one unfinished sample
		return Progress{p.phase, "samples", min(finished, r.opts.Samples), r.opts.Samples}
	case All:
		return Progress{p.phase, "states", r.limit.complete.Load(), r.space.Uint64()}
	}
	return Progress{p.phase, "partial states", r.limit.made.Load(), 0}
}
