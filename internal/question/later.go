package question

// This file finds out whether an answer about a partition that exists from the start holds if it begins later. Any run
// of the whole network may precede a later partition, so the question is asked again without the cut.

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
	shipped "github.com/mcheck/mcheck/internal/model/builtin"
)

// laterStates limits the first search without the cut, unless the user has set a limit.
const laterStates = 500_000

// cutsFromStart reports whether the search is under a partition that precedes the first step.
func (a *answering) cutsFromStart() bool {
	q := a.asked.Question
	if a.hasOwnForm() {
		return false
	}
	if a.story != nil {
		return !a.cut.Whole() && a.story.Stepless && !q.Replays() && !q.Assumes()
	}
	return !a.cut.Whole() && !q.Moves()
}

// uncut returns the entry that answers the question of a, with the same properties, about a whole network.
func (a *answering) uncut() *catalog.Entry {
	q := a.asked.Question
	q.Partition, q.Progress = "", false
	var omitted []string
	if len(a.named) > 0 { // only a question after a story can name a property
		q.Story += "\nheal"
	} else if a.story != nil { // without it, the shortcuts for initial states apply
		q.Story, q.Reach, q.Invariants = "", a.inModelNames(q.Reach...), a.inModelNames(q.Invariants...)
		q.Only, q.Never = a.inModelNames(q.Only...), a.inModelNames(q.Never...)
		for _, p := range a.vocabulary.model.Properties {
			omitted = append(omitted, p.Name)
		}
	}
	base := *a.asked.Base
	base.New, base.Correct = waiting(base.New), waiting(base.Correct)
	return new(lifetime).derive(&base, q, omitted)
}

type constructor = func(catalog.Constants) (catalog.Checkable, error)

// waiting returns a constructor of models that may deadlock, as they may during a partition. It returns nil for nil.
func waiting(build constructor) constructor {
	if build == nil {
		return nil
	}
	return func(c catalog.Constants) (catalog.Checkable, error) {
		model, err := build(c)
		if err != nil {
			return nil, err
		}
		m := *model.Untyped()
		m.AllowDeadlock = true
		return untyped{&m}, nil
	}
}

// askWithoutCut adds to a claim about all runs under a partition from the start whether it holds for a later one.
func (in *inquiry) askWithoutCut(ctx context.Context, first *search.Result) {
	a, err := answeringAt(in.Entry, first.Constants)
	atAllBounds := first.Solution != nil && !first.Solution.Bounded // the model's own method ignores the partition
	if err != nil || first.Basis == nil || !a.cutsFromStart() || !claimsAllRuns(first.Result) || atAllBounds {
		return
	}
	// A search without the cut says nothing about progress with it, but may find that a later cut is unsafe.
	req, aboutProgress := in.Request, a.asked.Question.Progress
	isEdit := in.Entry.Original != nil && first.Constants.Bug == "" // its safety gets the plain check
	if aboutProgress && (req.Options.Properties != nil || isEdit) {
		return
	}
	if req.Further != nil {
		req.Further(first)
	}
	req.Model, req.Further, req.Interim, req.Thorough, req.Shortest = nil, nil, nil, nil, false
	o := &req.Options
	o.Level, o.Found, o.Progress, o.Continue, o.Small = nil, nil, nil, false, nil
	req.Liveness, o.Liveness, o.SparseLiveness, o.EarlyLiveness = false, false, false, false
	if o.MaxStates == 0 || a.story != nil { // a story has a default limit
		o.MaxStates = min(cmp.Or(o.MaxStates, laterStates), laterStates)
	}
	later := &answer.Later{}
	var run *explorer.Behaviour
	// After an error, as of an expression that has no value in a further state, nothing is claimed.
	uncut := a.uncut()
	whole, err := search.Decide(ctx, uncut, first.Constants, req)
	if err == nil {
		whole = whole.AsSearched()
		later, run = laterFrom(a.asked.Question, first, whole)
	}
	if aboutProgress && run == nil {
		return
	}
	first.Basis.Later = later
	ReserveForLater(in.Entry, first.Result, run)
	for _, x := range UnsafeBefore(run) {
		whole.Entry = uncut
		if catalog.AskedOf(uncut).Question.Empty() { // the result is then that of an ordinary check, as a report needs
			if plain, err := search.Decide(ctx, a.asked.Base, whole.Constants, req); err == nil && plain.Violation() != nil {
				whole, plain.Entry = plain, a.asked.Base
			}
		}
		whole.Reserve(explorer.Reservation{Kind: reservation.OtherSize, Text: search.BeforePartition}, nil)
		first.ReserveFailure(x, whole)
	}
}

// UnsafeBefore returns a failure if a run without the partition, which may be nil, violates a safety property of the
// model itself. A partition may begin after any run, so it does not excuse that.
func UnsafeBefore(run *explorer.Behaviour) reservation.List {
	if run == nil || run.Kind != explorer.Safety || run.Asked {
		return nil
	}
	return reservation.List{{
		Kind: reservation.UnsafeBeforePartition, Text: run.Property + " can be violated before the partition begins",
	}}
}

