package search

// This file plans the searches of a request. No other file chooses a form of the model.

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// role is what a part of a plan vouches for.
type role int

const (
	roleWhole    role = iota // all that was asked
	roleSafety               // safety, in the form that has all runs
	roleProgress             // the temporal properties, in the form for progress
	roleFurther              // nothing: it looks for a run that blocks at a size that nobody typed
)

// part is one size to search. A further part that finds a run which the original has too keeps no result.
type part struct {
	role       role
	at         catalog.Constants
	properties []string // nil selects the default ones
	result     *Result  // nil until the search has run
}

// Plan lists the searches that a request needs: one for everything, or one for safety and one for progress.
// Running it may add further parts.
type Plan struct {
	entry   *catalog.Entry
	at      catalog.Constants // of the request
	request Request
	parts   []*part
	harm    *Result // a violation of safety by the edit, at a size that the user has not asked for; may be nil
}

// NewPlan plans a request. It builds models, but searches nothing.
func NewPlan(e *catalog.Entry, at catalog.Constants, req Request) *Plan {
	p := &Plan{entry: e, at: at, request: req}
	selected := req.Options.Properties
	p.parts = []*part{{role: roleWhole, at: at, properties: selected}}
	if e.Liveness == nil || !req.maySplit(e) {
		return p
	}

	safe := &part{role: roleSafety, at: at}
	live := &part{role: roleProgress, at: at}
	if e.Liveness.Stops(at.Values) {
		// A form in which nodes stop omits runs, so it never vouches for safety, whatever the options.
		safe.at = sizeWithoutDown(e, at, req.Fixed)
	} else if moved, ok := p.sizeForProgress(); ok {
		live.at = moved
	} else {
		return p
	}
	if propertyAt(e, live.at, req.wantsTemporal) != "" {
		live.at = p.forEdit(live.at)
	}

	p.parts = []*part{safe, live}
	if selected == nil {
		return p
	}
	safe.properties = namesAt(e, safe.at, req.selects)
	live.properties = namesAt(e, live.at, func(q *machine.Property) bool { return req.selects(q) || req.wantsTemporal(q) })
	switch {
	case safe.properties == nil:
		p.parts = []*part{{role: roleWhole, at: live.at, properties: selected}}
	case live.properties == nil:
		p.parts = []*part{{role: roleWhole, at: safe.at, properties: selected}}
	default: // a name that neither form has must be rejected, and not dropped
		safe.properties = slices.DeleteFunc(slices.Clone(selected), func(name string) bool {
			return slices.Contains(live.properties, name) && !slices.Contains(safe.properties, name)
		})
	}
	return p
}

// Start returns the constants at which a caller builds the model: those of the only search, or else of the request.
func (p *Plan) Start() catalog.Constants {
	if first := p.parts[0]; first.role == roleWhole {
		return first.at
	}
	return p.at
}

// OnlyForSafety returns the constants for safety if the form in which nodes stop rejects nothing but the request's bug
// or a typed bound. A caller then makes its request at those, where the bug or the bound applies.
func (p *Plan) OnlyForSafety() (catalog.Constants, bool) {
	e := p.entry
	if !e.Liveness.Stops(p.at.Values) || !p.request.maySplit(e) || propertyAt(e, p.at, isTemporal) != "" {
		return p.at, false
	}
	safe := sizeWithoutDown(e, p.at, p.request.Fixed)
	correct := Request{Options: explorer.CheckOptions{Liveness: true}, Fixed: p.request.Fixed}
	live, ok := (&Plan{entry: e, at: safe.WithBug(""), request: correct}).sizeForProgress()
	retyped := func(name string) bool {
		v, typed := correct.Fixed[name]
		return typed && live.Int(name) != v
	}
	return safe, ok && !slices.ContainsFunc(e.Liveness.Form, retyped)
}

// Has reports whether the model has the named property in one of the planned searches.
func (p *Plan) Has(name string) bool {
	return slices.ContainsFunc(p.parts, func(x *part) bool {
		return propertyAt(p.entry, x.at, func(q *machine.Property) bool { return q.Name == name }) != ""
	})
}

// maySplit reports whether a request may be answered in other forms than that of its constants. A question or a witness
// is about the variables of one form, and a sample never holds.
func (req *Request) maySplit(e *catalog.Entry) bool {
	o := &req.Options
	asks := catalog.AskedOf(e) != nil || o.Show != ""
	samples := o.Order == explorer.Simulate || o.Bitstate > 0
	return !asks && !samples && !req.staysAtConstants()
}

// selects reports whether the request names a property.
func (req *Request) selects(p *machine.Property) bool {
	return slices.Contains(req.Options.Properties, p.Name)
}

// wantsTemporal reports whether p is a temporal property that the request asks for.
func (req *Request) wantsTemporal(p *machine.Property) bool {
	return p.Kind.Temporal() && req.selects(p) || req.Options.Liveness && checkedByDefault(p)
}

// checkedByDefault reports whether --liveness checks a property that a plain check does not.
func checkedByDefault(p *machine.Property) bool { return p.Kind.Temporal() && !p.OnRequest }

