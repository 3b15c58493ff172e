package search

// This file records the reservations of a verdict: the reasons why it may not be the answer to the request.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/adequacy"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
)

// reserve adds a reservation that leaves the named properties undecided.
func (r *Result) reserve(kind reservation.Kind, text string, undecided ...string) {
	r.Reserve(explorer.Reservation{Kind: kind, Text: text, Undecided: undecided}, nil)
}

// Qualify records what the search of a result leaves open: its reservations, and the known bugs that its size cannot
// expose. Set selected if the user has named the properties. [Decide] calls it; a second call adds nothing.
func (r *Result) Qualify(e *catalog.Entry, selected bool) {
	r.ReserveScope(e, selected)
	r.Gaps = GapsOf(e, r.Constants, r.Result, selected)
}

// ReserveScope records the reservations that follow from the properties and the form of one search. The entry is nil
// for a model that is checked without one, as in a Go test.
func (r *Result) ReserveScope(e *catalog.Entry, selected bool) {
	if e != nil && catalog.AskedOf(e) != nil && r.reserveAnswer(e) {
		return
	}
	if r.Verdict != explorer.Holds {
		return
	}
	if r.Constants.Bug != "" && !r.Reservations.Has(reservation.PartitionBeginsLater) { // its run exposes the bug
		// The user who selects properties, or asks a question, may not be looking for the bug.
		isPartial := selected || e != nil && catalog.AskedOf(e) != nil
		r.Reserve(explorer.Reservation{
			Kind: reservation.BugNotExposed, Text: "the bug was not exposed", Waived: isPartial,
		}, nil)
	}
	if r.checksNoProperty() {
		r.reserve(reservation.NoProperty, "no property was checked")
		if r.checksNothing() {
			r.Reserve(explorer.Reservation{
				Kind: reservation.NothingChecked, Text: "neither a property nor the absence of deadlock was checked",
				Advice: "state what must be true: in Model.Properties, or after INVARIANT in the configuration of a module",
			}, nil)
		}
	}
	if AsksProgress(e) && r.heldTemporal() && r.reserveUnderPartition(e) {
		return
	}

	lacksTemporal := r.Options.Liveness && len(r.Ledger.Temporal) == 0
	skipsTemporal := r.skipsOwnTemporal(e)
	if selected && !lacksTemporal && !skipsTemporal {
		r.reserve(reservation.Selected, "only the selected properties were checked")
	}
	// The safety properties of a form for progress hold only on the runs that this form has.
	switch safety := r.Ledger.Properties; {
	case !InProgressForm(e, r.Constants):
	case !r.heldTemporal() || selected && len(safety) > 0:
		r.Reserve(explorer.Reservation{
			Kind: reservation.SafetyUndecided, Text: "this form of the model does not decide safety", Undecided: safety,
			Advice: "to check safety, omit " + Flags(e, differences(e, r.Constants, withoutForm(e, r.Constants))) +
				"; to check progress, add --liveness",
		}, nil)
	case !selected:
		r.reserve(reservation.OnlyProgress, "only progress was checked", safety...)
	}
	switch progress := r.progressInInvariants(e); {
	case lacksTemporal && len(progress) > 0:
		r.reserve(reservation.OnlySafety, "no progress beyond "+strings.Join(progress, " and ")+" was checked")
	case lacksTemporal:
		r.Reserve(explorer.Reservation{
			Kind: reservation.NoProgressProperty, Text: "only safety was checked, since the model does not state progress",
			Advice: "omit --liveness to check safety alone",
		}, nil)
	case skipsTemporal:
		r.reserve(reservation.ProgressUnchecked, "only safety was checked")
	case LivenessIsCut(r.Result):
		r.reserveLivelock()
	}
}

// progressInInvariants names the checked invariants that the model declares to be statements about progress.
func (r *Result) progressInInvariants(e *catalog.Entry) []string {
	if e == nil {
		return nil
	}
	unchecked := func(name string) bool { return !slices.Contains(r.Ledger.Properties, name) }
	return slices.DeleteFunc(slices.Clone(e.Specification.Progress), unchecked)
}

