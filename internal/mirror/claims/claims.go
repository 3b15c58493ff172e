// Package claims makes sure that a module's invariants claim as much as those of the Go model. A user's tests compile
// it, so it must not import the packages of written proofs, which need further modules.
package claims

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/unnamed"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// typeSamples is the number of states of a module's types in which an invariant must be true to count as empty.
const typeSamples = 3_000

// bugStates limits the search for the counterexample of a bug.
const bugStates = 100_000

// Title names a model with the flags that select some constants.
func Title(e *catalog.Entry, at catalog.Constants) string {
	return strings.TrimSpace(e.Name + " " + search.Flags(e, variant.Given(e, at)))
}

// ModuleAt loads the module at some constants. It fails for those that the module does not cover.
type ModuleAt func(catalog.Constants) (*lockstep.Module, error)

// Compare completes a comparison in which both sides have agreed in all reachable states.
func Compare(ctx context.Context, p mirror.Pair, r *mirror.Result) error {
	if r.Verdict != mirror.Agree || p.Load != nil && builtin.Unedited(p.Entry) {
		return nil
	}
	sizes := []catalog.Constants{p.At}
	if len(variant.Given(p.Entry, p.At)) > 0 { // the given size may be too small for any violation
		sizes = append(sizes, variant.Defaults(p.Entry))
	}
	v := WhereFalse(ctx, p.Entry, r.Properties, nil, sizes, func(at catalog.Constants) (*lockstep.Module, error) {
		switch {
		case p.Load != nil:
			return lockstep.Load(p.Load, variant.Specified(p.Entry, at), at)
		case at.Bug == p.At.Bug && maps.Equal(at.Values, p.At.Values):
			return lockstep.Of(p.Module, p.Actions)
		}
		return nil, errors.New("the configuration fixes the constants")
	})
	// Some invariants of the built-in models are stated otherwise than in their modules, so only a bug may count.
	if builtin.OrCopy(p.Entry) && (v.Weaker == nil || v.Weaker.Bug == "") {
		v = new(mirror.Invariants)
	}
	if r.AddInvariants(v); ctx.Err() != nil {
		return limit.Cause(ctx)
	}
	return nil
}

// WhereFalse compares the named invariants where those of the Go model are false. It does so at the given
// sizes, and at those that expose the model's bugs. Names of other kinds of properties are ignored.
//
// If the model has an invariant that is not named, each of the module's theorems that Go lacks may stand for it. These
// cannot be compared, but they must be able to fail.
func WhereFalse(
	ctx context.Context, e *catalog.Entry, names, theorems []string, sizes []catalog.Constants, load ModuleAt,
) *mirror.Invariants {
	var claims []*lockstep.Claim
	var mayBeRenamed bool
	renamed := slices.Clone(theorems)
	first := cmp.Or(variant.Build(e, sizes[0]), new(machine.Model))
	for _, p := range first.Properties {
		switch {
		case p == nil || p.Kind != machine.KindInvariant || p.Initial:
		case slices.Contains(names, p.Name):
			claims = append(claims, &lockstep.Claim{Name: p.Name})
			renamed = slices.DeleteFunc(renamed, func(name string) bool { return name == p.Name })
		default:
			mayBeRenamed = true
		}
	}
	for k := 0; mayBeRenamed && k < len(renamed); k++ {
		claims = append(claims, &lockstep.Claim{Name: renamed[k]})
	}
	r := new(mirror.Invariants)
	if claims == nil {
		return r
	}
	unnamed.Learn(first, e.Sources, unnamed.DirectoryOf(e.New))
	var modules []*lockstep.Module
	for k, at := range withExposing(e, sizes) {
		model := variant.Build(e, at)
		module, err := load(at)
		if model == nil || err != nil {
			continue
		}
		modules = append(modules, module)
		types := module.TypeInvariant() // Go's types need not be the same, and they imply themselves
		claims = slices.DeleteFunc(claims, func(c *lockstep.Claim) bool { return c.Name == types })
		lockstep.Falsify(ctx, model, module, claims, violations(ctx, e, at, k == 0))
		for _, c := range claims {
			if w := c.Weaker; w != nil && w.ClearerThan(r.Weaker) {
				r.Weaker, w.Size = w, Title(e, at)
			}
		}
	}
	for _, c := range claims {
		canFail := func(m *lockstep.Module) bool { return m.FailsIfGrown(c.Name) || !alwaysTrue(ctx, m.Model, c.Name) }
		switch {
		case c.BothFalse > 0:
		case modules == nil || slices.ContainsFunc(modules, canFail):
			r.Untested = append(r.Untested, c.Name)
		default:
			r.Empty = append(r.Empty, c.Name)
		}
	}
	return r
}

// exposing returns the constants at which a bug is found, but without that bug.
func exposing(e *catalog.Entry, bug catalog.Bug) catalog.Constants {
	at, _ := e.Constants(nil, bug.Name) // a program validates its bugs at startup
	return at.WithBug("")
}

func withExposing(e *catalog.Entry, sizes []catalog.Constants) []catalog.Constants {
	sizes = slices.Clone(sizes)
	for _, bug := range e.Bugs {
		if at := exposing(e, bug); !slices.ContainsFunc(sizes, variant.SameAs(at)) {
			sizes = append(sizes, at)
		}
	}
	return sizes
}

// violations searches the bugs that a size is declared to expose, or all bugs.
func violations(ctx context.Context, e *catalog.Entry, at catalog.Constants, all bool) (found []lockstep.Violation) {
	correct := variant.Build(e, at)
	for _, bug := range e.Bugs {
		broken := variant.Build(e, at.WithBug(bug.Name))
		if broken == nil || broken.State != correct.State || !all && !maps.Equal(exposing(e, bug).Values, at.Values) {
			continue
		}
		_ = limit.Call(func() { // the bug's own check reports a failure
			opts := explorer.CheckOptions{Options: explorer.Options{MaxStates: bugStates}}
			opts.Properties = variant.Safety(broken)
			r, err := explorer.Check(ctx, broken, opts)
			compiled, _ := broken.Compile(machine.CompileOptions{Properties: opts.Properties})
			if err == nil && r.Violation() != nil {
				trace := r.Violation().Trace
				last := compiled.Decode([]byte(trace[len(trace)-1].Encoded))
				found = append(found, lockstep.Violation{Bug: bug.Name, State: last})
			}
		})
	}
	return found
}

// alwaysTrue reports whether a module's invariant is true in a sample of the states of its types. These are the types
// that induct uses. If there is no sample, nothing is held against the invariant.
func alwaysTrue(ctx context.Context, module *machine.Model, invariant string) bool {
	space, lemmas, err := statespace.Of(ctx, module, statespace.Options{Lemmas: []string{invariant}})
	if err != nil {
		return false
	}
	types, err := module.CompileLemmas(space, []*machine.Lemma{{Name: "TRUE"}}, []string{})
	if err != nil {
		return false
	}
	prover, random, holds, fails := types.NewProver(), rand.New(rand.NewPCG(1, 2)), false, false
	violated := func(c machine.LemmaCase) bool { return c.Check(prover.Current()) != nil }
	for n := 0; n < typeSamples && !fails && ctx.Err() == nil; n++ {
		_ = limit.Call(func() { // a state in which the invariant has no value shows nothing
			if statespace.Draw(types, prover, random) {
				fails = slices.ContainsFunc(lemmas, func(l *machine.Lemma) bool { return slices.ContainsFunc(l.Cases, violated) })
				holds = true
			}
		})
	}
	return holds && !fails
}