// sizeForProgress returns the constants of the wanted temporal properties, if the request's own lack them.
func (p *Plan) sizeForProgress() (catalog.Constants, bool) {
	e, req := p.entry, &p.request
	if !req.Options.Liveness && req.Options.Properties == nil {
		return p.at, false
	}
	live, ok := liveAt(e, p.at, req.Fixed, req.wantsTemporal)
	if req.Options.Properties != nil && namesAt(e, p.at, req.selects) == nil {
		// There is no search for safety, to which a typed constant could apply instead.
		return live, ok && req.keepsFixed(live)
	}
	for _, param := range e.Params {
		// A bound that the form for progress rejects, such as one on restarts, applies only to safety. The headline
		// shows the difference.
		if _, typed := req.Fixed[param.Name]; typed && param.Bound && !ok {
			others := maps.Clone(req.Fixed)
			delete(others, param.Name)
			live, ok = liveAt(e, p.at, others, req.wantsTemporal)
		}
	}
	return live, ok
}

// forEdit adds to a size for progress the constants that the model declares for edited copies.
func (p *Plan) forEdit(at catalog.Constants) catalog.Constants {
	if !isEdit(p.entry, at) || p.entry.Liveness == nil {
		return at
	}
	wider := at
	for name, v := range p.entry.Liveness.Edited {
		if _, typed := p.request.Fixed[name]; !typed {
			wider = wider.With(name, v)
		}
	}
	if propertyAt(p.entry, wider, p.request.wantsTemporal) == "" { // this form rejects them
		return at
	}
	return wider
}

// isEdit reports whether a check is about the edit of a copy, and not about a bug or a question.
func isEdit(e *catalog.Entry, at catalog.Constants) bool {
	return variant.Assessable(e) && !variant.Unedited(e) && at.Bug == ""
}

// withoutDown returns the constants of the same command without those that select a form.
func withoutDown(e *catalog.Entry, at catalog.Constants, fixed map[string]int) catalog.Constants {
	typed := map[string]int{e.Liveness.Down: at.Int(e.Liveness.Down)}
	maps.Copy(typed, fixed)
	if selected, err := e.Constants(typed, at.Bug); err == nil {
		for name, v := range at.Values { // the page also has constants that its user has not fixed
			if v != selected.Values[name] {
				typed[name] = v
			}
		}
	}
	maps.DeleteFunc(typed, func(name string, _ int) bool { return slices.Contains(e.Liveness.Form, name) })
	plain, err := e.Constants(typed, at.Bug)
	if err == nil {
		at.Values = plain.Values
	}
	return at
}

// sizeWithoutDown returns the constants for safety of a request in which nodes stop. Only a large cluster keeps the
// lower bounds that were fitted for progress, since its search would not end otherwise. A bug keeps its own.
func sizeWithoutDown(e *catalog.Entry, at catalog.Constants, fixed map[string]int) catalog.Constants {
	fitted := withoutForm(e, at)
	large := slices.ContainsFunc(e.Params, func(p catalog.Param) bool {
		return countsNodes(e, p) && at.Int(p.Name) > p.Default
	})
	own, err := e.Constants(nil, at.Bug)
	breaksSafety := at.Bug != "" && err == nil && !InProgressForm(e, own)
	if large && !breaksSafety {
		return fitted
	}
	return withoutForm(e, withoutDown(e, at, fixed))
}

// countsNodes reports whether a constant is a number of processes of the protocol.
func countsNodes(e *catalog.Entry, p catalog.Param) bool {
	counts := p.Counts != "" && !p.Bound && !selectsForm(e, p)
	return counts || p.Name == variant.Nodes(e)
}

// selectsForm reports whether a constant replaces the model for safety with one for progress.
func selectsForm(e *catalog.Entry, p catalog.Param) bool {
	return e.Liveness != nil && slices.Contains(e.Liveness.Form, p.Name)
}

// InProgressForm reports whether the constants select a form that has fewer runs or safety properties than the model.
func InProgressForm(e *catalog.Entry, at catalog.Constants) bool {
	return e != nil && e.Liveness != nil && !maps.Equal(at.Values, withoutForm(e, at).Values)
}

// withoutForm resets the constants that select a form for progress.
func withoutForm(e *catalog.Entry, c catalog.Constants) catalog.Constants {
	for _, p := range e.Params {
		if slices.Contains(e.Liveness.Form, p.Name) {
			c = c.With(p.Name, p.Default)
		}
	}
	return c
}

// liveAt returns the constants at which a model has a wanted property that it lacks at the given ones. They keep the
// typed values. It reports false if there are none.
func liveAt(
	e *catalog.Entry, at catalog.Constants, typed map[string]int, wanted func(*machine.Property) bool,
) (catalog.Constants, bool) {
	if e.Liveness == nil || propertyAt(e, at, wanted) != "" {
		return at, false
	}
	// A typed constant that only asks for the safety form, as --timers any does, applies to the search for safety.
	kept := maps.Clone(typed)
	for _, p := range e.Params {
		if selectsForm(e, p) && p.Name != e.Liveness.Down && kept[p.Name] == p.Default {
			delete(kept, p.Name)
		}
	}
	// The form in which nodes stop may lack a property of the form that Live selects.
	withoutFailures := catalog.Liveness{Live: maps.Clone(e.Liveness.Live)}
	delete(withoutFailures.Live, e.Liveness.Down) // only Fit knows how many failures a cluster survives
	for _, values := range []map[string]int{e.Liveness.For(typed), e.Liveness.For(kept), withoutFailures.For(kept)} {
		live := at
		for name, v := range values {
			live = live.With(name, v)
		}
		if propertyAt(e, live, wanted) != "" {
			return live, true
		}
	}
	return at, false
}
