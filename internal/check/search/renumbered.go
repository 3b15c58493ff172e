package search

// A form for progress renumbers terms or ballots, so that its search ends. That is sound for the original rules, which
// only compare and increment them. This file tests it for an edit, which may single out a term, as in term%3.

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/audit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// withdrawRenumbered makes a result on the progress of an edit incomplete if the edit depends on the real numbers. A
// loop is then as doubtful as its absence. The result may be nil.
func (r *Result) withdrawRenumbered(ctx context.Context, e *catalog.Entry) {
	if AsksProgress(e) { // the test needs no partition, and its shortcuts would differ with real numbers
		e = catalog.AskedOf(e).Base
	}
	if r == nil || !isEdit(e, r.Constants) || e.Liveness == nil || e.Liveness.Unranked == nil {
		return
	}
	loops := r.Violation() != nil && !slices.ContainsFunc(r.Violations, func(v *explorer.Behaviour) bool {
		return v.Kind != explorer.Liveness
	})
	if holds := r.Verdict == explorer.Holds && r.heldTemporal(); !holds && !loops {
		return
	}
	reason := variant.Remember(ctx, e, r.Constants, "real numbers", func() (string, bool) {
		reason := dependenceOnNumbers(ctx, e, r.Constants, audit.Renumbered)
		if at, ok := endlessRounds(e, addedNumber); ok && reason == "" {
			reason = dependenceOnNumbers(ctx, e, at, audit.Renumbered)
		}
		if at, ok := endlessRounds(e, addedLargeNumber); ok && reason == "" {
			reason = dependenceOnNumbers(ctx, e, at, audit.Climbing)
		}
		return reason, ctx.Err() == nil
	})
	if reason != "" {
		r.dependsOnNumbers = true
		r.leaveOpen(reason, "the edit depends on numbers that the search renames")
	}
}

// addedNumber matches an added line that could single out a term: it has a number above 1, or takes a remainder.
var addedNumber = regexp.MustCompile(`^\+.*(\b([2-9]|\d\d+)\b|%[^a-z])`)

// addedLargeNumber matches an added line that could single out a term which short runs do not reach.
var addedLargeNumber = regexp.MustCompile(`^\+.*(\b\d\w+\b|<<|Max(Int|Uint)8)`)

// endlessRounds returns the size of the original's classic livelock, whose runs reach far higher terms than others. It
// reports false if there is none, or if no line of the edit matches number.
func endlessRounds(e *catalog.Entry, number *regexp.Regexp) (_ catalog.Constants, ok bool) {
	namesNumber := func(c variant.Change) bool { return slices.ContainsFunc(c.Lines, number.MatchString) }
	live, files := e.Original.Liveness, variant.Of(e)
	if live == nil || live.Livelock == nil || files == nil || !slices.ContainsFunc(files.In(variant.Rules), namesNumber) {
		return catalog.Constants{}, false
	}
	at, err := e.Constants(live.Livelock.Values, "")
	return at, err == nil
}

// dependenceOnNumbers says how the model behaves differently with real numbers in place of its ranks, or returns "".
func dependenceOnNumbers(
	ctx context.Context, e *catalog.Entry, at catalog.Constants,
	compare func(ctx context.Context, ranked, plain *machine.Machine) string,
) string {
	model := variant.Build(e, at)
	if model == nil || model.Ranks == nil {
		return ""
	}
	twin, err := e.Liveness.Unranked(at)
	if err != nil {
		return ""
	}
	onlySteps := machine.CompileOptions{Properties: []string{}}
	ranked, errRanked := model.Compile(onlySteps)
	plain, errPlain := twin.Untyped().Compile(onlySteps)
	if errRanked != nil || errPlain != nil {
		return ""
	}
	action := compare(ctx, ranked, plain)
	if action == "" {
		return ""
	}
	return fmt.Sprintf("after the edit, %s depends on the values of the %s, and the search for progress keeps only "+
		"their order; check safety alone with --liveness=false, and argue for progress in writing", action, ranked.Ranks)
}
