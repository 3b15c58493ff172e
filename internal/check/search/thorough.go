package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/spec"
)

// Thorough describes a search of further sizes after a check that holds.
type Thorough struct {
	Time       time.Duration
	Properties []string                             // that the user named, if any
	Progress   func(s *Size, elapsed time.Duration) // optional; may be called from another goroutine
	Inspect    func(spec.Checkable) error           // optional; its error is the result of that size
}

// Coverage is what a thorough check has established.
type Coverage struct {
	Base    catalog.Constants // the user's constants
	Sizes   []*Size           // those that were searched, without the user's own check
	Open    int               // how many more sizes were due and never searched
	Elapsed time.Duration
}

// Finished reports whether a search at the constants has come to an end. The coverage may be nil.
func (c *Coverage) Finished(at catalog.Constants) bool {
	finished := func(s *Size) bool { return s.Status != Unfinished && maps.Equal(s.Constants.Values, at.Values) }
	return c != nil && slices.ContainsFunc(c.Sizes, finished)
}

// heldAtBase reports whether a further search has found a property to hold at the user's own constants. The coverage
// may be nil.
func (c *Coverage) heldAtBase(property string) bool {
	held := func(s *Size) bool {
		return s.Status == Held && maps.Equal(s.Constants.Values, c.Base.Values) && slices.Contains(s.Properties, property)
	}
	return c != nil && slices.ContainsFunc(c.Sizes, held)
}

// Selects reports whether only a check that names its property repeats the violation of a result.
func (c *Coverage) Selects(r *Result) bool {
	onRequest := func(s *Size) bool { return s.Status == Violated && s.Group != Safety }
	return r.Violation() != nil && r.Violation().Property != "" && slices.ContainsFunc(c.Sizes, onRequest)
}

// thorough is one run of Thorough.
type thorough struct {
	Thorough
	frontier
	options explorer.CheckOptions
	began   time.Time
	repair  string // the note about the first lemma that is false
}

// Run searches the sizes around a result that holds until the time is over, a violation is found or no size is left.
// It returns the result of the violation, or else held, which it may give warnings.
//
// A violation is reported only if the correct protocol has none there. That is the original of an edited copy, or the
// model without its injected bug. A built-in model is itself the correct protocol, so its violations mark constants
// that the protocol is not meant for.
func (req Thorough) Run(ctx context.Context, e *catalog.Entry, held *Result) (*Result, *Coverage) {
	if deadline, ok := ctx.Deadline(); ok {
		req.Time = min(req.Time, time.Until(deadline)/4*3) // leaves time to confirm a violation
	}
	t := &thorough{Thorough: req, options: held.Options, began: time.Now()}
	t.frontier = frontier{entry: e, base: held.Constants, seen: map[string]bool{}}
	t.free = t.knowsCorrect()
	given := t.start(ctx, held)
	result := cmp.Or(t.search(ctx), held)

	c := &Coverage{Base: t.base, Elapsed: time.Since(t.began)}
	for _, s := range t.sizes[given:] {
		if s.Status != waiting && s.Status != invalid {
			c.Sizes = append(c.Sizes, s)
		}
	}
	c.Open = len(slices.DeleteFunc(t.open(), func(s *Size) bool { return s.Status != waiting }))
	if result == held {
		t.qualify(held, c)
	}
	return result, c
}

// qualify adds to a result that holds what the reader must not miss among the other sizes.
func (t *thorough) qualify(held *Result, c *Coverage) {
	for _, w := range []struct {
		status Status
		format string
	}{
		{Held, "with %s: %s"},
		{Failed, "the check with %s fails: %s"},
		{Unconfirmed, "the check with %s violates %s, but there was no time to see whether the correct protocol does too"},
	} {
		k := slices.IndexFunc(c.Sizes, func(s *Size) bool { return s.Status == w.status && s.Detail != "" })
		if k >= 0 {
			at := cmp.Or(Flags(t.entry, c.Sizes[k].Constants.Values), "--thorough")
			held.Warn(otherSearchFailed, fmt.Sprintf(w.format, at, c.Sizes[k].Detail))
		}
	}
	if t.repair != "" {
		held.Ledger.Notes.Add(reservation.Explanation, t.repair)
	}
}

