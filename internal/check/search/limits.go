package search

// This file cuts the search of an edited copy that outgrows the bounds of its original.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/spec"
)

// exceededError names a limit that a state has exceeded.
type exceededError string

func (limit exceededError) Error() string {
	return fmt.Sprintf("the edit exceeds the bound %q; check it without checkpoints, on one machine", string(limit))
}

// checkWithin is explorer.Check, but it keeps an edited copy within the limits of its model. Constraints rule out the
// fastest searches, and few edits need them, so the first search only watches the limits.
func checkWithin(
	ctx context.Context, e *catalog.Entry, model spec.Checkable, o explorer.CheckOptions,
) (*explorer.Result, error) {
	if e.Original == nil || variant.Unedited(e) || model.Untyped().Limits == nil {
		return explorer.Check(ctx, model, o)
	}
	first, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if watched := watching(model, &o, stop); watched != nil {
		r, err := explorer.Check(first, watched, o)
		exceeded, ok := errors.AsType[exceededError](context.Cause(first))
		once := o.Checkpoints != nil || o.Cluster != nil // they belong to the model without constraints
		switch {
		case ok && once:
			return nil, exceeded
		case !ok && (err == nil || once): // a certificate checks no property, so it can fail beyond the limits unwatched
			return r, err
		}
	}
	if o.Small != nil {
		o.Small = variant.Cut(o.Small)
	}
	return explorer.Check(ctx, variant.Cut(model), o)
}

// watching returns a model whose first checked invariant calls stop in a state beyond the limits. It returns nil if no
// invariant is checked.
func watching(model spec.Checkable, o *explorer.CheckOptions, stop context.CancelCauseFunc) spec.Checkable {
	m := *model.Untyped()
	for k, p := range m.Properties {
		if p == nil || p.State == nil || o.Show != "" {
			continue
		}
		if checked := slices.Contains(o.Properties, p.Name) || o.Properties == nil && !p.OnRequest; !checked {
			continue
		}
		m.Properties = slices.Clone(m.Properties)
		m.Properties[k] = p.Copy()
		m.Properties[k].State = func(s unsafe.Pointer) error {
			if limit := variant.Exceeded(m.Limits, s); limit != "" {
				stop(exceededError(limit))
			}
			return p.State(s)
		}
		return &m
	}
	return nil
}

// Outgrows reports whether a brief search of a copy is cut at a limit.
func Outgrows(ctx context.Context, e *catalog.Entry, at catalog.Constants) bool {
	m := variant.Build(e, at)
	if m == nil || m.Limits == nil {
		return false
	}
	r, err := Once(ctx, e, at, explorer.CheckOptions{Options: explorer.Options{MaxStates: minBudget}})
	return err == nil && len(r.Ledger.Constraints) > len(m.Constraints)
}
