package inherit

// This file chooses the size at which the lemmas of an inherited proof are searched, besides the proof's own instances.

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// quickStates limits each search of a quick check. An edit can make any instance far larger than the original's.
const quickStates = 5_000_000

type recordedKey struct{}

// Repeating returns a context in which [Check] prefers the instances of a report's rows.
func Repeating(ctx context.Context, recorded []proof.Row) context.Context {
	return context.WithValue(ctx, recordedKey{}, recorded)
}

// choosePlan prefers the default size to a larger one, unless a report has the larger one, as those of releases up to
// b825f81d do. A report only selects one of the two, so it cannot name an instance in which the edit has no effect.
func choosePlan(ctx context.Context, e *catalog.Entry, opts proof.Options) (*plan, error) {
	recorded, _ := ctx.Value(recordedKey{}).([]proof.Row)
	unfinished := func(row proof.Row) bool { return row.Verdict == proof.Incomplete }
	knownToEnd := recorded != nil && !slices.ContainsFunc(recorded, unfinished)
	if opts.Quick && !knownToEnd {
		opts.MaxStates = cmp.Or(opts.MaxStates, quickStates)
	}
	f := surveyed(ctx, e)
	if usual := atDefaults(ctx, e, f); usual != nil {
		p, err := newPlan(ctx, e, opts, ownSize(ctx, e, usual))
		if err != nil || !slices.ContainsFunc(recorded, p.lacks) {
			return p, err
		}
	}
	return newPlan(ctx, e, opts, ownSize(ctx, e, f))
}

// surveyed returns an effect of the edit, if possible one that adds steps, or nil if none is known.
func surveyed(ctx context.Context, e *catalog.Entry) *variant.Effect {
	seen := variant.Survey(ctx, e)
	if seen == nil {
		return nil
	}
	return seen[max(0, slices.IndexFunc(seen, func(f *variant.Effect) bool { return f.Kind == variant.Adds }))]
}

// atDefaults returns the effect at the default size, if it has all kinds of changed steps of one at a larger size.
// The survey samples the defaults more briefly than a check does, so it can miss a rare step there.
func atDefaults(ctx context.Context, e *catalog.Entry, larger *variant.Effect) *variant.Effect {
	usual := variant.Defaults(e)
	if larger == nil || len(variant.Given(e, larger.Constants)) == 0 || !adequacy.Within(e, usual, larger.Constants) {
		return nil
	}
	if f := effectAt(ctx, e, usual); f.Includes(larger) {
		return f
	}
	return nil
}

// effectAt returns what the edit does in an instance.
func effectAt(ctx context.Context, e *catalog.Entry, at catalog.Constants) *variant.Effect {
	f := variant.Look(ctx, e, at)
	if !f.Seen() && len(variant.Given(e, at)) == 0 {
		return variant.LookLong(ctx, e, at)
	}
	return f
}

// lacks reports whether the plan does not check a row's obligation in its instance.
func (p *plan) lacks(row proof.Row) bool {
	isInstance := func(s catalog.Scope) bool { return scopeName(p.entry, s) == row.Scope }
	checks := func(o catalog.Obligation) bool {
		return o.Name() == row.Obligation && slices.ContainsFunc(o.Scopes, isInstance)
	}
	return !slices.Contains(p.opts.Obligations, row.Obligation) || !slices.ContainsFunc(p.entry.Proof.Obligations, checks)
}

func scopeName(e *catalog.Entry, s catalog.Scope) string {
	return strings.TrimSpace(e.Name + " " + search.Flags(e, s.Values))
}