// knowsCorrect reports whether there is a correct protocol to compare with. Without one, another mode or a property
// on request may be meant to fail, so neither is tried.
func (t *thorough) knowsCorrect() bool {
	return builtin.OrCopy(t.entry) || t.base.Bug != ""
}

// start adds the first sizes. It returns how many of them stand for the user's own check; those come first.
func (t *thorough) start(ctx context.Context, held *Result) (given int) {
	groups := []Group{Safety}
	checked := func(s explorer.TemporalStatus) bool { return s.Verdict == explorer.Holds }
	if t.Properties != nil {
		groups = []Group{Selected}
	} else if slices.ContainsFunc(held.Ledger.Temporal, checked) {
		groups = append(groups, Temporal)
	}
	for _, g := range groups {
		t.add(Size{Constants: t.base, Group: g, Status: Held, States: held.Distinct})
	}
	t.addKnown(ctx, groups[0])
	for _, s := range t.sizes[:len(groups)] {
		t.raise(s, true)
	}
	for _, x := range variant.OfBugs(t.entry, t.base) {
		t.addNear(x.Constants, groups[0])
		if t.Properties == nil {
			t.addNear(x.Constants, Temporal)
		}
	}
	if t.Properties == nil {
		t.addNear(t.base, Temporal)
		if found := TemporalElsewhere(t.entry, t.base); found != nil {
			t.addNear(found.constants, Temporal)
		}
		if t.knowsCorrect() {
			t.addNear(t.base, OnRequest)
		}
	}
	for _, s := range t.sizes {
		s.probe = true
	}
	return len(groups)
}

// addNear adds a size that counts as one step from the user's constants, or as two in another mode.
func (t *thorough) addNear(c catalog.Constants, g Group) {
	if adequacy.SameMode(t.entry, c, t.base) {
		t.add(Size{Constants: c, Group: g, steps: 1})
	} else if t.knowsCorrect() {
		t.add(Size{Constants: c, Group: g, steps: 2})
	}
}

// addKnown adds the sizes that are known to expose bugs, those of the edited action first.
func (t *thorough) addKnown(ctx context.Context, g Group) {
	for k, x := range variant.Ranked(ctx, t.entry, t.base) {
		if x.Rank == variant.Raised { // raising each constant in turn gets there
			break
		}
		s := Size{Constants: x.Constants, Group: g, steps: 1, known: k + 1}
		if x.Temporal && g == Safety {
			s.Group = Temporal
		}
		if adequacy.SameMode(t.entry, x.Constants, t.base) || t.knowsCorrect() {
			t.add(s)
		}
	}
}

// search searches the cheapest size again and again. It returns the result of a violation, or nil.
func (t *thorough) search(ctx context.Context) *Result {
	for {
		open, left := t.open(), t.Time-time.Since(t.began)
		if len(open) == 0 || left <= 0 || ctx.Err() != nil {
			return nil
		}
		s := slices.MinFunc(open, func(a, b *Size) int { return cmp.Compare(a.price(), b.price()) })
		finishing := s.known > 0 && !s.probe
		if len(open) > 1 && !finishing { // states may be slow, and no other size gets all the time
			left = min(left, t.Time/3)
		}
		r, err := t.try(ctx, s, left)
		if errors.Is(err, limit.ErrAbandoned) { // the model's code is still running
			s.Status, s.Detail = Failed, "the model's code did not return in time"
			return nil
		} else if err != nil {
			s.Status, s.Detail = Failed, err.Error()
		} else if s.Status == Violated {
			return r
		}
		t.extend(s)
	}
}

