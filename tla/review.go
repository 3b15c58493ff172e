package tla

// This file refuses a verdict that the search of a module does not justify.

import (
	"context"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// Review is called by explorer.Check with the result of its search.
func (n *named) Review(ctx context.Context, opts explorer.CheckOptions, r *explorer.Result) error {
	foundNothing := r.Verdict == explorer.Holds || r.Verdict == explorer.NotShown
	if foundNothing && n.module.Unjustified != nil {
		return n.module.Unjustified
	}
	if r.Verdict == explorer.Holds {
		n.reserveSlips(r)
	}
	rival := n.module.Rival
	if rival == nil || r.Verdict == explorer.Incomplete {
		return nil
	}
	refuse := func(why string) error {
		return &tlafiles.DoubtError{Err: fmt.Errorf("%s, and %s; %s", rival.Difference, why, rival.Remedy)}
	}

	// These options belong to the search that the user sees.
	opts.Checkpoints, opts.Cluster, opts.Level, opts.Found = nil, nil, nil, nil
	var other *explorer.Result
	algorithm, err := rival.Load()
	if err == nil {
		other, err = explorer.Check(ctx, algorithm, opts)
	}
	if err == nil { // as r is
		other = other.AsSearched()
	}
	switch {
	case err != nil:
		first, _, _ := strings.Cut(err.Error(), "\n")
		return refuse("cannot be checked (" + first + ")")
	case other.Verdict == explorer.Incomplete:
		r.Verdict, r.Stopped, r.Ledger.Exhausted = explorer.Incomplete, other.Stopped, false
		r.Violations, r.Witness = nil, nil
		r.Reason = rival.Difference + ", and its search was not finished: " + other.Reason
	case other.Verdict != r.Verdict && foundNothing:
		return refuse("only the algorithm " + finding(other))
	case other.Verdict != r.Verdict:
		return refuse("only the translation " + finding(r))
	}
	return nil
}

// reserveSlips records why a search that holds may not have checked what the author means.
func (n *named) reserveSlips(r *explorer.Result) {
	l := &r.Ledger
	for _, x := range n.module.Slips(l.NeverEnabled) {
		r.Reserve(x, nil)
	}
	if names := n.module.Unchecked(); names != nil {
		l.Notes.Add(reservation.Method, "defined, but not checked: "+strings.Join(names, ", "))
	}
	if n.module.Unconfigured && len(l.Properties)+len(l.Temporal)+len(l.Witnesses) == 0 {
		r.Reserve(explorer.Reservation{
			Kind: reservation.NothingChecked, Text: "the module has no configuration that names a property",
			Advice: fmt.Sprintf("name what must be true with --invariant NAME, or write %s with the lines "+
				"SPECIFICATION Spec and INVARIANT NAME", tlafiles.DefaultConfig(n.Name)),
		}, nil)
	}
}

// finding says what run a search has found.
func finding(r *explorer.Result) string {
	switch v := r.Violation(); {
	case v != nil && v.Kind == explorer.Deadlock:
		return "has a deadlock"
	case v != nil:
		return "violates " + v.Property
	}
	return "reaches the goal"
}
