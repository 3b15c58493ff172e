package lab

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// Options say how a Raft is run.
type Options struct {
	Workers int           // processes at a time
	Time    time.Duration // to look for
	Seed    uint64        // the first one
	Fields  map[string]string
	Memory  uint64 // limit for each process, in bytes; 0 means what the machine allows

	// Seeds, if positive, replaces Time: exactly so many seeds are run, also after a failure, and the Result does not
	// depend on timing or on Workers. Only an error or a loop that never blocks ends the search earlier.
	Seeds int

	// Stride is the difference between consecutive seeds of Explore; 0 means 1.
	Stride uint64

	// Progress, if set, is called after each run. RunTests fills in only Result.Runs.
	Progress func(Result)
}

// batch is how many runs a process does. Goroutines that a lab leaves behind take memory
// until it ends.
const batch = 50

// limits are those of the runs that are drawn.
var limits = simnet.Limits{Nodes: []int{3, 5}, Length: 8 * time.Second, Crashes: true}

// The search ends early after so many stalls or RPC storms, or so many panics if no run has finished. It goes on before
// that because a violation is the more important finding.
const enoughStalls, enoughStorms, enoughPanics = 3, 2, 10

// Explore runs seed after seed until something is violated or the time is over, or it runs all of Options.Seeds.
func (p *Program) Explore(ctx context.Context, o Options) (*Result, error) {
	result, err := p.search(ctx, o)
	if result.conclude(); result.Trouble != nil && result.Trouble.isPanic() && !p.service {
		result.TroubleRun = p.tracePanic(ctx, result.Trouble, o)
	}
	return result, err
}

// A search is the state that the workers of Explore share.
type search struct {
	*Program
	o      Options
	cancel func()

	mu               sync.Mutex
	result           Result
	err              error // the first one; the others follow from the cancellation
	started          int   // seeds that were given to workers
	finished, panics int
	storms           int
}

func (p *Program) search(ctx context.Context, o Options) (*Result, error) {
	o.Stride = max(o.Stride, 1)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if o.Seeds == 0 {
		var stop func()
		ctx, stop = context.WithTimeout(ctx, o.Time)
		defer stop()
	}
	s := &search{Program: p, o: o, cancel: cancel, result: Result{Unclear: map[string]int{}}}
	// The first seed runs by itself: the result of the seed that was asked for is shown, whatever others find sooner.
	first, runs := s.take(1)
	err := s.run(ctx, first, runs)
	group := new(errgroup.Group)
	for range o.Workers {
		group.Go(func() error {
			for first, runs := s.take(batch); runs > 0; first, runs = s.take(batch) {
				if err := s.run(ctx, first, runs); err != nil {
					return err
				}
			}
			return nil
		})
	}
	err = cmp.Or(err, group.Wait())
	err, r := cmp.Or(s.err, err), &s.result
	switch {
	case errors.Is(err, ErrHarness):
	case o.Seeds > 0: // the caller must learn why some seeds were not run
		if errors.As(err, new(*Trouble)) {
			err = nil
		}
	case errors.Is(err, context.DeadlineExceeded), r.Failure != nil, len(r.Troubles) > 0, r.Stalls >= enoughStalls:
		err = nil
	}
	return r, err
}

// take returns the next seeds, at most so many. Which seeds share a process does not depend on the number of workers.
func (s *search) take(most int) (first uint64, runs int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if first, runs = s.o.Seed+uint64(s.started)*s.o.Stride, most; s.o.Seeds > 0 {
		runs = min(most, s.o.Seeds-s.started)
	}
	s.started += runs
	return first, runs
}

// run runs some seeds in one process, and in another one after each panic.
func (s *search) run(ctx context.Context, first uint64, runs int) error {
	step := s.o.Stride
	for end := first + uint64(runs)*step; first < end && ctx.Err() == nil; {
		var last task.Report
		wish := task.Task{First: first, Step: step, Runs: int((end - first) / step), Limits: limits}
		err := s.do(ctx, s.o, wish, func(r task.Report) bool { last = r; return s.see(r) })
		if err == nil && last.Fatal != "" { // the process died in its last run, which counts as finished
			first, wish.Step, wish.Runs = max(first, last.Seed), 0, 2
			wish.First = first
			err = s.do(ctx, s.o, wish, func(task.Report) bool { return true })
		}
		var t *Trouble
		if errors.As(err, &t) {
			t.Seed = max(t.Seed, first) // the run without faults has no seed
		}
		if err == nil || !s.goesOn(err, t) {
			return err
		}
		first = t.Seed + step
	}
	return ctx.Err()
}

// see counts a run, and reports whether its process continues.
func (s *search) see(r task.Report) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := s.o.Seeds > 0
	words := r.Halt
	r.Halt = ""
	if all || !s.settled() {
		if words != "" {
			t := s.trouble(words, false)
			t.Seed, t.Told = r.Seed, true
			s.result.addTrouble(t)
		}
		s.result.add(r)
		if s.o.Progress != nil {
			s.o.Progress(s.result)
		}
	}
	if words != "" {
		s.panics++
	} else if r.Fatal == "" {
		s.finished++
	}
	if !all && (s.settled() || s.result.Stalls >= enoughStalls || s.finished == 0 && s.panics >= enoughPanics) {
		s.cancel()
	}
	return all || !s.settled()
}

// enoughRuns is up to how many runs the search looks for a better failure than an unexplained one.
const enoughRuns = 500

// settled reports whether the failure to show has been found. That of the first seed is always shown.
func (s *search) settled() bool {
	f := s.result.Failure
	return f != nil && (!unexplained(f) || f.Seed == s.o.Seed || s.result.Runs >= enoughRuns)
}

// goesOn records why a process has ended, and reports whether the search continues.
func (s *search) goesOn(err error, t *Trouble) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t != nil && strings.HasPrefix(t.Text, task.BudgetMark) {
		s.result.addAbandoned(t)
		return true
	}
	if s.panics++; t != nil {
		s.result.addTrouble(t)
		if s.o.Seeds > 0 && !t.Told {
			s.result.Runs++
		}
		if strings.HasPrefix(t.Text, task.StormMark) {
			if s.storms++; s.storms < enoughStorms {
				return true
			}
		}
		if s.o.Seeds > 0 && !t.stuck || t.isPanic() && (s.finished > 0 || s.panics < enoughPanics) {
			return true
		}
	}
	s.err = cmp.Or(s.err, err)
	s.cancel()
	return false
}