// try searches a size within its budget and the given time, and records the outcome in s.
func (t *thorough) try(ctx context.Context, s *Size, allowed time.Duration) (*Result, error) {
	states := min(s.budget(), cmp.Or(t.options.MaxStates, s.budget()))
	size := *s // an abandoned search may still read it
	choose := func(m *machine.Model) []string { return t.choose(m, &size) }
	began := time.Now()
	r, err := t.check(ctx, t.entry, &size, choose, states, allowed)
	switch {
	case err != nil:
		return nil, err
	case r == nil:
		s.Status = invalid
		return nil, nil
	}
	s.Properties, s.States = r.Options.Properties, max(s.States, r.Distinct)
	if judged := r.Judged(); judged.Verdict == explorer.Violated { // as for a deadlock that a fault hides
		r = judged
	}
	switch {
	case r.Verdict == explorer.Holds:
		s.Status, s.States, s.Detail = Held, r.Distinct, strings.Join(r.Warnings, "; ")
	case r.Verdict == explorer.Violated:
		if err := t.confirm(ctx, s, r); err != nil || s.Status != Violated || r.Reason == "" {
			return r, err
		}
		// The budget ended the search for a shortest trace.
		again, err := t.check(ctx, t.entry, &size, choose, t.options.MaxStates, t.Time/4)
		if err == nil && again != nil && again.Violation() != nil && again.Violation().Property == r.Violation().Property {
			again.Ledger.Notes = r.Ledger.Notes
			return again, nil
		}
	case r.Ledger.Exhausted && !r.Stopped:
		s.Status, s.Detail = Undecided, r.Reason
	default:
		s.Status = Unfinished
		s.closed = states < s.budget() || r.Distinct < states && time.Since(began) < allowed
	}
	return r, nil
}

// choose returns the properties of a size, or nil if there is nothing to check.
func (t *thorough) choose(m *machine.Model, s *Size) (names []string) {
	if s.Group == Safety {
		if names = SafetyProperties(m); names == nil && !m.AllowDeadlock {
			return []string{}
		}
		return names
	}
	for _, p := range m.Properties {
		if p == nil || p.Kind == machine.KindReachable || slices.Contains(s.without, p.Name) {
			continue
		}
		if s.Group == Selected && slices.Contains(t.Properties, p.Name) ||
			s.Group == Temporal && p.Kind.Temporal() && (!p.OnRequest || t.knowsCorrect()) ||
			s.Group == OnRequest && !p.Kind.Temporal() && p.OnRequest {
			names = append(names, p.Name)
		}
	}
	return names
}

// check runs one check. The result is nil if the model rejects the constants, or if choose returns nil.
func (t *thorough) check(
	ctx context.Context, e *catalog.Entry, s *Size, choose func(*machine.Model) []string, states uint64,
	allowed time.Duration,
) (*Result, error) {
	ctx, cancel := limit.Start(ctx, allowed, 0)
	defer cancel()
	opts := t.searchOptions(s, states)
	return limit.Await(ctx, limit.WhileWorking, func() (*Result, error) {
		model, err := allowedModel(e, s.Constants)
		if model != nil && t.Inspect != nil {
			err = t.Inspect(model)
		}
		if model == nil || err != nil {
			return nil, err
		}
		if opts.Properties = choose(model.Untyped()); opts.Properties == nil {
			return nil, nil
		}
		return Run(ctx, e, s.Constants, Request{Options: opts, Model: model, Properties: opts.Properties})
	})
}

// searchOptions returns the user's options for a search of a size, and announces that search.
func (t *thorough) searchOptions(s *Size, states uint64) explorer.CheckOptions {
	o := &t.options
	opts := explorer.CheckOptions{NoReduction: o.NoReduction, Options: explorer.Options{
		Order: o.Order, Workers: o.Workers, Exact: o.Exact, Memory: o.Memory, MaxStates: states, Interval: o.Interval,
	}}
	if t.Progress != nil {
		opts.Progress = func(explorer.Progress) { t.Progress(s, time.Since(t.began)) }
		t.Progress(s, time.Since(t.began))
	}
	return opts
}

// allowedModel builds a model. It returns nil without an error if the model rejects the constants.
func allowedModel(e *catalog.Entry, c catalog.Constants) (spec.Checkable, error) {
	model, err := Make(e, c)
	if _, rejected := errors.AsType[*ConstantsError](err); rejected || err == nil && Assumes(e, model) != nil {
		return nil, nil
	}
	return model, err
}

// A violation is confirmed by a search of the correct protocol that is exhaustive or, for a safety property, has this
// many times the states that the violation needed, and at least minConfirming.
const (
	confirming    = 10
	minConfirming = 200_000
)

