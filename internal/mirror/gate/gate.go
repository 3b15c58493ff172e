// Package gate decides whether a Go model is proved for all sizes. A solver reads only TLA+, so its answer reaches
// commands and reports only inside a Grant, after the model has been searched and compared with its module.
package gate

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/phase"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// Request says what to prove of a Go model.
type Request struct {
	allsizes.Request
	Load   tlafiles.Loader
	Proofs []allsizes.Declaration // at least one
	Bug    string
	// Repair allows a search for other lemmas if the proof of a copy fails. Repairs has those that such a search has
	// found before.
	Repair  bool
	Repairs []allsizes.Repair
	Cleared []catalog.Constants // from the search.Result of a check that the caller has made
	// OfEarlierRelease is that of tie.Proof.
	OfEarlierRelease bool
}

// Grant is the answer of Prove. A nil or zero Grant proves nothing.
type Grant struct {
	solved *allsizes.Summary
	tied   *tie.Result
}

// Solved returns the solver's results, which may be failures. It is nil if the model is refused; Comparison says why.
func (g *Grant) Solved() *allsizes.Summary {
	if g == nil {
		return nil
	}
	return g.solved
}

// Comparison returns what the searches and comparisons found, or nil if none was needed.
func (g *Grant) Comparison() *tie.Result {
	if g == nil {
		return nil
	}
	return g.tied
}

// SpecificationOnly reports whether the solver's proofs say nothing of the Go model, because the two cannot be
// compared. Whoever presents them must say so in the headline.
func (g *Grant) SpecificationOnly() bool {
	return g.Solved() != nil && g.tied != nil && g.tied.Uncompared
}

// Findings returns the sentences about the Go model that must follow the solver's theorems. There are none without a
// theorem, or for a built-in model.
func (g *Grant) Findings() []string {
	if len(g.Solved().Proves()) == 0 {
		return nil
	}
	return g.tied.Findings()
}

// Prove runs the proofs of a Go model. It is the only way to such a proof. With an error, nothing is proved, and the
// grant is nil unless the error is the solver's.
func Prove(ctx context.Context, e *catalog.Entry, req Request) (*Grant, error) {
	switch {
	case builtin.Unedited(e):
		return req.solveBuiltIn(ctx, e)
	case variant.Of(e) != nil:
		return req.proveCopy(ctx, e)
	}
	return req.proveOwn(ctx, e)
}

// Lemmas runs only the solver, for the skeleton of a written proof. That names the lemmas and actions of the modules,
// and a report checks what it cites. The results say nothing of the Go model.
func Lemmas(ctx context.Context, e *catalog.Entry, req Request) ([]*allsizes.Result, error) {
	g, err := req.solve(ctx, e, nil)
	if err != nil {
		return nil, err
	}
	return g.solved.Proofs, nil
}

// proveCopy compares first, since that tells which of the proofs are about the edit.
func (req Request) proveCopy(ctx context.Context, e *catalog.Entry) (*Grant, error) {
	proofs, err := req.withRepairs()
	if err != nil {
		return nil, err
	}
	announceComparison(ctx)
	tied, err := tie.Copy(ctx, req.Load, e, proofs, req.Cleared)
	if err != nil {
		return nil, err
	}
	if tied.Proofs == nil {
		return &Grant{tied: tied}, nil
	}
	req.Proofs = tied.Proofs
	if req.mayRepair() {
		solved, err := req.solveRepairing(ctx, e)
		return &Grant{solved, tied}, err
	}
	return req.solve(ctx, e, tied)
}

// proveOwn asks the solver first, since its results tell at which sizes the model must hold.
func (req Request) proveOwn(ctx context.Context, e *catalog.Entry) (*Grant, error) {
	g, err := req.solve(ctx, e, nil)
	if err != nil {
		return g, err
	}
	var proved []tie.Proof
	for _, r := range g.solved.Proofs {
		if r.Verdict == allsizes.Proved {
			declared := req.Proofs[slices.Index(allsizes.Modules(req.Proofs), r.Module)]
			proved = append(proved, tie.Proof{Declared: declared, Result: r, OfEarlierRelease: req.OfEarlierRelease})
		}
	}
	if proved == nil {
		return g, nil
	}
	announceComparison(ctx)
	if g.tied = tie.Own(ctx, req.Load, proved, req.Bug); g.tied.Proofs == nil {
		g.solved = nil
	}
	return g, nil
}

func (req Request) solve(ctx context.Context, e *catalog.Entry, tied *tie.Result) (*Grant, error) {
	solved, err := allsizes.Model(ctx, req.Load, e.Name, req.Proofs, req.Bug, req.Request)
	return &Grant{solved, tied}, err
}

func announceComparison(ctx context.Context) {
	phase.Report(ctx, phase.Progress{Label: "comparing", Detail: "the Go model and its TLA+ module"})
}
