package search

import (
	"context"
	"runtime"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/reuse"
	"github.com/mcheck/mcheck/spec"
)

// checkOrReuse is checkWithin, but it may reuse a search that has found nothing.
func checkOrReuse(
	ctx context.Context, e *catalog.Entry, c catalog.Constants, model spec.Checkable, o explorer.CheckOptions,
) (*explorer.Result, error) {
	search := func() (*explorer.Result, error) { return checkWithin(ctx, e, model, o) }
	dependsOnMachine := o.Timeout > 0 || o.Memory > 0 || o.Checkpoints != nil || o.Cluster != nil
	if dependsOnMachine {
		return search()
	}
	// The key starts from all options, so that a new one cannot be forgotten. SmallName stands for Small, and the
	// entry for Bugs.
	keyed := o
	keyed.Small, keyed.Bugs, keyed.Interval = nil, nil, 0
	keyed.Progress, keyed.Level, keyed.Found, keyed.Warn, keyed.Certifying = nil, nil, nil, nil, nil
	inputs := []any{c, keyed, model.Untyped().AllowDeadlock, runtime.GOMAXPROCS(0)}
	key := reuse.Key{Kind: reuse.Searches, Entry: e, Inputs: inputs}
	return reuse.Do(ctx, key, search, func(r *explorer.Result) bool {
		ended := r.Verdict == explorer.Holds || o.MaxStates > 0 && r.Distinct > o.MaxStates
		return ended && len(r.Behaviours()) == 0 && len(r.ReservationRuns) == 0 // traces are not stored
	})
}
