package search

// This file finds the sizes at which the progress of an edit is checked.

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// The limits of searches for progress that the user has not asked for: of the first, and of each further one.
const (
	progressStates        = 1_000_000
	furtherProgressStates = 200_000
)

// furtherProgress yields the sizes after first at which the wanted temporal properties are searched.
func (p *Plan) furtherProgress(ctx context.Context, first catalog.Constants) iter.Seq[catalog.Constants] {
	e, req := p.entry, &p.request
	return func(yield func(catalog.Constants) bool) {
		wanted := req.Options.Liveness || req.Options.Properties != nil
		if !wanted || !req.maySplit(e) {
			return
		}
		if first.Bug != "" && e.Liveness.Stops(p.at.Values) {
			// A bug of progress has its own form, in which it would be found without the failures.
			if own := withoutDown(e, p.at, req.Fixed); propertyAt(e, own, req.wantsTemporal) != "" {
				yield(own)
			}
			return
		}
		if req.Pinned || !isEdit(e, first) || propertyAt(e, first, req.wantsTemporal) == "" {
			return
		}
		seen := []catalog.Constants{first}
		for _, c := range p.candidates(first) {
			repeats := slices.ContainsFunc(seen, func(o catalog.Constants) bool { return maps.Equal(o.Values, c.at.Values) })
			repeats = repeats || maps.Equal(p.forEdit(c.at).Values, first.Values) // first only adds runs to it
			if repeats || ctx.Err() != nil || propertyAt(e, c.at, req.wantsTemporal) == "" {
				continue
			}
			if !c.promising(ctx, e, first) {
				continue
			}
			seen = append(seen, c.at)
			if !yield(c.at) {
				return
			}
		}
	}
}

// candidate is a size at which an edit may block.
type candidate struct {
	at catalog.Constants
	// otherFaults is set if the size has other faults or another mode than the first, and is not merely larger.
	otherFaults bool
}

// promising reports whether the edit takes effect at the size, in a way that the first search may not have covered.
func (c candidate) promising(ctx context.Context, e *catalog.Entry, first catalog.Constants) bool {
	f := variant.Compare(ctx, e, c.at, variant.Brief)
	// A longer sample is slow in a form for progress, and seldom shows an edit that all other long samples have missed.
	if !f.Seen() && (variant.Look(ctx, e, first).Seen() || variant.Survey(ctx, e) != nil) {
		f = variant.Look(ctx, e, c.at)
	}
	if c.otherFaults {
		return f.Seen() || f.Kind == variant.Incomparable || f.NewFields != nil
	}
	return f.Seen() && !variant.Look(ctx, e, first).Includes(f)
}

// candidates returns the sizes with one fault of each kind that first lacks, those of the original's bugs, and the next
// larger clusters. All keep the typed constants.
func (p *Plan) candidates(first catalog.Constants) (all []candidate) {
	e, req := p.entry, &p.request
	add := func(at catalog.Constants, otherFaults bool) {
		allowed := req.allowed(e, at)
		// Another form has other assumptions, such as losses that never end, under which a harmless edit may block.
		if e.Liveness.Stops(first.Values) && !e.Liveness.Stops(allowed.Values) {
			return
		}
		// The constants of a form for progress suit each other, and its search may not end at others.
		if !InProgressForm(e, allowed) || maps.Equal(allowed.Values, at.Values) {
			all = append(all, candidate{allowed, otherFaults})
		}
	}
	base := first
	for _, param := range e.Params { // each size adds one kind of run, since their states multiply
		if _, typed := req.Fixed[param.Name]; !typed && e.Liveness != nil && e.Liveness.Edited[param.Name] > 0 {
			base = base.With(param.Name, param.Default)
		}
	}
	for _, param := range e.Params {
		if param.Bound && param.Max > 0 && first.Int(param.Name) == 0 {
			add(base.With(param.Name, 1), true)
		}
	}
	for _, x := range variant.OfBugs(e, base) {
		add(x.Constants, x.Temporal || !adequacy.SameMode(e, x.Constants, base))
	}
	nodes := variant.Nodes(e)
	for _, param := range e.Params {
		for n := base.Values[nodes] + 1; param.Name == nodes && n <= min(param.Max, base.Values[nodes]+2); n++ {
			add(p.clusterForProgress(base.With(nodes, n)), false)
		}
	}
	return all
}

// clusterForProgress fits the failures and the bounds of a size to its number of nodes.
func (p *Plan) clusterForProgress(at catalog.Constants) catalog.Constants {
	e := p.entry
	if !InProgressForm(e, at) {
		return at
	}
	typed := map[string]int{}
	maps.Copy(typed, p.request.Fixed)
	typed[variant.Nodes(e)] = at.Int(variant.Nodes(e))
	at, _ = liveAt(e, withoutForm(e, at), typed, p.request.wantsTemporal)
	return at
}

// EditProgress is the outcome of the searches for the progress of an edit.
type EditProgress struct {
	// Result is a failure that the original lacks, or else the first search if that is undecided, or else one that holds
	// and shows the edit. It is nil if there is none of these.
	Result *Result
	// Unseen reports that Result is nil because progress holds only where the edit was not seen to take effect.
	Unseen bool
	// Claimed reports that the model has a property of progress.
	Claimed bool

	properties []string // those of the first search
}

