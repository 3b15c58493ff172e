package search

// This file adds the plain check to the check of an edited copy, so that no size or fault that the user types hides a
// violation which the command without flags finds. It precedes a larger size, and follows a smaller one.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/stretch"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// plainSize returns the default constants as the typed ones change or lower them, and those that limit further sizes.
// It reports false if the part has that size itself, or a smaller cluster.
func (p *Plan) plainSize(x *part, fixed map[string]int) (at catalog.Constants, limits map[string]int, ok bool) {
	e, defaults := p.entry, variant.Defaults(p.entry)
	limits = map[string]int{}
	for _, param := range e.Params {
		v, typed := fixed[param.Name]
		if !typed || selectsForm(e, param) {
			continue
		}
		isMode := param.Switch || param.Choices != nil
		usual := defaults.Int(param.Name)
		if countsNodes(e, param) && v < usual {
			return at, nil, false
		}
		if isMode || v < usual || v == usual && !isSize(e, param) {
			limits[param.Name] = v
		}
	}
	at, err := e.Stable().Current().Constants(limits, "")
	ok = err == nil && !maps.Equal(at.Values, x.at.Values) && variant.Build(e, at) != nil
	return at, limits, ok
}

// isPlain reports whether the part of an edit has the size of the plain check, although the user may have typed sizes.
// Its own further searches then are those of the plain check.
func (p *Plan) isPlain(x *part) bool {
	e := p.entry
	if x.role == roleProgress || x.role == roleFurther || !isEdit(e, p.at) || !p.request.maySplit(e) {
		return false
	}
	at, _, _ := p.plainSize(x, p.request.settings(e))
	return maps.Equal(at.Values, x.at.Values)
}

// checkPlain returns the violation of safety that the plain check of an edit finds, or nil. It returns nil without a
// search if the request is about no safety property of an edit, or if [Plan.plainSize] reports false.
func (p *Plan) checkPlain(ctx context.Context, x *part, typed map[string]int) *Result {
	e := p.entry
	if !isEdit(e, p.at) || !p.request.maySplit(e) {
		return nil
	}
	at, limits, ok := p.plainSize(x, typed)
	if !ok {
		return nil
	}
	// Some harmless edits have too many states at the default size, which the user has not asked for.
	req := p.requestFor(x).forSafety().within(likeliestStates)
	if req.Options.Properties != nil {
		ofSafety := func(q *machine.Property) bool { return p.request.selects(q) && !q.Kind.Temporal() }
		if req.Options.Properties = namesAt(e, at, ofSafety); req.Options.Properties == nil {
			return nil
		}
	}
	req.Fixed, req.Pinned, req.Thorough, req.HandedIn = limits, false, nil, false
	o := &req.Options
	o.Continue, o.NoReduction, o.Certify, o.EarlyLiveness = false, false, false, false

	// The rows of a sweep share this check.
	goal := fmt.Sprintf("the plain check of %#v within %v", o.Properties, limits)
	return variant.Remember(ctx, e, at, goal, func() (*Result, bool) {
		req.inquiry.listed = false // the typed sizes may have limited the list
		r, err := req.settle(withPurpose(ctx, forPlain), e, at, nil)
		if err == nil && r.Verdict == explorer.Incomplete && req.stops.reason(ctx) == "" { // the size is too large
			if r = cmp.Or(req.searchListed(ctx, e, r), r); !r.Harmful(e) {
				r = cmp.Or(req.searchByWalks(ctx, e, r), r)
			}
		}
		if err != nil || !r.blamesEdit() { // the search at the typed size reports an error of the model
			r = nil
		}
		return r, req.stops.reason(ctx) == ""
	})
}

// blamesEdit reports whether a settled result has a violation of safety that the original is not known to have.
func (r *Result) blamesEdit() bool {
	v := r.Violation()
	return v != nil && v.Kind == explorer.Safety && r.Shared == nil
}

// targetOf returns the size at which a part is to have the run of the plain check. It has every typed constant. Others
// are those of the part, unless the run needs larger bounds or was found at another size than the plain one.
func (p *Plan) targetOf(x *part) catalog.Constants {
	target, found := x.at, p.harm.Constants
	if p.request.Pinned { // a row of a sweep has the constants of its heading
		for name, v := range p.loweredBounds(x.at) {
			target = target.With(name, v)
		}
		return target
	}
	plain, _, _ := p.plainSize(x, p.request.Fixed)
	for _, param := range p.entry.Params {
		_, typed := p.request.Fixed[param.Name]
		switch v := found.Int(param.Name); {
		case typed:
		case param.Bound:
			target = target.With(param.Name, max(v, target.Int(param.Name)))
		case v != plain.Int(param.Name):
			target = target.With(param.Name, v)
		}
	}
	return target
}

// stretchHarm returns a result with the run of the plain check at the size of a part, or nil.
func (p *Plan) stretchHarm(ctx context.Context, x *part) *Result {
	if p.harm == nil {
		return nil
	}
	e, target := p.entry, p.targetOf(x)
	model, err := Make(e, target)
	if err != nil || Assumes(e, model) != nil {
		return nil
	}
	req := p.requestFor(x)
	small := p.harm.Violation()
	if req.Options.Properties == nil && p.harm.Harmful(e) {
		// On the way, the run may violate a supporting property, which would end its replay.
		req.Options.Properties = promises(e, target)
	}
	trace := stretch.Run(model, small, func() bool { return ctx.Err() == nil })
	how := "this run was built from one with " + exposure(e, variant.Given(e, p.harm.Constants)) +
		", and replayed at the requested size"
	if maps.Equal(p.harm.Constants.Values, target.Values) {
		how = "this run was found by a check that began at the default size, and replayed"
	}
	r := req.replayed(ctx, e, target, trace, how+seeShortest)
	if r == nil {
		return nil
	}
	r.BeforeReplay = searched(p.harm)
	r.Elapsed += p.harm.Elapsed
	r.Origin = p.harm
	return r
}

// loweredBounds returns the usual values of the bounds that are lower in at only because nodes are to stop, or nil.
func (p *Plan) loweredBounds(at catalog.Constants) (usual map[string]int) {
	e, typed := p.entry, p.request.Fixed
	if !e.Liveness.Stops(p.at.Values) && !e.Liveness.Stops(typed) {
		return nil
	}
	others := maps.Clone(typed)
	maps.DeleteFunc(others, func(name string, _ int) bool { return slices.Contains(e.Liveness.Form, name) })
	plain, err := e.Constants(others, at.Bug)
	if err != nil {
		return nil
	}
	for _, param := range e.Params {
		if v := plain.Int(param.Name); param.Bound && at.Int(param.Name) < v {
			if usual == nil {
				usual = map[string]int{}
			}
			usual[param.Name] = v
		}
	}
	return usual
}
