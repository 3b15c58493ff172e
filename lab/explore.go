package lab

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/mcheck/mcheck/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// Options say how a Raft is run.
type Options struct {
	Workers int           // processes at a time
	Time    time.Duration // to look for
	Seed    uint64        // the first one
	Fields  map[string]string
	Memory  uint64 // limit for each process, in bytes; 0 means none

	// Progress, if set, is called after each run. RunTests fills in only Result.Runs.
	Progress func(Result)
}

// batch is how many runs a process does. Goroutines that a lab leaves behind take memory
// until it ends.
const batch = 50

// limits are those of the runs that are drawn.
var limits = simnet.Limits{Nodes: []int{3, 5}, Length: 8 * time.Second, Crashes: true}

// A Result is what runs have shown so far.
type Result struct {
	Runs      int
	Simulated time.Duration
	Took      time.Duration // in real time, of all processes together

	// Persists says that servers write to their disks, and Unread lists the fields of
	// Figure 2 that were not found, by the types that should have them.
	Persists bool
	Unread   map[string][]string

	// Unobserved and Inferred are those of all reports.
	Unobserved, Inferred []string
	DiskUnobserved       bool

	// Unclear has, by message field, the number of runs that do not show whether its indexes count from 0, from 1 or
	// from elsewhere: see figure2.Align.
	Unclear map[string]int

	// Leads says that some server has led in some run. Calm says that a run without faults was among them, and Left
	// lists the lab's functions that still ran long after Kill in that run.
	Leads, Calm bool
	Left        []string

	// Failure is the first run with a violation of Figure 3 or a deadlock, or nil.
	Failure *task.Report

	// Trouble ended a process, or is nil. Nothing else was looked for after it.
	Trouble *Trouble

	// Departures are runs with a departure from Figure 2, the first of each kind, and
	// how many there were.
	Departures []Departure
}

// A Departure is a kind of departure from Figure 2.
type Departure struct {
	Name  string
	Runs  int
	First task.Report
}

// Explore runs seed after seed until something is violated or the time is over.
func (p *Program) Explore(ctx context.Context, o Options) (*Result, error) {
	ctx, cancel := context.WithTimeout(ctx, o.Time)
	defer cancel()
	var mu sync.Mutex
	result := &Result{Unclear: map[string]int{}}
	var firstErr error // the others follow from the cancellation
	run := func(first uint64, runs int) error {
		wish := task.Task{First: first, Step: 1, Runs: runs, Limits: limits}
		err := p.do(ctx, o, wish, func(r task.Report) bool {
			mu.Lock()
			defer mu.Unlock()
			if result.Failure == nil {
				result.add(r)
				if o.Progress != nil {
					o.Progress(*result)
				}
			}
			if result.Failure != nil {
				cancel()
			}
			return result.Failure == nil
		})
		if err != nil {
			mu.Lock()
			defer mu.Unlock()
			firstErr = cmp.Or(firstErr, err)
			if result.Trouble == nil {
				errors.As(err, &result.Trouble)
			}
			cancel()
		}
		return err
	}
	err := run(o.Seed, 1) // by itself: the result of the seed that was asked for is shown, whatever others find sooner
	next := o.Seed + 1
	group := new(errgroup.Group)
	for range o.Workers {
		group.Go(func() error {
			for ctx.Err() == nil {
				mu.Lock()
				first := next
				next += batch
				mu.Unlock()
				if err := run(first, batch); err != nil {
					return err
				}
			}
			return nil
		})
	}
	err = cmp.Or(err, group.Wait())
	err = cmp.Or(firstErr, err)
	if errors.Is(err, context.DeadlineExceeded) || result.Failure != nil || result.Trouble != nil {
		err = nil
	}
	return result, err
}

func (r *Result) add(run task.Report) {
	r.Runs++
	r.DiskUnobserved = r.DiskUnobserved || run.DiskUnobserved
	r.Unobserved, r.Inferred = union(r.Unobserved, run.Unobserved), union(r.Inferred, run.Inferred)
	for _, field := range run.Verdict.Unclear {
		r.Unclear[field]++
	}
	r.Simulated += run.Length
	r.Took += run.Took
	r.Persists, r.Leads = r.Persists || run.Persists, r.Leads || run.Leads
	r.Calm, r.Left = run.Calm, run.Left
	if len(run.Unread) > 0 {
		r.Unread = run.Unread
	}
	if len(run.Verdict.Violations) > 0 || len(run.Deadlocks) > 0 {
		r.Failure = &run
	}
search:
	for _, f := range run.Verdict.Departures {
		for i := range r.Departures {
			if d := &r.Departures[i]; d.Name == f.Name {
				d.Runs++
				continue search
			}
		}
		r.Departures = append(r.Departures, Departure{Name: f.Name, Runs: 1, First: run})
	}
}