// reserveAnswer records that the answer to a question is only about the form in which nodes stop. It reports whether
// that is all there is to record, as it is for a question with properties of its own.
func (r *Result) reserveAnswer(e *catalog.Entry) (complete bool) {
	q := catalog.AskedOf(e).Question
	if len(q.Properties()) == 0 {
		return false
	}
	aboutAllRuns := Unrefuted(q, r.Result) != nil && r.Verdict != explorer.Incomplete
	anyBounds := r.Solution != nil && !r.Solution.Bounded // the model's own argument, which no form limits
	if !aboutAllRuns || anyBounds || !e.Liveness.Stops(r.Constants.Values) {
		return true
	}
	unchecked := "neither safety nor progress was checked"
	if r.heldTemporal() {
		unchecked = "safety was not checked"
	}
	r.reserve(reservation.SafetyUndecided, "the form in which nodes stop omits runs, and "+unchecked,
		r.Ledger.Properties...)
	return true
}

// isModule reports whether a result is that of a TLA+ module.
func isModule(r *explorer.Result) bool { return strings.HasSuffix(r.Model, tlafiles.ModuleExt) }

// checksNoProperty reports whether a result that holds has checked nothing, or only the absence of deadlock.
func (r *Result) checksNoProperty() bool {
	isGoal := func(w explorer.Witness) bool { return w.Found && (w.Asked || isModule(r.Result)) }
	return len(r.Ledger.Properties) == 0 && !r.heldTemporal() && !slices.ContainsFunc(r.Ledger.Witnesses, isGoal)
}

// checksNothing reports whether a search without a property has shown neither a witness nor the absence of deadlock. A
// module that has only assumptions has no search.
func (r *Result) checksNothing() bool {
	l, isFound := &r.Ledger, func(w explorer.Witness) bool { return w.Found }
	rulesOutDeadlock := l.Deadlock && l.DeadlockHiddenBy == nil
	return r.Distinct > 0 && !rulesOutDeadlock && !slices.ContainsFunc(l.Witnesses, isFound)
}

// skipsOwnTemporal reports whether a user's own Go model has temporal properties, and none was checked. Its tests check
// them, so its author expects that of the command too.
func (r *Result) skipsOwnTemporal(e *catalog.Entry) bool {
	own := e != nil && !builtin.OrCopy(e) && !isModule(r.Result)
	checked := func(t explorer.TemporalStatus) bool { return t.Verdict != "" || r.Coverage.heldAtBase(t.Name) }
	return own && len(r.Ledger.Temporal) > 0 && !slices.ContainsFunc(r.Ledger.Temporal, checked)
}

// LivenessIsCut reports whether a temporal property of a Go model holds, but a bound or a constraint has excluded
// steps. A loop that needs such a step, as a livelock with growing tokens does, was then not seen.
func LivenessIsCut(r *explorer.Result) bool {
	holds := func(t explorer.TemporalStatus) bool { return t.Verdict == explorer.Holds }
	cuts := func(c explorer.Cut) bool { return c.Steps > 0 && c.Name != asking.Restriction && !c.AssumedToEnd }
	l := &r.Ledger
	return r.Verdict == explorer.Holds && !isModule(r) && slices.ContainsFunc(l.Temporal, holds) &&
		slices.ContainsFunc(slices.Concat(l.Bounds, l.Constraints), cuts)
}

// CounterAdvice tells the author of a model how to check liveness without a bound on a counter.
const CounterAdvice = "if it limits a counter, such as a token or an epoch, remove it and list the counter's type in " +
	"Model.Counters with spec.NewCounter"

func (r *Result) reserveLivelock() {
	if !r.Reservations.Has(reservation.BoundHidesLoops) { // that says more
		r.reserve(reservation.LivelockBeyondBounds, "progress was checked only within these bounds")
	}
}

