package gate

import (
	"context"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/child"
	"github.com/mcheck/mcheck/internal/check/reuse"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// solveBuiltIn is solve for an unedited built-in model. Its proofs are the same for every report, so those that have
// succeeded may be reused.
func (req Request) solveBuiltIn(ctx context.Context, e *catalog.Entry) (*Grant, error) {
	if req.Dir != "" || req.Added != nil { // the caller wants the queries, or has lemmas that no key describes
		return req.solve(ctx, e, nil)
	}
	// The key starts from the whole request, so that a new field cannot be forgotten. These cannot change a success.
	keyed := req.Request
	keyed.Starting, keyed.Progress, keyed.Workers, keyed.Cache = nil, nil, 0, ""
	keyed.StopAtFailure, keyed.Partial, keyed.Search = false, false, false
	key := reuse.Key{Kind: reuse.Proofs, Entry: e, Inputs: []any{keyed, req.Bug}}
	for _, d := range req.Proofs {
		key.Inputs = append(key.Inputs, d.Identity())
	}
	for _, solver := range []string{"z3", "cvc5"} { // a result names its solvers
		version, _ := child.Command(ctx, solver, "--version").Output() // empty if it is missing or broken
		key.Inputs = append(key.Inputs, string(version))
	}
	solve := func() (*allsizes.Summary, error) {
		g, err := req.solve(ctx, e, nil)
		return g.solved, err
	}
	solved, err := reuse.Do(ctx, key, solve, func(s *allsizes.Summary) bool { return s.Verdict == allsizes.Proved })
	return &Grant{solved: solved}, err
}
