package gate

// This file proves a copy with other lemmas than its files have.

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/repair"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// withRepairs returns the proofs with the stored repairs.
func (req Request) withRepairs() ([]allsizes.Declaration, error) {
	proofs := slices.Clone(req.Proofs)
	for _, r := range req.Repairs {
		if err := repair.Validate(r); err != nil {
			return nil, err
		}
		if k := slices.Index(allsizes.Modules(proofs), r.Module); k >= 0 {
			proofs[k] = proofs[k].Repaired(r)
		}
	}
	return proofs, nil
}

// mayRepair reports whether the request is for whole proofs, and leaves the choice of lemmas open.
func (req Request) mayRepair() bool {
	return req.Repair && req.Bug == "" && req.Lemmas == nil && req.Steps == nil && req.Select == nil
}

// solveRepairing runs the proofs of a copy, and tries to repair each one that fails.
func (req Request) solveRepairing(ctx context.Context, e *catalog.Entry) (*allsizes.Summary, error) {
	brief := req
	brief.StopAtFailure, brief.Search, brief.Progress = true, false, nil
	var results []*allsizes.Result
	for _, d := range req.Proofs {
		r, err := req.solveOne(ctx, e, d)
		if err != nil {
			return nil, err
		}
		if r.Verdict != allsizes.Proved {
			solve := func(repaired allsizes.Declaration) (*allsizes.Result, error) { return brief.solveOne(ctx, e, repaired) }
			r = repair.Proof{Declaration: d, Loader: req.Load, Failed: r, Solve: solve}.Run(ctx)
		}
		results = append(results, r)
		if r.Stopped != "" || r.Violation != nil {
			break
		}
	}
	return allsizes.Summarize(e.Name, "", results...), nil
}

func (req Request) solveOne(ctx context.Context, e *catalog.Entry, d allsizes.Declaration) (*allsizes.Result, error) {
	req.Proofs = []allsizes.Declaration{d}
	g, err := req.solve(ctx, e, nil)
	if err != nil {
		return nil, err
	}
	return g.solved.Proofs[0], nil
}