// confirm sets the status of a size with a violation, by checking the correct protocol there. If the violation
// stands, it adds a note to r.
func (t *thorough) confirm(ctx context.Context, s *Size, r *Result) error {
	v := r.Violation()
	s.Detail = cmp.Or(v.Property, "deadlock")
	if builtin.Is(t.entry) && t.base.Bug == "" || t.knownLivelock(s, v) {
		t.exclude(s, s.Detail)
		return nil
	}
	correct, err := t.checkCorrect(ctx, s, r)
	note := "the correct protocol holds at these constants"
	switch {
	case err != nil:
		return fmt.Errorf("the correct protocol: %w", err)
	case correct == nil:
		note = "if the protocol is not meant for these constants, exclude them with Model.Assume"
	case correct.Verdict == explorer.Violated:
		t.exclude(s, cmp.Or(correct.Violation().Property, "deadlock"))
		return nil
	case correct.Verdict == explorer.Holds:
	case correct.Ledger.Exhausted && !correct.Stopped:
		note = "the correct protocol has no violation at these constants"
	case v.Kind != explorer.Liveness && (correct.Depth > len(v.Trace) || correct.Distinct >= confirming*searched(r)):
		note = fmt.Sprintf("the correct protocol has no violation in its first %d states at these constants",
			correct.Distinct)
	case t.sharedLivelock(s, v):
		t.exclude(s, s.Detail)
		return nil
	default:
		s.Status = Unconfirmed
		return nil
	}
	if s.Group == OnRequest && variant.IsLemma(t.entry, s.Constants, v.Property) {
		t.exclude(s, v.Property)
		s.Status, s.Detail = Undecided, "the proof needs repair: its lemma "+v.Property+" is false"
		t.repair = cmp.Or(t.repair, "with "+cmp.Or(Flags(t.entry, s.Constants.Values), "--thorough")+", "+s.Detail)
		return nil
	}
	s.Status = Violated
	r.Ledger.Notes.Add(reservation.Explanation, note)
	return nil
}

// sharedLivelock reports whether the correct protocol takes the steps of a lasso too, and has no other on its loop.
func (t *thorough) sharedLivelock(s *Size, v *explorer.Behaviour) bool {
	if v.Kind != explorer.Liveness || original.Incomparable(t.entry, s.Constants) != nil {
		return false
	}
	faulty, err := behaviour.Divergences(t.entry, s.Constants, []*explorer.Behaviour{v})
	if err != nil || len(faulty) > 0 {
		return false
	}
	missing, err := behaviour.FindMissing(t.entry, s.Constants, v)
	return err == nil && missing == nil
}

// knownLivelock reports whether the correct protocol violates the same temporal property at a smaller size.
func (t *thorough) knownLivelock(s *Size, v *explorer.Behaviour) bool {
	return v.Kind == explorer.Liveness && slices.ContainsFunc(t.sizes, func(other *Size) bool {
		return other.Status == Excluded && other.Detail == v.Property && other.Within(t.entry, s)
	})
}

func searched(r *Result) uint64 { return cmp.Or(r.FirstSearch, r.Distinct) }

// checkCorrect checks the correct protocol at a size, for its safety properties and the one that r violates. The
// result is nil if no correct protocol is known there.
func (t *thorough) checkCorrect(ctx context.Context, s *Size, r *Result) (*explorer.Result, error) {
	e, v := t.entry, r.Violation()
	model, err := variant.Correct(e, s.Constants)
	if model == nil || err != nil { // the copy may have other constants
		return nil, nil
	}
	b := variant.Baseline{Options: t.searchOptions(s, max(confirming*searched(r), minConfirming)), Certified: true}
	if v.Kind == explorer.Liveness {
		b.Options.MaxStates = 0
	}
	names := append([]string{}, SafetyProperties(model.Untyped())...)
	if variant.Property(model.Untyped(), v.Property) != nil && !slices.Contains(names, v.Property) {
		names = append(names, v.Property)
	}
	b.Options.Properties = names
	ctx, cancel := limit.Start(ctx, max(t.Time/4, confirming*r.Elapsed), 0)
	defer cancel()
	return limit.Await(ctx, limit.WhileWorking, func() (*explorer.Result, error) {
		return variant.SearchCorrect(ctx, e, s.Constants, b)
	})
}

// exclude records that the correct protocol violates a property at a size. If that is no safety property, the others
// of its group are tried without it.
func (t *thorough) exclude(s *Size, property string) {
	s.Status, s.Detail = Excluded, property
	if (s.Group == Temporal || s.Group == OnRequest) && slices.Contains(s.Properties, property) {
		s.without = append(slices.Clip(s.without), property)
		t.add(Size{Constants: s.Constants, Group: s.Group, without: s.without, steps: s.steps, probe: true})
	}
}
