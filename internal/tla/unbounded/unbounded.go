// Package unbounded derives a proof for all sizes from a module and its configuration. The configuration names the
// behaviours and the invariants. Its sizes, overrides and constraints are never hypotheses, but a proof counts only
// if it covers the configured instance.
package unbounded

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/smt"
)

// Prove asks a solver for each obligation of the proof.
func Prove(ctx context.Context, m *tla.Module, req allsizes.Request) (*allsizes.Result, error) {
	if req.Added != nil {
		extended, names, err := m.WithLemmas(req.Added.Names, req.Added.Formulas)
		if err != nil {
			return nil, err
		}
		if req.Lemmas == nil {
			for _, name := range m.Config.Invariants {
				names = append(names, name.Text)
			}
		}
		m, req.Lemmas = extended, slices.Concat(req.Lemmas, names)
	}
	req.Type = typeOf(m, req)
	problem, r, err := derive(m, req)
	if err != nil {
		return nil, err
	}
	n, err := readNotes(m)
	if err != nil {
		return nil, err
	}
	n.apply(&problem)
	r.ActionProperties = n.actions
	for _, name := range req.Required {
		if !slices.Contains(r.Stated(), name) {
			return nil, &allsizes.RequestError{Message: "module " + r.Module + " does not prove " + name}
		}
	}
	opts := options(req)
	found, err := smt.Prove(ctx, problem, first(ctx, newSearcher(m, problem, n, req), opts, r))
	if wrong, ok := errors.AsType[*smt.SelectorError](err); ok {
		return nil, &allsizes.RequestError{
			Message: "--obligation: " + err.Error(), Name: wrong.Name, Known: wrong.Known, Unselected: true,
		}
	}
	if err != nil {
		return nil, solverError(err, req)
	}
	r.Actions, r.Solvers, r.Consistent = found.Actions, found.Solvers, allsizes.Status(found.Consistent)
	r.Assumptions, r.Inferred = append(r.Assumptions, found.Assumptions...), found.Inferred
	for _, o := range found.Obligations {
		r.Obligations = append(r.Obligations, obligation(o))
	}
	for _, o := range found.Evaluations {
		r.Evaluations = append(r.Evaluations, obligation(o))
	}
	r.Free, r.Given = append([]string{}, found.Sizes.Free...), append([]string{}, found.Sizes.Given...)
	switch {
	case len(r.Free) == 0:
		r.Sizes = allsizes.OneSize
	case found.Sizes.Limited:
		r.Sizes = allsizes.AssumedSizes
	case found.Sizes.Growing == nil:
		r.Sizes = allsizes.AllValues
	default:
		r.Sizes, r.Growing = allsizes.AllSizes, found.Sizes.Growing
	}
	r.Queries, r.Reused = found.Queries, found.Reused
	if found.Stopped {
		r.Stopped = context.Cause(ctx).Error()
	}
	n.checkHistory(problem, r)
	undecided := r.Has(allsizes.OutOfTime) || r.Has(allsizes.GaveUp)
	if req.Search && undecided && r.Violation == nil && r.Count(allsizes.Refuted) == 0 {
		predicates := slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.Properties, r.Lemmas))))
		r.Violation = newSearcher(m, problem, n, req).beyond(ctx, predicates)
	}
	switch {
	case found.Proved() && (r.History == nil || r.History.Fault == ""):
		r.Verdict = allsizes.Proved
	case r.Count(allsizes.Refuted) > 0 || r.Violation != nil:
		r.Verdict = allsizes.Refuted
	default:
		r.Verdict = allsizes.Unknown
	}
	if r.Verdict != allsizes.Proved {
		return r, nil
	}
	if err := cover(ctx, m, req, opts, problem.Spec, found, r); err != nil {
		return nil, err
	}
	if r.Uncovered == nil {
		if err := examine(ctx, m, problem, opts, r); err != nil {
			return nil, err
		}
	}
	if r.Uncovered != nil || r.Undefined() != nil {
		r.Verdict = allsizes.Unknown
	}
	return r, nil
}

