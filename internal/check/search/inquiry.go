package search

// This file has what one command remembers about the searches of an edited copy. Every further search for safety goes
// through [Request.try], so that none is repeated.

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// inquiry is shared by all searches of one call of [Decide].
type inquiry struct {
	// attempts are the further searches for safety that have run.
	attempts []attempt
	// passesLemmas is set if a false lemma must not end a search. It is not set if the user has named the properties.
	passesLemmas bool
	// falseLemma is the first result that has violated nothing but a lemma, or nil. Later searches omit all lemmas.
	falseLemma *Result
	// outdated is the same for the supporting properties that the original checks by default, such as TypeOK.
	outdated *Result
	// listed is set once the listed sizes need no further search, and walked once the walks have begun.
	listed, walked bool
	// lacking has the sizes that were searched in a form which lacks the edit.
	lacking []catalog.Constants
	// searched has all sizes whose search for safety has found no violation of the edit.
	searched Searched
}

// attempt is one search for safety.
type attempt struct {
	why purpose
	at  catalog.Constants
	// states limits the search.
	states uint64
	// certified is set if a search that holds must also certify its message reductions, which costs more than the search.
	certified bool
	// properties names those to check. If it is nil, they are those of the request.
	properties []string
	// result is nil until the search has run.
	result *Result
}

// try runs an attempt, unless an earlier one answers it. The caller may change the result.
func (req Request) try(ctx context.Context, e *catalog.Entry, a attempt) (_ *Result, err error) {
	if a.properties == nil {
		a.properties = req.Options.Properties
	}
	for _, earlier := range req.inquiry.attempts {
		if earlier.answers(e, a) {
			return earlier.result.clone(), nil
		}
	}
	run := runOnce
	if a.certified {
		run = Run
	}
	req.Options.Properties = a.properties
	if a.result, err = run(withPurpose(ctx, a.why), e, a.at, req.within(a.states)); err != nil {
		return nil, err
	}
	req.inquiry.attempts = append(req.inquiry.attempts, a)
	return a.result.clone(), nil
}

// answers reports whether a later attempt could find nothing that this one has not found.
func (a attempt) answers(e *catalog.Entry, later attempt) bool {
	if !maps.Equal(a.at.Values, later.at.Values) {
		return false
	}
	sameProperties := slices.Equal(a.properties, later.properties)
	hasAllProperties := sameProperties || a.properties == nil
	switch a.result.Verdict {
	case explorer.Holds:
		lacksCertificate := later.certified && a.result.reductionsMayHideEdit(e)
		return hasAllProperties && !lacksCertificate
	case explorer.Violated:
		return sameProperties
	default:
		return hasAllProperties && later.states <= a.states
	}
}

// clone returns a result whose notes, reservations and verdict can be changed without changing r.
func (r *Result) clone() *Result {
	c := *r
	c.Result = new(*r.Result)
	c.ReservationRuns = maps.Clone(c.ReservationRuns)
	return &c
}

// search runs the request at the constants of r, and stores the outcome and its options in r.
//
// A correct edit may make a supporting property false. In that case the search is repeated without those properties,
// since it has not yet answered whether the edit is safe.
func (req Request) search(ctx context.Context, e *catalog.Entry, r *Result) (err error) {
	q := req.inquiry
	defer func() {
		if req.panics.note(e, r, err); err == nil && q != nil {
			q.record(e, r)
		}
	}()
	if q == nil || !q.passesLemmas || r.Options.Properties != nil {
		return req.checkSoon(ctx, e, r)
	}
	m := req.Model.Untyped()
	isPromise := func(name string) bool { return !variant.IsSupporting(e, r.Constants, name) }
	if q.outdated == nil {
		err := req.searchPastLemmas(ctx, e, r)
		if err != nil || !r.violatesSafety() || r.Harmful(e) || !r.counts(ctx, e) {
			return err
		}
		q.outdated = req.passed(r)
	}
	r.Options.Properties = defaultsWithout(m, slices.DeleteFunc(SafetyProperties(m), isPromise))
	return req.checkSoon(ctx, e, r)
}

// passed returns a copy of a result that has violated only supporting properties, before its search is repeated.
func (req Request) passed(r *Result) *Result {
	failed := r.clone()
	r.Options.Checkpoints = nil // they belong to the first search
	if announce := req.Waiting.FalseLemma; announce != nil {
		announce(failed)
	}
	return failed
}

// searchPastLemmas repeats a search without the lemmas if one is false. An edited copy checks the lemmas of its
// original's proof, which the original checks only on request.
func (req Request) searchPastLemmas(ctx context.Context, e *catalog.Entry, r *Result) (err error) {
	q := req.inquiry
	once := func() error { return req.checkSoon(ctx, e, r) }
	lemmas := variant.Lemmas(e, r.Constants)
	if lemmas == nil {
		return once()
	}
	if q.falseLemma != nil {
		r.Options.Properties = defaultsWithout(req.Model.Untyped(), lemmas)
		return once()
	}

	failure := once()
	_, panicked := errors.AsType[*explorer.ModelError](failure)
	switch {
	case panicked: // a lemma or a mapping may not be written for a state that only the edit reaches
		r.Options.Checkpoints = nil
	case failure == nil && r.violatesOnly(lemmas) && r.counts(ctx, e):
		q.falseLemma = req.passed(r)
	default:
		return failure
	}
	r.Options.Properties = defaultsWithout(req.Model.Untyped(), lemmas)
	err = once()
	if panicked && (err != nil || r.Violation() == nil) { // only a run explains more than the panic does
		return failure
	}
	return err
}

// violatesOnly reports whether a result has violations, and all are of the named properties.
func (r *Result) violatesOnly(names []string) bool {
	isOther := func(v *explorer.Behaviour) bool { return !slices.Contains(names, v.Property) }
	return len(r.Violations) > 0 && !slices.ContainsFunc(r.Violations, isOther)
}

// defaultsWithout names the properties and the required witnesses of a plain check, except for the given ones.
func defaultsWithout(m *machine.Model, omitted []string) []string {
	names := []string{}
	for _, p := range m.Properties {
		checked := p != nil && !p.OnRequest && !p.Unmet && !p.Kind.Temporal()
		if checked && !slices.Contains(omitted, p.Name) && !slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}
