package explorer_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// A walk ends at the depth limit or without a successor. The run is stopped after some steps.
func TestStoppedSimulationCountsFinishedWalks(t *testing.T) {
	for _, last := range []int{9, 1000} {
		for _, calls := range []int64{50, 400_000} {
			ctx, stop := context.WithCancel(t.Context())
			var made atomic.Int64
			model := spec.Model[int]{Name: "line", Init: spec.Only(0), AllowDeadlock: true, Actions: []spec.Action[int]{
				spec.Do("Next", func(n *int) bool {
					if made.Add(1) == calls {
						stop()
					}
					if *n == last {
						return false
					}
					*n++
					return true
				}),
			}}
			r, err := explorer.Check(ctx, model, explorer.CheckOptions{
				Options: explorer.Options{Order: explorer.Simulate, Walks: 1 << 40, MaxDepth: 12, Workers: 1},
			})
			stop()
			if err != nil {
				t.Fatal(err)
			}
			// A finished walk has generated all its states, and at most one batch of 4,096 is unfinished.
			steps := uint64(min(last, 11))
			if !r.Stopped || r.Walks*steps > r.Generated || (r.Walks+4096)*steps+1 < r.Generated {
				t.Errorf("last %d, %d calls: %d walks, %d states: %s", last, calls, r.Walks, r.Generated, r.Reason)
			}
		}
	}
}
