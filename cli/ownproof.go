package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/report"
	"github.com/mcheck/mcheck/internal/show/display"
)

// This file lets the commands use the lemmas that a user has written in TLA+, beside a Go model.

// unprovedError says why the lemmas of a proof's module cannot begin a written proof.
type unprovedError struct{ why string }

func (e *unprovedError) Error() string { return "the lemmas in TLA+ are not proved: " + e.why }

// solvedLemmas returns the solver's proofs of an own model's modules, and the constants of --init. There are
// none if the skeleton is to have the model's lemmas in Go.
func (p *proving) solvedLemmas(ctx context.Context) ([]*allsizes.Result, catalog.Constants, error) {
	if allsizes.Own(p.entry) == nil || p.app.loadTLA == nil {
		return nil, catalog.Constants{}, nil
	}
	model, err := p.size.build(ctx, &display.Saved{})
	if err != nil {
		return nil, model.Constants, err
	}
	live := newProgress(p.app.err, p.quiet.value)
	live.update(work{label: "proving", detail: "the lemmas in TLA+"})
	req := allsizes.Request{StopAtFailure: true, Cache: allsizes.AllowedCache(ctx), Workers: p.workers.value}
	proofs, err := gate.Lemmas(live.ofPhases(ctx), p.entry, gate.Request{
		Request: req, Load: p.app.loadTLA, Proofs: allsizes.Own(p.entry),
	})
	live.clear()
	why := whyUnproved(ctx, proofs, err)
	switch {
	case why == "":
		return proofs, model.Constants, nil
	case ctx.Err() != nil:
		return nil, model.Constants, fmt.Errorf("%w: %s", proof.ErrUndecided, why)
	case model.Checkable.Untyped().Induction != nil || errors.Is(err, allsizes.ErrNoSolver):
		p.app.warn("the skeleton has only the lemmas in Go: " + why)
		return nil, model.Constants, nil
	case tlafiles.Located(err) != nil:
		return nil, model.Constants, loadError(err)
	}
	return nil, model.Constants, &unprovedError{why}
}

// whyUnproved returns the reason why not all proofs of a Go model have succeeded, or "".
func whyUnproved(ctx context.Context, proofs []*allsizes.Result, err error) string {
	if err != nil {
		return allsizes.WhyNot(ctx, nil, err)
	}
	for _, each := range proofs {
		if why := allsizes.WhyNot(ctx, each, nil); why != "" {
			return "in module " + each.Module + ", " + why
		}
	}
	return ""
}

// solveAlone runs the proofs for all sizes of an own model that holds and has no written proof. The result has no
// Result. It is nil if the report is not to have such proofs.
func (b *bundle) solveAlone(ctx context.Context, found *searched) *report.Proved {
	e := b.check.entry
	unwanted := b.proof.value == proofNone || b.check.blind.value || b.check.show.given || !b.check.asked().Empty()
	holds := found.result.Verdict == explorer.Holds && found.constants.Bug == ""
	if unwanted || !holds || e.Proof != nil || allsizes.Own(e) == nil || b.check.app.loadTLA == nil {
		return nil
	}
	proved := new(report.Proved)
	ctx, live := b.check.app.showPhases(ctx, b.check.quiet.value, "proving")
	err := proved.ProveVariant(ctx, e, found.constants, b.check.app.loadTLA)
	live.clear()
	if err != nil && ctx.Err() == nil {
		b.check.app.warn("nothing is proved for all sizes: " + safe.Line(err.Error()))
	}
	return proved
}
