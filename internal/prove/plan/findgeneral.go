package plan

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// The limits of the attempts to make lemmas general.
const (
	secondSearchTime = time.Minute
	solverTime       = time.Minute
	queryTime        = 3 * time.Second
)

// findInModule searches for lemmas. If they are known to fail at a larger size, it searches again with more candidates.
func (s *lemmaSearch) findInModule(ctx context.Context, opts infer.Options) (*infer.Result, error) {
	if s.ThisSize {
		return infer.Find(ctx, s.problem.Problem, opts)
	}
	s.problem.Grow()
	first, err := infer.Find(ctx, s.problem.Problem, opts)
	if err != nil || first.Outcome != infer.Found || !first.FailsWhenLarger() {
		return first, err
	}
	richer := s.problem.Richer()
	if richer == nil {
		return first, nil
	}
	richer.Grow()
	ctx, cancel := context.WithTimeout(ctx, secondSearchTime)
	defer cancel()
	second, err := infer.Find(ctx, richer.Problem, opts)
	if err != nil || second.Outcome != infer.Found || second.FailsWhenLarger() {
		return first, nil
	}
	s.problem = richer
	return second, nil
}

// generalise tests the lemmas of a module at other sizes. If they pass, it asks a solver whether they are inductive for
// all sizes. A failure changes no verdict.
func (s *lemmaSearch) generalise(ctx context.Context, r *found.Report, result *infer.Result) {
	if s.Module == nil || s.ThisSize || len(r.Lemmas) == 0 && r.Outcome != infer.Found {
		return
	}
	req := allsizes.Request{StopAtFailure: true, Timeout: queryTime, Added: &allsizes.Added{}}
	for _, l := range r.Lemmas {
		req.Added.Names, req.Added.Formulas = append(req.Added.Names, l.Name), append(req.Added.Formulas, l.TLA)
	}
	failures := s.problem.Test(req.Added.Formulas)
	r.Limit(failures, func(property string) string { return s.command(s.Constants, property) })
	if r.Outcome != infer.Found || result.FailsWhenLarger() || failures != nil {
		return
	}
	s.begin("proving the lemmas for all sizes")
	ctx, cancel := context.WithTimeout(ctx, solverTime)
	defer cancel()
	proof, err := allsizes.Module(ctx, s.Entry, req)
	if errors.Is(err, allsizes.ErrNoSolver) {
		return
	}
	r.AllSizes = &found.AllSizes{Reason: allsizes.WhyNot(ctx, proof, err)}
	if r.AllSizes.Reason != "" {
		return
	}
	r.AllSizes.Range = proof.Range() + proof.Caveat()
	r.AllSizes.Assumptions = strings.Join(proof.Assumptions, " ")
	r.Verdict, r.Reason = found.Proved, "" // the proof covers this size, which may have been only sampled
}
