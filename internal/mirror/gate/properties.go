package gate

// This file proves a built-in model's own properties in place of a search.

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// ProveProperties proves the named properties of an unedited built-in model for all sizes, in the variant that the
// constants select. Unless ctx has ended or the request is wrong, an error is an *UnprovedError.
func ProveProperties(
	ctx context.Context, e *catalog.Entry, c catalog.Constants, names []string, req ClaimRequest,
) (*search.Theorem, error) {
	if c.Bug != "" || !builtin.Unedited(e) || req.Load == nil {
		return nil, inapplicable("the proved theorems are about the built-in model")
	}
	declared, covered := ProofAt(e, c)
	if !covered {
		return nil, inapplicable("the module of the proof does not cover these constants")
	}
	req.StopAtFailure, req.Required = true, names
	grant, err := Prove(ctx, e, Request{Request: req.Request, Load: req.Load, Proofs: []allsizes.Declaration{declared}})
	_, lacksProperty := errors.AsType[*allsizes.RequestError](err)
	if lacksProperty || errors.Is(err, allsizes.ErrNoSolver) {
		return nil, &UnprovedError{Why: err.Error(), Lacks: lacksProperty}
	} else if err != nil {
		return nil, err
	}
	r := grant.Solved().Proofs[0]
	if why := allsizes.WhyNot(ctx, r, nil); why != "" {
		return nil, &UnprovedError{Why: "in module " + r.Module + ", " + why}
	}
	proved := r.Invariants()
	isProved := func(name string) bool { return slices.Contains(proved, name) }
	if missing := slices.DeleteFunc(slices.Clone(names), isProved); len(missing) > 0 {
		return nil, &UnprovedError{Why: "module " + r.Module + " does not prove " + strings.Join(missing, ", ")}
	}
	return &search.Theorem{Module: r.Module, Proved: proved}, nil
}

// ProofAt returns the proof of a model's own properties that covers the constants, if there is one.
func ProofAt(e *catalog.Entry, c catalog.Constants) (allsizes.Declaration, bool) {
	// A module with meanings has the variables of the Go model, so its properties are those of the same names.
	for _, d := range allsizes.Answering(e, c) {
		if len(d.Conflicts(c)) == 0 {
			return d, true
		}
	}
	return allsizes.Declaration{}, false
}