// Gaps lists the known bugs that a size cannot expose.
type Gaps struct {
	// Entry declares the bugs. For a copy without bugs it is the original, since an edit may need what those need.
	Entry     *catalog.Entry
	Constants catalog.Constants // of the search, as that entry names them
	Bugs      []adequacy.Gap
}

// GapsOf returns the gaps of a search of the correct protocol that holds, and nil for any other. It may search briefly.
func GapsOf(e *catalog.Entry, at catalog.Constants, r *explorer.Result, selected bool) *Gaps {
	if r.Verdict != explorer.Holds || at.Bug != "" || catalog.AskedOf(e) != nil {
		return nil
	}
	if e.Original != nil && len(e.Bugs) == 0 {
		if shared, err := original.Constants(e, at); err == nil {
			e, at = e.Original, shared
		}
	}
	return &Gaps{Entry: e, Constants: at, Bugs: adequacy.Gaps(e, at, r, selected)}
}

// reserveLowered records that safety was searched at lower bounds than a check without failures has. The tests of a
// built-in model cover the usual bounds, so only the verdict of an edit or of a user's model has a reservation.
func (p *Plan) reserveLowered(r *Result) {
	e := p.entry
	if r.Verdict != explorer.Holds || p.loweredBounds(r.Constants) == nil || InProgressForm(e, r.Constants) {
		return
	}
	if r.Live != nil {
		r.Live.Lowered = true
	}
	if !isEdit(e, r.Constants) && !isOwnCheck(e) {
		return
	}
	r.Reserve(explorer.Reservation{
		Kind: reservation.LoweredBounds, Text: "mcheck lowered the bounds, so safety is undecided at the usual ones",
		Advice: "to check only the lower bounds, give them as flags", Undecided: r.Ledger.Properties,
	}, nil)
}

// reserveUnseenEdit records that a search which holds may not have reached the edit.
func (p *Plan) reserveUnseenEdit(ctx context.Context, r *Result) {
	r.Edit = variant.Examine(ctx, p.entry, r.Constants, r.Result)
	if r.Edit == nil || variant.Unedited(p.entry) {
		return
	}
	if r.Reservations.Has(reservation.LoweredBounds) || p.harm != nil { // either says more
		return
	}
	functions, known := variant.EditedFunctions(p.entry)
	functions = withoutRefactored(p.entry, functions)
	if known && len(functions) == 0 { // the edit is not meant to change a step
		return
	}
	unseen := r.Edit.Effect.Absent()
	if unseen {
		if at := p.searchedInEffect(ctx); at != nil {
			unseen, r.seenElsewhere = false, true
			r.Ledger.Notes.Add(reservation.Explanation, "the edit takes effect "+WithFlags(p.entry)(*at)+", which holds too")
		} else if p.changesAStep(ctx, r) {
			functions = nil
		}
	}
	unseenInProgress := r.Live != nil && !p.editWasSeen(ctx)
	x := explorer.Reservation{Kind: reservation.EditWithoutEffect, Advice: unseenAdvice(functions)}
	switch {
	case ctx.Err() != nil: // a comparison that was stopped has seen nothing
		return
	case unseen && (r.Live == nil || unseenInProgress):
		x.Text = "the edit was not seen to change any step at this size"
	case unseen:
		x.Text = "the edit was not seen to take effect in the search for safety"
	case unseenInProgress:
		x.Text = "the edit was not seen to take effect in the search for progress"
		x.Advice = "progress needs a written argument; omit --liveness to check safety alone"
	default:
		return
	}
	if unseen { // this is about all of the parts
		r.Reservations = r.Reservations.Without(reservation.PartWithoutEffect)
	}
	r.Reserve(x, nil)
	r.unseenInProgress = unseenInProgress
}

// missesEdit reports whether no search for safety was seen to reach the edit.
func (r *Result) missesEdit() bool {
	return r.Edit != nil && r.Edit.Effect.Absent() && !r.seenElsewhere
}

