package search

// This file has what the command and go test both give a check that somebody waits for.

import (
	"cmp"
	"context"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/memory"
)

// Audience receives what a search says while it runs, from other goroutines.
type Audience struct {
	Progress func(explorer.Progress) // nil for none
	Interval time.Duration           // between two calls of Progress
	Warn     func(line string)
}

// Guard returns the guard under which a check runs, from building its model on. A limit of 0 means no limit on time,
// and the default limit on memory.
func Guard(timeout time.Duration, bytes uint64) *limit.Guard {
	return &limit.Guard{Time: timeout, Memory: bytes, Grace: limit.WhileBuilding}
}

// Attend is called under a Guard, just before the search. It gives the search the time that it needs to stop by
// itself, and sets the callbacks that opts lacks.
func Attend(ctx context.Context, opts *explorer.Options, to Audience) {
	if opts.Checkpoints != nil || opts.Dir != "" {
		limit.Allow(ctx, limit.WhileSaving)
	} else {
		limit.Allow(ctx, limit.WhileSearching)
	}
	if opts.Progress == nil {
		opts.Progress = to.Progress
		opts.Interval = cmp.Or(opts.Interval, to.Interval)
	}
	if opts.Warn == nil {
		opts.Warn = to.Warn
	}
}

// Abandoned returns the result of a check that its Guard has given up.
func Abandoned(model, reason string, began time.Time) *explorer.Result {
	return &explorer.Result{
		Model: model, Verdict: explorer.Incomplete, Reason: reason,
		Elapsed: time.Since(began), PeakRSS: memory.PeakResident(),
	}
}
