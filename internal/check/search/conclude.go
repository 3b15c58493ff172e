package search

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/spec"
)

func ofPostcondition(v *explorer.Behaviour) bool {
	return strings.HasPrefix(v.Property, tlafiles.Postcondition)
}

// conclude completes the outcome of a search of a TLA+ module that has a postcondition, or has ended its own run.
// A postcondition counts only if nothing else is violated, and no limit has stopped the search.
func conclude(
	ctx context.Context, e *catalog.Entry, model spec.Checkable, o *explorer.CheckOptions, r *explorer.Result, err error,
) (*explorer.Result, error) {
	files := tlafiles.Of(e)
	exited := errors.Is(err, tlafiles.ErrExit)
	if files == nil || files.Conclude == nil || err != nil && !exited {
		return r, err
	}
	if exited {
		r = &explorer.Result{Model: e.Name, Verdict: explorer.Incomplete, Reason: tlafiles.ErrExit.Error(), Exited: true}
		r.Ledger.Order = cmp.Or(o.Order, explorer.BFS)
	}
	r.Violations = slices.DeleteFunc(r.Violations, ofPostcondition)
	r.Ledger.Witnesses = slices.DeleteFunc(r.Ledger.Witnesses, func(w explorer.Witness) bool {
		return o.Show == "" && strings.HasPrefix(w.Name, tlafiles.Postcondition)
	})
	ended := r.Ledger.Exhausted || r.Distinct == 0 && !r.Stopped // also a simulation, or a run without initial states
	if len(r.Violations) > 0 || !ended || o.Show != "" || !exited && !files.Postconditions {
		return r, nil
	}
	conclusions, counts := files.Conclude(r.Generated, r.Walks)
	if exited {
		r.Generated, r.Distinct, r.Depth = counts.Generated, counts.Distinct, counts.Depth
		r.Coverage.Expanded = counts.Distinct - counts.Queue
		if found := lassoBefore(ctx, model, *o, counts.Unfinished); found != nil {
			return found, nil
		}
	}
	if r.Verdict == explorer.Violated { // only postconditions were, which are judged below
		r.Verdict = explorer.Holds
	}
	for _, c := range conclusions {
		name := tlafiles.Postcondition + c.Name
		if o.Properties != nil && !slices.Contains(o.Properties, name) {
			continue
		}
		r.Ledger.Properties = append(r.Ledger.Properties, name)
		switch {
		case c.Err != nil:
			return nil, &PostconditionError{c.Name, c.Err}
		case !c.Holds:
			r.Verdict, r.Reason = explorer.Violated, ""
			r.Violations = append(r.Violations, &explorer.Behaviour{
				Kind: explorer.Unreachable, Property: name, Message: "it is false after the search",
			})
		}
	}
	return r, nil
}

// lassoBefore returns a result with a violation of a temporal property in the levels before the given one, or nil.
func lassoBefore(ctx context.Context, model spec.Checkable, o explorer.CheckOptions, level int) *explorer.Result {
	if level < 2 || model.Untyped().Specification == nil || o.Checkpoints != nil {
		return nil
	}
	o.MaxDepth, o.Level, o.Progress = level, nil, nil
	r, err := explorer.Check(ctx, model, o)
	if err != nil || r.Verdict != explorer.Violated { // the run stays without a verdict
		return nil
	}
	return r
}

// PostconditionError is a failure to evaluate a postcondition.
type PostconditionError struct {
	Name string
	Err  error
}

func (e *PostconditionError) Error() string {
	return e.Err.Error() + " (while evaluating " + tlafiles.Postcondition + e.Name + ")"
}

func (e *PostconditionError) Unwrap() error { return e.Err }