// searchedInEffect returns a size at which the edit takes effect and a search for safety has finished, or nil. A size
// with a single node says too little about a protocol for several.
func (p *Plan) searchedInEffect(ctx context.Context) *catalog.Constants {
	e, searched := p.entry, p.request.inquiry.searched
	counts := func(at catalog.Constants) bool {
		isAlone := at.Values[variant.Nodes(e)] == 1 && variant.Defaults(e).Values[variant.Nodes(e)] > 1
		return !isAlone && searched.Covers(e, at)
	}
	for _, f := range variant.Survey(ctx, e) {
		if counts(f.Constants) {
			return &f.Constants
		}
	}
	for _, s := range searched {
		if counts(s.Constants) && variant.Compare(ctx, e, s.Constants, variant.Brief).Seen() {
			return &s.Constants
		}
	}
	return nil
}

// changesAStep reports whether the edit is known to change a step, although no search for safety has shown that.
func (p *Plan) changesAStep(ctx context.Context, r *Result) bool {
	inProgress := r.Progress != nil && r.Progress.Result != nil &&
		(r.Progress.Result.dependsOnNumbers || r.Progress.Result.Verdict != explorer.Incomplete)
	showsEdit := func(s *Size) bool { return variant.Compare(ctx, p.entry, s.Constants, variant.Brief).Seen() }
	inSample := variant.Survey(ctx, p.entry) != nil || slices.ContainsFunc(p.request.inquiry.searched, showsEdit)
	return inProgress || r.Live != nil && p.editWasSeen(ctx) || inSample
}

// withoutRefactored returns the edited functions that the copy does not declare to behave as before.
func withoutRefactored(e *catalog.Entry, functions []string) []string {
	return slices.DeleteFunc(functions, func(name string) bool { return slices.Contains(e.Refactored, name) })
}

// unseenAdvice says what to do about edited functions that have changed no step.
func unseenAdvice(functions []string) string {
	const larger = "give constants at which the edit makes a difference"
	if len(functions) == 0 {
		return larger
	}
	return fmt.Sprintf("%s; if it only restructures the code, add Refactored: %#v to the model's catalog.Entry",
		larger, functions)
}

// reserveHarm records a violation of safety at another size, unless the result has one of its own.
func (p *Plan) reserveHarm(r *Result) {
	unsafe := func(v *explorer.Behaviour) bool { return v.Kind == explorer.Safety }
	if p.harm == nil || slices.ContainsFunc(r.Violations, unsafe) {
		return
	}
	property := p.harm.Violation().Property
	flags := variant.Given(p.entry, p.harm.Constants)
	for _, param := range p.entry.Params { // even a default, so that the reader sees the difference
		if v := p.harm.Constants.Int(param.Name); v != r.Constants.Int(param.Name) && !selectsForm(p.entry, param) {
			flags[param.Name] = v
		}
	}
	size := exposure(p.entry, flags)
	fails := explorer.Reservation{
		Kind: reservation.EditFailsElsewhere, Text: "the edit violates " + property + " with " + size,
		Undecided: []string{property},
	}
	harm := *p.harm
	harm.Result = new(*harm.Result) // other requests may share the search
	harm.Reservations = harm.Reservations.Without(reservation.OtherSize)
	if AsksProgress(p.entry) {
		harm.Entry = catalog.AskedOf(p.entry).Base
		harm.reserve(reservation.OtherSize, BeforePartition)
	} else {
		first := *r
		if InProgressForm(p.entry, r.Constants) { // the constants of that form are no choice of a size
			first.Constants = withoutForm(p.entry, r.Constants)
		}
		p.request.reserveOtherSize(p.entry, &harm, &first)
	}
	r.ReserveFailure(fails, &harm)
}

// Selects reports whether the user has named the properties of a search. After a false lemma, mcheck names them itself.
func Selects(o explorer.CheckOptions, r *explorer.Result) bool {
	all := r.Reservations
	return o.Properties != nil && !all.Has(reservation.ProofNeedsRepair) && !all.Has(reservation.PropertyNeedsUpdate)
}