// claimsAllRuns reports whether a result says that no run does something, and shows none.
func claimsAllRuns(r *explorer.Result) bool {
	return r.Ledger.Exhausted && r.Verdict != explorer.Incomplete && runOf(r) == nil
}

// runOf returns the first run of a result, or nil.
func runOf(r *explorer.Result) *explorer.Behaviour {
	all := r.Behaviours()
	if k := slices.IndexFunc(all, func(v *explorer.Behaviour) bool { return len(v.Trace) > 0 }); k >= 0 {
		return all[k]
	}
	return nil
}

// reachesMore reports whether a search without the cut has reached a goal that the one with the cut has not.
func reachesMore(q asking.Question, cut, whole *explorer.Result) bool {
	return slices.ContainsFunc(whole.Ledger.Witnesses, func(w explorer.Witness) bool {
		return w.Found && slices.Contains(search.Unrefuted(q, cut), w.Name)
	})
}

// laterFrom compares the results with and without the cut. It also returns the run with the other answer, or nil.
func laterFrom(q asking.Question, cut, whole *search.Result) (*answer.Later, *explorer.Behaviour) {
	later, run := &answer.Later{}, runOf(whole.Result)
	switch {
	case run != nil:
		later.Differs = whole.Constants.Values
		for _, step := range run.Trace[1:] {
			later.Steps = append(later.Steps, step.Label)
		}
	case reachesMore(q, cut.Result, whole.Result): // one of several goals has no trace
		later.Differs = whole.Constants.Values
	case claimsAllRuns(whole.Result) && maps.Equal(whole.Constants.Values, cut.Constants.Values):
		later.Same = []answer.Size{{Values: whole.Constants.Values, Finished: true}}
		for _, size := range whole.Basis.Sizes {
			if size.Finished {
				later.Same = append(later.Same, size)
			}
		}
	}
	return later, run
}

// examples has the built-in models for which examples/runs has a story with a partition.
var examples = []string{"raft", "paxos", "twopc", "crdt"}

// ReserveForLater records the reservation that the Later of a result's basis calls for, if any. The run may be nil.
func ReserveForLater(e *catalog.Entry, r *explorer.Result, run *explorer.Behaviour) {
	x := explorer.Reservation{Advice: "to choose when the partition begins, list the steps before it and a line " +
		"'partition a b | c' in a file, and ask with --story FILE in place of --partition"}
	if original := cmp.Or(e.Original, e); shipped.Is(original) && slices.Contains(examples, original.Name) {
		x.Advice = "to choose when the partition begins, edit the story examples/runs/partition-" + original.Name +
			".txt of mcheck's repository, and ask with --story FILE in place of --partition"
	}
	switch later := r.Basis.Later; {
	case later == nil || len(later.Same) > 0:
		return
	case later.Differs != nil:
		x.Kind, x.Text = reservation.PartitionBeginsLater, "it depends on when the partition begins"
	default:
		x.Kind = reservation.PartitionOnlyFromStart
		x.Text = "a partition that begins later may give another answer, since that search did not finish"
	}
	r.Reserve(x, run)
}

// Checker runs one search.
type Checker = func(
	context.Context, *catalog.Entry, catalog.Constants, explorer.CheckOptions,
) (*explorer.Result, error)

// ErrLater means that the searches without the cut do not give the stored results.
var ErrLater = errors.New("the search without the partition has another result")

// ConfirmLater repeats what a stored answer says about a later partition. It is given the repeated result with the cut.
// It returns the run with the other answer, if there is one.
func ConfirmLater(
	ctx context.Context, check Checker, e *catalog.Entry, cut *search.Result, later *answer.Later,
) (*explorer.Behaviour, error) {
	a, err := answeringAt(e, cut.Constants)
	if err != nil || !a.cutsFromStart() {
		return nil, cmp.Or(err, ErrLater)
	}
	whole, o := a.uncut(), cut.Options
	o.MaxStates, o.Fingerprints = 2*max(o.MaxStates, laterStates, fittedStates), ""
	o.Continue, o.Certify = false, false // each search chooses its own certificate
	o.Liveness, o.SparseLiveness, o.EarlyLiveness = false, false, false
	searchAt := func(values map[string]int) (*explorer.Result, error) {
		at, err := whole.Constants(values, cut.Constants.Bug)
		if err != nil {
			return nil, err
		}
		return check(ctx, whole, at, o)
	}
	if len(later.Same) > 0 && !maps.Equal(later.Same[0].Values, cut.Constants.Values) {
		return nil, ErrLater
	}
	for _, size := range later.Same {
		r, err := searchAt(size.Values)
		if err != nil || !r.Ledger.Exhausted || runOf(r) != nil || !Confirms(e, cut.Result, r) {
			return nil, cmp.Or(err, ErrLater)
		}
	}
	if later.Differs == nil {
		return nil, nil
	}
	if later.Steps != nil {
		o.From, o.NoReduction, o.MaxStates = later.Steps, true, 1
	}
	r, err := searchAt(later.Differs)
	if err != nil || runOf(r) == nil && !reachesMore(a.asked.Question, cut.Result, r) {
		return nil, cmp.Or(err, ErrLater)
	}
	return runOf(r), nil
}
