// Compiling all models for the race detector takes minutes, and the other tests of ranks run the same code.
//go:build !race

package explorer_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models"
)

// Each model and its first two bugs run on one of the numbers of ranks, to a depth with about a thousand states.
func TestRanksOnCatalogue(t *testing.T) {
	slowtest.Skip(t)
	defer explorer.SetRanks(100, 0)()
	turn, violations := 0, 0
	for _, e := range models.All() {
		bugs := []string{""}
		for _, bug := range e.Bugs[:min(len(e.Bugs), 2)] {
			bugs = append(bugs, bug.Name)
		}
		for _, bug := range bugs {
			t.Run(e.Name+"/"+bug, func(t *testing.T) {
				constants, err := e.Constants(nil, bug)
				if err != nil {
					t.Fatal(err)
				}
				model, err := e.New(constants)
				if err != nil {
					t.Fatal(err)
				}
				var opts explorer.CheckOptions
				opts.MaxStates = 1000
				alone := checkAlone(t, model, opts)
				if opts.MaxStates = 0; alone.Reason != "" {
					opts.MaxDepth = alone.Depth - 1
					alone = checkAlone(t, model, opts)
				}
				if len(alone.Ledger.Temporal) > 0 && alone.Ledger.Temporal[0].Verdict != "" {
					t.Skip("it has only temporal properties")
				}
				turn, violations = turn+1, violations+len(alone.Violations)
				likeAlone(t, alone, onRanks(t, rankCounts[turn%len(rankCounts)], model, opts, nil))
			})
		}
	}
	t.Logf("%d checks, %d violations", turn, violations)
}
