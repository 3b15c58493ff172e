package search

// This file finds out whether a violation is due to the bug or the edit.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
	"github.com/mcheck/mcheck/internal/model/entries"
)

// CompareViolations sets Shared, Uncompared and Unfair.
func (r *Result) CompareViolations(ctx context.Context, e *catalog.Entry) {
	r.Shared = nil
	r.Uncompared = nil
	r.Unfair = nil
	for _, v := range r.Violations {
		verdict, isChanged := r.withoutChange(ctx, e, v), r.Constants.Bug != "" || e.Original != nil
		if verdict == explorer.Violated {
			r.Shared = append(r.Shared, v.Property)
		} else if verdict == explorer.Incomplete && isChanged && AsksProgress(e) && v.Lasso != nil {
			r.Uncompared = append(r.Uncompared, v.Property)
		} else if missing := r.missingFairness(ctx, e, v); missing != nil {
			r.Unfair = append(r.Unfair, Unfair{Property: v.Property, Missing: missing})
		}
	}
}

// withoutChange returns the verdict on the property of v in the model without its bug, or else in the original of a
// copy. If v is nil, it is the verdict of a plain check. It is Incomplete if a limited search does not tell.
func (r *Result) withoutChange(ctx context.Context, e *catalog.Entry, v *explorer.Behaviour) explorer.Verdict {
	hasBug := r.Constants.Bug != ""
	switch asked := catalog.AskedOf(e); {
	case !hasBug && e.Original == nil:
		return explorer.Incomplete
	case asked != nil:
		// Only a claim about all runs blames an edit. The original may not get to the start of another question.
		claimed := v != nil && v.Kind != explorer.Unreachable && !asked.Question.Moves()
		if hasBug && !asked.Question.Progress || !claimed {
			return explorer.Incomplete
		}
	case r.testedWithoutChange(e, v):
		return explorer.Holds
	}
	correct, err := variant.SearchCorrect(ctx, e, r.Constants, r.baseline(e, v))
	if correct == nil || err != nil { // the search for the faulty step reports a constructor that fails
		return explorer.Incomplete
	}
	return correct.Verdict
}

// testedWithoutChange reports whether the project's tests vouch for the property of v, so that no search is needed.
func (r *Result) testedWithoutChange(e *catalog.Entry, v *explorer.Behaviour) bool {
	at := r.Constants
	if at.Bug != "" { // at other constants than the bug's own, the protocol itself may block
		mayBlock := v != nil && v.Kind == explorer.Liveness && len(entries.Given(e, at)) > 0
		return !isOwnCheck(e) && !mayBlock
	}
	optional := v != nil && propertyAt(e, at, func(p *machine.Property) bool {
		return p.Name == v.Property && (p.OnRequest || p.Kind.Temporal()) // it may be meant to fail
	}) != ""
	return !optional && (len(variant.Given(e, at)) == 0 || variant.OriginalHolds(e, at))
}

// baseline selects the property of v, with a limit that suits the search that found it.
func (r *Result) baseline(e *catalog.Entry, v *explorer.Behaviour) (b variant.Baseline) {
	opts := &b.Options
	opts.Workers = r.Options.Workers
	opts.MaxStates = max(adviceStates, 2*r.Distinct)
	if v == nil {
		opts.MaxStates = max(minBudget, 2*searched(r))
		return b
	}
	opts.Properties = []string{v.Property}
	b.AllowDeadlock = v.Kind != explorer.Deadlock
	switch v.Kind {
	case explorer.Deadlock:
		opts.Properties = []string{}
	case explorer.Liveness: // a lasso may be found long before its search would have ended
		opts.MaxStates = max(opts.MaxStates, furtherProgressStates)
		opts.SparseLiveness = true
		opts.LiveSymmetry = liveSymmetry(e, r.Constants)
	case explorer.Safety, explorer.Unreachable, explorer.Reached:
	}
	return b
}

// counts reports whether a violation at a size that the user has not typed is the edit's, and does not merely show
// that the protocol is not meant for that size. Correct protocols block at many sizes, so for progress the original
// must hold, unless the author has added the choice that the size makes. A search for safety rarely ends, so there the
// original need only have no violation that is found.
func (r *Result) counts(ctx context.Context, e *catalog.Entry) bool {
	v, selected := r.Violation(), r.Options.Properties
	selectedTemporal := func(p *machine.Property) bool { return isTemporal(p) && slices.Contains(selected, p.Name) }
	if v.Kind != explorer.Safety && selected != nil && propertyAt(e, r.Constants, selectedTemporal) != "" {
		return original.IsNew(e, r.Constants) || r.withoutChange(ctx, e, v) == explorer.Holds
	}
	fails := func(v *explorer.Behaviour) bool { return r.withoutChange(ctx, e, v) == explorer.Violated }
	inPlainCheck := selected == nil || slices.Contains(promises(e, r.Constants), v.Property)
	return !fails(nil) && (inPlainCheck || !fails(v))
}

// Unfair says that a copy violates a temporal property only because actions that it adds have no fairness.
type Unfair struct {
	Property string
	Missing  []machine.Fairness // with these, the property holds
}

// Advice names the actions and the line to add, as a clause.
func (u Unfair) Advice() string {
	var actions []string
	for _, f := range u.Missing {
		actions = append(actions, f.Actions...)
	}
	slices.Sort(actions)
	return fmt.Sprintf("the edit adds %s without the fairness that it needs; %s holds if you add %s to Model.Fairness",
		strings.Join(slices.Compact(actions), " and "), u.Property, declarations(u.Missing))
}

// missingFairness returns the fairness of added actions with which a copy has the property that v violates, or nil.
func (r *Result) missingFairness(ctx context.Context, e *catalog.Entry, v *explorer.Behaviour) []machine.Fairness {
	if v.Lasso == nil || !isEdit(e, r.Constants) {
		return nil
	}
	theirs, err := original.At(e, r.Constants)
	if err != nil {
		return nil
	}
	isAdded := func(s explorer.Starved) bool {
		return !slices.ContainsFunc(theirs.Untyped().Actions, func(a *steps.Action) bool { return a.Name == s.Action })
	}
	return variant.Remember(ctx, e, r.Constants, "fairness for "+v.Property, func() ([]machine.Fairness, bool) {
		return sufficientFairness(ctx, *variant.Build(e, r.Constants), v, isAdded, progressStates), ctx.Err() == nil
	})
}
