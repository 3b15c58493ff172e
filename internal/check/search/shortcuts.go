package search

// This file chooses among the faster ways to answer a question, which package question implements.

import (
	"cmp"
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// shortcuts is implemented by a model that answers a question.
type shortcuts interface {
	CheckSymmetric(context.Context, explorer.CheckOptions) *explorer.Result
	Separable() bool
	SolvePerNode(context.Context) catalog.Solution
}

// quickStates is the size of the search that is tried before the nodes are searched separately.
const quickStates = 5000

// checkFast is explorer.Check for a model that answers a question.
func checkFast(ctx context.Context, model catalog.Checkable, o explorer.CheckOptions) (*explorer.Result, error) {
	questioned, _ := model.(entries.Questioned)
	s, ok := questioned.Checkable.(shortcuts)
	if !ok {
		return explorer.Check(ctx, model, o)
	}
	if r := s.CheckSymmetric(ctx, o); r != nil {
		return r, nil
	}
	ordinary := cmp.Or(o.Order, explorer.BFS) == explorer.BFS && !o.NoReduction && !o.Exact && o.Bitstate == 0
	narrowed := o.MaxDepth > 0 || len(o.From) > 0 || o.MaxStates > 0 && o.MaxStates <= quickStates
	if o.Show == asking.Goal && ordinary && !narrowed && s.Separable() {
		return checkPerNode(ctx, model, s, o)
	}
	return explorer.Check(ctx, model, o)
}

// checkPerNode prefers the answer of a search, which has a shortest trace, unless that takes many states.
func checkPerNode(
	ctx context.Context, model catalog.Checkable, s shortcuts, o explorer.CheckOptions,
) (*explorer.Result, error) {
	quick := o
	quick.MaxStates = quickStates
	r, err := explorer.Check(ctx, model, quick)
	switch {
	case err == nil && ctx.Err() != nil && r.Verdict == explorer.Incomplete:
		r.Reason = limit.Reason(ctx) // and not the limit of the quick search, which nobody typed
		return r, nil
	case err != nil || ctx.Err() != nil || r.Verdict == explorer.NotShown:
		return r, err
	case r.Witness != nil && !r.Witness.Unshortened && r.Reason == "":
		return r, nil
	case r.Verdict != explorer.Incomplete:
		return explorer.Check(ctx, model, o)
	}
	var solved *explorer.Result
	if solution := s.SolvePerNode(ctx); solution.Impossible != "" {
		solved = impossible(r.Model, o.Order, solution)
	} else if solution.Phases != nil {
		solved = replay(ctx, model, solution)
	}
	if solved == nil && ctx.Err() != nil { // another search would stop in its first state
		r.Reason = limit.Reason(ctx)
		return r, nil
	}
	if solved == nil || solved.Witness != nil && !outOfReach(len(solved.Witness.Trace), r, o.MaxStates) {
		r, err = explorer.Check(ctx, model, o)
		if err != nil || solved == nil || r.Verdict != explorer.Incomplete {
			return r, err
		}
	}
	solved.Coverage.Fingerprints = r.Coverage.Fingerprints // a repetition then stops its search at the same point
	return solved, nil
}

// outOfReach estimates that a search with a limit of states will not get as deep as a trace is long: forty times the
// states of a quick search rarely double its depth.
func outOfReach(length int, quick *explorer.Result, most uint64) bool {
	return most > 0 && most <= 40*quickStates && length > 2*quick.Depth
}

// impossible returns the result for a goal that a solution rules out.
func impossible(model string, order explorer.Order, solution catalog.Solution) *explorer.Result {
	r := &explorer.Result{Model: model, Verdict: explorer.NotShown, Solution: &solution}
	r.Ledger = explorer.Ledger{Order: cmp.Or(order, explorer.BFS), Exhausted: true}
	r.Ledger.Witnesses = []explorer.Witness{{Name: asking.Goal, Required: true}}
	return r
}
