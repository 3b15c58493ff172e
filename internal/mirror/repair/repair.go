// Package repair looks for another inductive invariant when that of the original fails in an edited copy. It drops the
// lemmas that are false, and searches for new ones as induct --find does. Nothing that it finds is trusted: only the
// solver's proof of the whole invariant counts.
package repair

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/spec"
)

// The limits of one repair: the states of a search for a false lemma, and the attempts at new ones. They count work,
// not time, so that a busy machine gives the same verdict.
const (
	maxStates   = 20_000
	maxAttempts = 60
)

type progressKey struct{}

// WithProgress returns a context in which a repair reports each of its phases. The function travels in the context,
// because the calls pass through exported functions of report, whose signatures are fixed.
func WithProgress(ctx context.Context, phase func(string)) context.Context {
	return context.WithValue(ctx, progressKey{}, phase)
}

// Proof is a proof that has failed.
type Proof struct {
	allsizes.Declaration
	Loader tlafiles.Loader
	Failed *allsizes.Result
	// Solve asks the solver.
	Solve func(allsizes.Declaration) (*allsizes.Result, error)
}

// Run returns the result of the repaired proof. If there is none, it returns Failed, which then says what was tried.
func (p Proof) Run(ctx context.Context) *allsizes.Result {
	bounds, allowed := p.Repairable()
	if !allowed || !blamesLemmas(p.Failed) {
		return p.Failed
	}
	a := attempt{Proof: p, bounds: bounds, repair: allsizes.Repair{Module: p.Module}}
	r, err := a.run(ctx)
	if err == nil {
		return r
	}
	if ctx.Err() == nil {
		p.Failed.Unrepaired, _, _ = strings.Cut(err.Error(), "\n")
	}
	return p.Failed
}

// blamesLemmas reports whether a proof has failed in a way that other lemmas may mend.
func blamesLemmas(r *allsizes.Result) bool {
	if r.Violation != nil {
		return !slices.Contains(r.Properties, r.Violation.Lemma)
	}
	open := r.Count(allsizes.Proved) < len(r.Obligations)
	return open && r.Stopped == "" && r.Consistent != allsizes.Refuted
}

// attempt is one run of a repair.
type attempt struct {
	Proof
	bounds string
	repair allsizes.Repair
}

func (a *attempt) run(ctx context.Context) (*allsizes.Result, error) {
	a.begin(ctx, "searching for false lemmas")
	if err := a.dropFalse(ctx); err != nil {
		return nil, err
	}
	without := ""
	if a.repair.Dropped != nil {
		if r, err := a.solve(ctx); err != nil || r.Verdict == allsizes.Proved {
			return r, err
		}
		without = "without " + strings.Join(a.repair.Dropped, ", ") + ", which a run falsifies, "
	}
	if err := a.find(ctx); err != nil {
		return nil, err
	}
	if a.repair.Found != nil {
		if r, err := a.solve(ctx); err != nil || r.Verdict == allsizes.Proved {
			return r, err
		}
	}
	return nil, fmt.Errorf("%sa limited search found no lemmas that complete the proof", without)
}

func (a *attempt) begin(ctx context.Context, phase string) {
	if report, ok := ctx.Value(progressKey{}).(func(string)); ok {
		report("repairing " + a.Module + ": " + phase)
	}
}

func (a *attempt) solve(ctx context.Context) (*allsizes.Result, error) {
	a.begin(ctx, "asking the solver")
	return a.Solve(a.Repaired(a.repair))
}

// instance loads the small instance of the module, with further invariants.
func (a *attempt) instance(invariants []string) (*catalog.Entry, spec.Checkable, error) {
	statements := a.bounds
	for _, name := range invariants {
		if !slices.Contains(a.Failed.Properties, name) {
			statements += "\nINVARIANT " + name
		}
	}
	loaded, _, err := a.Configured(statements).Load(a.Loader, "")
	if err != nil {
		return nil, nil, err
	}
	model, err := loaded.New(catalog.Constants{})
	return loaded, model, err
}

// dropFalse keeps the lemmas and steps that no search of the small instance falsifies. It never drops a property, nor
// the type invariant, on which the translation for the solver rests.
func (a *attempt) dropFalse(ctx context.Context) error {
	failed := a.Failed
	_, model, err := a.instance(slices.Concat(failed.Lemmas, failed.Steps))
	if err != nil {
		return err
	}
	required := append([]string{failed.Lemmas[0]}, failed.Properties...)
	a.repair.Lemmas = slices.DeleteFunc(slices.Clone(failed.Lemmas), func(name string) bool {
		return slices.Contains(required, name)
	})
	a.repair.Steps = slices.Clone(failed.Steps)
	for {
		r, err := explorer.Check(ctx, model, explorer.CheckOptions{
			Options:    explorer.Options{MaxStates: maxStates},
			Properties: slices.Concat(required, a.repair.Lemmas, a.repair.Steps), NoReduction: true,
		})
		if err != nil {
			return err
		}
		if r.Violation() == nil {
			break
		}
		name := r.Violation().Property
		if !slices.Contains(a.repair.Lemmas, name) && !slices.Contains(a.repair.Steps, name) {
			return errors.New("a run of the module violates " + name + ", which no other lemma can replace")
		}
		isFalse := func(other string) bool { return other == name }
		a.repair.Dropped = append(a.repair.Dropped, name)
		a.repair.Lemmas = slices.DeleteFunc(a.repair.Lemmas, isFalse)
		a.repair.Steps = slices.DeleteFunc(a.repair.Steps, isFalse)
	}
	// The search for lemmas takes the properties to be part of the invariant. Where intermediate steps lead to them, the
	// solver needs those.
	if len(failed.Steps) == 0 {
		a.repair.Lemmas = append(a.repair.Lemmas, failed.Properties...)
	}
	return nil
}

// find adds the lemmas that the search has when it ends, confirmed or not: the solver decides faster than it does.
func (a *attempt) find(ctx context.Context) error {
	loaded, model, err := a.instance(a.repair.Lemmas)
	if err != nil {
		return err
	}
	var module plan.Module
	if interpreted, ok := model.(interface{ Module() any }); ok {
		module, _ = interpreted.Module().(plan.Module)
	}
	subject := plan.Subject{Entry: loaded, Model: model.Untyped(), Phase: func(phase string) { a.begin(ctx, phase) }}
	r, err := plan.Find(ctx, subject, plan.FindRequest{Module: module, ThisSize: true, Effort: maxAttempts})
	if err != nil {
		return err
	}
	for _, l := range r.Lemmas {
		a.repair.Found = append(a.repair.Found, allsizes.NewLemma{Name: l.Name, Formula: l.TLA, Sentence: l.Sentence})
	}
	return nil
}
