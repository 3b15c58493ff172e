package explorer

import (
	"context"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// parallel runs work(worker, unit) for each unit, workers taking units in order.
func (s *search) parallel(ctx context.Context, units int, work func(w *worker, unit int)) {
	var next atomic.Int64
	var group errgroup.Group
	if s.checkpointer == nil { // with checkpoints the workers complete the round, which is soon over
		defer context.AfterFunc(ctx, func() { s.endAfter(-1) })()
	}
	for _, w := range s.workers {
		group.Go(func() error {
			for u := int(next.Add(1)) - 1; u < units && w.failure == nil; u = int(next.Add(1)) - 1 {
				w.unit = u
				w.guarded(func() { work(w, u) })
			}
			return nil
		})
	}
	finished := make(chan struct{})
	go func() { _ = group.Wait(); close(finished) }()
	select {
	case <-finished:
	case <-s.abandoned: // a worker is lost in the model's code and time is up
		s.workers = nil
	}
	s.collect()
}

// hung reports whether a worker was abandoned, since it did not return from the model's code. It may still write to what it
// worked on.
func (s *search) hung() bool { return s.workers == nil }

// broken reports whether the model's code has failed or hung.
func (s *search) broken() bool { return s.hung() || s.failure != nil }

// endAfter makes workers return early from later units. A unit that fails lets
// earlier ones go on, so that the failure reported is the first in the order of
// the work, whatever the workers did.
func (s *search) endAfter(unit int) {
	for last := s.last.Load(); int64(unit) < last; last = s.last.Load() {
		s.last.CompareAndSwap(last, int64(unit))
	}
}

// over reports whether the worker should leave its unit.
func (w *worker) over() bool { return int64(w.unit) > w.search.last.Load() }

// collect adds up what the workers have counted and found.
func (s *search) collect() {
	for _, w := range s.workers {
		if s.totals.add(&w.counts); s.share != nil {
			s.share.unsent.add(&w.counts)
		}
		w.counts.reset(s.machine)
		for _, f := range w.findings {
			s.findings = keepLeast(s.findings, f)
		}
		w.findings = w.findings[:0]
		if w.failure != nil && (s.failure == nil || w.failure.unit < s.failure.unit) {
			s.failure = w.failure
		}
	}
}

// counts are what one worker has counted in one phase.
type counts struct {
	stepCounts
	hazards hazards
}

// stepCounts are the numbers among the counts. Checkpoints store them by position.
type stepCounts struct {
	generated, expanded, distinct uint64
	checked                       uint64 // states on which invariants were evaluated
	withHistory                   uint64 // states whose history variables are not all zero
	images                        uint64 // renamed states compared with their originals
	watched                       uint64 // states on which the transition cache was compared with the model's code
	enabled, fresh                []uint64
	refused                       [][]uint64
	barred                        [][]uint64 // states without successors where a bound refuses a step
	cut                           []uint64
	minOut, maxOut                int
}

func (c *counts) reset(m *machine.Machine) {
	refused, barred := make([][]uint64, len(m.Actions)), make([][]uint64, len(m.Actions))
	for a := range refused {
		refused[a], barred[a] = make([]uint64, len(m.Actions[a].Bounds)), make([]uint64, len(m.Actions[a].Bounds))
	}
	c.hazards = hazards{}
	c.stepCounts = stepCounts{
		enabled: make([]uint64, len(m.Actions)), fresh: make([]uint64, len(m.Actions)),
		refused: refused, barred: barred, cut: make([]uint64, len(m.Constraints)), minOut: -1,
	}
}

func (c *counts) add(d *counts) {
	c.hazards.add(&d.hazards)
	c.generated += d.generated
	c.expanded += d.expanded
	c.distinct += d.distinct
	c.checked += d.checked
	c.images += d.images
	c.watched += d.watched
	c.withHistory += d.withHistory
	for a := range c.enabled {
		c.enabled[a] += d.enabled[a]
		c.fresh[a] += d.fresh[a]
		for b := range c.refused[a] {
			c.refused[a][b] += d.refused[a][b]
			c.barred[a][b] += d.barred[a][b]
		}
	}
	for k := range c.cut {
		c.cut[k] += d.cut[k]
	}
	if d.minOut >= 0 && (c.minOut < 0 || d.minOut < c.minOut) {
		c.minOut = d.minOut
	}
	c.maxOut = max(c.maxOut, d.maxOut)
}