// Blocks returns the result in which the edit blocks, or nil. The receiver may be nil.
func (p *EditProgress) Blocks() *Result {
	if p == nil || p.Result == nil || p.Result.Verdict != explorer.Violated {
		return nil
	}
	return p.Result
}

// Progress runs only the searches for progress of a check of a copy with --liveness.
func Progress(ctx context.Context, e *catalog.Entry, at catalog.Constants) *EditProgress {
	return Request{}.progress(ctx, e, at)
}

// progress is Progress within the limits and the typed constants of a request.
func (req Request) progress(ctx context.Context, e *catalog.Entry, at catalog.Constants) *EditProgress {
	req.Options.Liveness = true
	p := NewPlan(e, at, req)
	if len(p.parts) == 1 {
		if elsewhere := TemporalElsewhere(e, at); elsewhere != nil { // a check would suggest these, if it has no plan
			p = NewPlan(e, elsewhere.constants, req)
		}
	}
	at = p.parts[len(p.parts)-1].at
	if propertyAt(e, at, checkedByDefault) == "" {
		return &EditProgress{}
	}
	first := p.tryProgress(ctx, at, progressStates)
	if first.result != nil {
		first.result.withdrawVacuous(e)
	}
	p.parts = []*part{first}
	p.runFurther(ctx, first)
	found := &EditProgress{Claimed: true, properties: first.properties}
	if r := p.combine(); r.Verdict == explorer.Violated || first.standing() == undecided {
		found.Result = r
	} else if k := slices.IndexFunc(p.parts, func(x *part) bool { return p.vouchesForEdit(ctx, x) }); k >= 0 {
		found.Result = p.parts[k].result
	} else {
		found.Unseen = first.standing() == holds
	}
	return found
}

// seekBlocking checks the progress of an edit whose safety holds, and records a failure if the edit can block. It
// also looks for a run if the edit keeps the protocol from doing its work, since that verdict has none of its own.
func (p *Plan) seekBlocking(ctx context.Context, r *Result) {
	e, typed := p.entry, &p.request
	onlySafety := !typed.Options.Liveness && typed.Options.Properties == nil && !InProgressForm(e, r.Constants)
	isStalled := (&part{result: r}).standing() == stalls && r.Shared == nil
	safe := (r.Verdict == explorer.Holds || isStalled) && p.harm == nil
	if !typed.Blocking || !onlySafety || !safe || !isEdit(e, r.Constants) || !typed.maySplit(e) {
		return
	}
	req := Request{Fixed: p.typedForProgress(), stops: typed.stops, panics: typed.panics}
	o := &typed.Options
	req.Options.Options = explorer.Options{
		Workers: o.Workers, Memory: o.Memory, MaxStates: o.MaxStates, Progress: o.Progress, Interval: o.Interval,
	}
	r.Progress = req.progress(ctx, e, p.at)
	blocked := r.Progress.Blocks()
	if blocked == nil {
		return
	}
	v := blocked.Violation()
	what := "the edit can block: " + cmp.Or(e.Failures[v.Property], "a fair run violates "+v.Property)
	switch {
	case v.Kind == explorer.Deadlock:
		what = "the edit can block: there is a deadlock"
	case blocked.Unfair != nil:
		what = "the edit can block until an added action gets fairness"
	}
	r.ReserveFailure(explorer.Reservation{Kind: reservation.EditBlocks, Text: what}, blocked)
}

// typedForProgress returns the typed constants that apply to a search for progress which the user has not asked for.
// A bound that suits safety may be far too large for it, so only one that is lower than the model's choice applies.
func (p *Plan) typedForProgress() map[string]int {
	e, typed := p.entry, maps.Clone(p.request.Fixed)
	if e.Liveness == nil {
		return typed
	}
	isBound := func(name string, _ int) bool {
		return slices.ContainsFunc(e.Params, func(param catalog.Param) bool { return param.Name == name && param.Bound })
	}
	others := maps.Clone(typed)
	maps.DeleteFunc(others, isBound)
	chosen := e.Liveness.For(others)
	maps.DeleteFunc(typed, func(name string, v int) bool {
		usual, fitted := chosen[name]
		return isBound(name, v) && fitted && v > usual
	})
	return typed
}

const safetyAlone = "to check safety alone, use --liveness=false"

// reserveOpenProgress records that the model has a claim of progress, which no search has decided for the edit.
func (p *Plan) reserveOpenProgress(r *Result) {
	if r.heldVacuously() && isEdit(p.entry, r.Constants) { // one search has checked both safety and progress
		r.Reservations = r.Reservations.Without(reservation.VacuousProgress)
		r.Reserve(explorer.Reservation{Kind: reservation.VacuousProgress, Text: noPremise, Advice: safetyAlone}, nil)
		return
	}
	searched := r.Progress
	if r.Verdict != explorer.Holds { // a protocol that cannot do its work makes no progress, even if no run shows that
		return
	}
	if searched == nil || !searched.Claimed || searched.Result != nil && searched.Result.Verdict != explorer.Incomplete {
		return
	}
	// An edit that has no effect on the search for safety either has a reservation of its own.
	if unseenAnywhere := searched.Unseen && r.missesEdit(); !unseenAnywhere {
		r.Reserve(explorer.Reservation{
			Kind: reservation.ProgressUndecided, Text: "progress is undecided", Advice: safetyAlone,
			Undecided: searched.properties,
		}, nil)
	}
}
