package search

import (
	"context"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/spec"
)

func TestBudgetIsNoStop(t *testing.T) {
	for name, c := range map[string]struct {
		user, limit, distinct uint64
		want                  string
	}{
		"the budget":                  {0, 100, 101, ""},
		"a budget below the user's":   {500, 100, 101, ""},
		"the user's limit":            {100, 100, 101, "stopped"},
		"memory, within the budget":   {0, 100, 60, "stopped"},
		"memory, without any budgets": {0, 0, 60, "stopped"},
	} {
		r := &Result{Result: &explorer.Result{
			Verdict: explorer.Incomplete, Stopped: true, Reason: "stopped", Distinct: c.distinct,
		}}
		r.Options.MaxStates = c.limit
		s := &stops{states: c.user}
		if s.note(r); s.reason(t.Context()) != c.want {
			t.Errorf("%s: got %q, want %q", name, s.reason(t.Context()), c.want)
		}
	}
}

func TestWithdrawnSolutionIsNoExhaustiveSearch(t *testing.T) {
	r := &Result{Result: impossible("m", "", catalog.Solution{Impossible: "per node", Bounded: true})}
	r.Verdict = explorer.Holds // which is withdrawn without a question too
	if !r.Withdraw(&catalog.Entry{}, "stopped") || r.Ledger.Exhausted {
		t.Errorf("got %+v", r.Result)
	}
}

// stoppedSolver is stopped while it searches each node.
type stoppedSolver struct {
	separable
	stop func()
}

func (s stoppedSolver) SolvePerNode(context.Context) catalog.Solution {
	s.stop()
	return catalog.Solution{}
}

func TestStoppedSolverKeepsTheQuickSearch(t *testing.T) {
	type counter struct{ N uint16 }
	m := spec.Model[counter]{Name: "counter", Init: spec.Only(counter{}), Actions: []spec.Action[counter]{
		spec.Do("Add", func(s *counter) bool { s.N++; return true }),
		spec.Do("Double", func(s *counter) bool { s.N *= 2; return true }),
	}}
	m.Properties = append(m.Properties, spec.Reachable(asking.Goal, func(*counter) bool { return false }))
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	r, err := checkPerNode(ctx, m, stoppedSolver{stop: stop}, explorer.CheckOptions{Show: asking.Goal})
	if err != nil || r.Verdict != explorer.Incomplete || r.Distinct < quickStates {
		t.Errorf("got %+v, %v", r, err)
	}
}