// options returns the options of all parts of a proof.
// solverError returns the error of package allsizes for a missing or broken solver, unless the request names that
// solver. It returns any other error as it is.
func solverError(err error, req allsizes.Request) error {
	_, broken := errors.AsType[*smt.StartError](err)
	switch {
	case req.Solver != "":
	case broken:
		return &allsizes.BrokenSolverError{Message: err.Error()}
	case errors.Is(err, smt.ErrNoSolver):
		return allsizes.ErrNoSolver
	}
	return err
}

func options(req allsizes.Request) smt.Options {
	opts := smt.Options{
		Solver: req.Solver, Timeout: req.Timeout, StopAtFailure: req.StopAtFailure, Dir: req.Dir, Workers: req.Workers,
		Cache: req.Cache, Small: req.Added != nil, Starting: req.Starting,
	}
	if req.Progress != nil {
		opts.Progress = func(o smt.Obligation) { req.Progress(obligation(o)) }
	}
	return opts
}

// first adds the options that concern only the proof of the module as it is written. A violation is recorded in r.
func first(ctx context.Context, s searcher, opts smt.Options, r *allsizes.Result) smt.Options {
	opts.Partial, opts.HasStart = s.req.Partial, func() bool { return hasStart(s.module, r) }
	for _, each := range s.req.Select {
		opts.Select = append(opts.Select, smt.Selector(each))
	}
	if s.req.Search {
		opts.Search = func(predicates []string, long bool) string {
			if r.Violation = s.violation(ctx, predicates, long); r.Violation == nil {
				return ""
			}
			return r.Violation.Lemma
		}
	}
	return opts
}

func obligation(o smt.Obligation) allsizes.Obligation {
	return allsizes.Obligation{
		Kind: allsizes.Kind(o.Kind), Lemma: o.Lemma, Action: o.Action, Status: allsizes.Status(o.Status),
		Reason: o.Reason, Model: o.Model, Solver: o.Solver, Operation: o.Operation, Slow: o.Slow,
		Cause: allsizes.Cause(o.Cause), Uses: o.Uses, Seconds: o.CPU.Round(time.Millisecond).Seconds(),
	}
}

// unbound reads a module again, without its configuration.
func unbound(m *tla.Module) (*ir.Spec, error) {
	if config.Definitions(m.Config.File.Text) != "" {
		return nil, errors.New("a flag gives a formula or an expression; define it in the module, and give its name")
	}
	return smt.Resolve(m.Files[0], among(m.Files))
}

// among finds modules among files that have been read.
func among(files []*source.File) func(module string) (*source.File, error) {
	return func(module string) (*source.File, error) {
		k := slices.IndexFunc(files, func(f *source.File) bool { return filepath.Base(f.Name) == module+".tla" })
		if k < 0 {
			return nil, nil
		}
		return files[k], nil
	}
}

// derive returns the problem for the solver, and the part of the result that describes it.
func derive(m *tla.Module, req allsizes.Request) (smt.Problem, *allsizes.Result, error) {
	spec, err := unbound(m)
	if err != nil {
		return smt.Problem{}, nil, err
	}
	req.Type = typeOf(m, req)
	return deriveFrom(spec, m.Config, req)
}

// typeOf returns the name of the type invariant.
func typeOf(m *tla.Module, req allsizes.Request) string {
	if req.Type != "" {
		return req.Type
	}
	return cmp.Or(m.TypeInvariant(), smt.InferredTypes)
}

func deriveFrom(spec *ir.Spec, c *config.Config, req allsizes.Request) (smt.Problem, *allsizes.Result, error) {
	d := &derivation{config: c, problem: smt.Problem{Spec: spec}, result: &allsizes.Result{
		Module: spec.Name, Properties: []string{}, Steps: []string{}, Conjunctions: []string{},
		Assumptions: []string{}, Fixed: []string{}, Ignored: []string{}, NotCovered: []string{},
	}}
	d.constants()
	if err := d.behaviours(); err != nil {
		return smt.Problem{}, nil, err
	}
	if err := d.invariants(req); err != nil {
		return smt.Problem{}, nil, err
	}
	return d.problem, d.result, nil
}
