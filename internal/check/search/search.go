package search

import (
	"context"
	"iter"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Request describes a check.
type Request struct {
	Options explorer.CheckOptions // Small and SmallName are chosen by Run
	Model   spec.Checkable        // the model at the constants, if the caller has built it
	Seeds   *Seeds                // repeats a simulation; optional

	// What the user asked for, to which the notes refer. Options may differ, as for a bug that violates liveness.
	Liveness   bool
	Properties []string
	Selected   bool   // some properties are left out although none is named, as with --liveness=false
	Command    string // checks the model, given its flags; a result may suggest it

	// How far Decide may go.
	Fixed    map[string]int      // the constants that the user has chosen
	Pinned   bool                // no other sizes are wanted, as in a sweep
	Shortest bool                // a long search must not be given up for a run that may be longer
	Further  func(first *Result) // is called before each further search for a question; optional
	Interim  func(early *Result) // is called with a finding that precedes the search for safety; optional
	Thorough *Thorough           // optional
	Blind    bool                // the verdict must not tell whether a bug is switched on
	HandedIn bool                // the answer goes into a report or a proof, so an edit is searched for longer
	// Blocking also looks for a run in which a safe edit blocks, although no temporal property is asked for. Such a run
	// becomes the result.
	Blocking bool
	Waiting  Waiting
	Prover   Prover // may end a long search of a built-in model; optional

	stops   *stops   // set by Decide
	inquiry *inquiry // set by Decide
	panics  *panics  // set by Decide

	// anySize lets further searches go beyond the typed bounds and numbers of nodes. See [Plan.isPlain].
	anySize bool

	// beforeCertificate is called if the search that precedes a costly certificate is given up. It may be nil.
	beforeCertificate func()
}

// Result is the result of a check, with what is needed to repeat it.
type Result struct {
	*explorer.Result
	Constants catalog.Constants
	Options   explorer.CheckOptions // of the search that gave the result

	// Decide sets these.
	Coverage *Coverage // nil unless Request.Thorough has run
	Shared   []string  // the violated properties that fail without the edit or the bug too
	Unfair   []Unfair
	// Uncompared has the temporal properties of which it is not known whether the partition alone violates them.
	Uncompared []string
	// Cleared has the size at which the check of a copy began, if it had all default properties and budgets, and holds.
	Cleared []catalog.Constants
	// Plain reports that this is the result of the check of a copy without flags, which prove and report rely on.
	Plain bool
	Live  *Live // nil unless progress holds too, at other constants
	// Edit says what the edit of a copy that holds does. It is nil for any other result.
	Edit *variant.Outlook
	// Progress is what the searches of Request.Blocking have found; see [Progress]. It is nil if they have not run.
	Progress *EditProgress
	// Smaller is a size that holds, and has the failures of one that was too large to finish. It may be nil.
	Smaller *catalog.Constants
	// Searched has the sizes at which an edit was searched in vain. It is nil if the edit violates a promise.
	Searched Searched
	// Answers sums up what is known of an edit. It is nil for any other model, and if the user has named properties.
	Answers *Answers
	// FalseLemma is a search that has violated a supporting property, or nil. If it is set, the options may name the
	// other properties, although the user has not selected them.
	FalseLemma *Result
	// Gaps has the known bugs that the size cannot expose. It is nil unless a correct protocol holds.
	Gaps *Gaps
	// Theorem is the proof that has ended a search for the model's own properties, or nil.
	Theorem *Theorem
	// Origin is the search that has led to a result which only replays one run: the long search that was given up for
	// the run, or the plain check that has found it. It is nil for any other result.
	Origin *Result

	// Entry is set if the result is about another entry than the request: the same model without its partition.
	Entry *catalog.Entry

	Withdrawn bool // the search has finished, but a later check was stopped: see Withdraw

	// promised is the search of the promises that has followed a lesser violation at the same size, or nil.
	promised *Result
	// unseenInProgress reports that the edit was not seen to take effect in the search of Live.
	unseenInProgress bool
	// seenElsewhere reports that the edit takes effect only at another size, whose search for safety has finished.
	seenElsewhere bool
	// dependsOnNumbers reports that progress is undecided, because the edit singles out a term or a ballot.
	dependsOnNumbers bool
	// failure is a further search with a run that fails, or nil. See [Result.Judged].
	failure *Result
	// searched is the result that this one has replaced as its failure, or nil.
	searched *Result
}

// Run checks an entry at the given constants only, and adds notes to the ledger. An edited copy that holds is searched
// again if its reductions may hide the edit. A verdict for a user comes from [Decide].
func Run(ctx context.Context, e *catalog.Entry, constants catalog.Constants, req Request) (*Result, error) {
	r, err := req.run(ctx, e, constants, false)
	r.withdrawUnreached(e)
	r.withdrawRenumbered(ctx, e)
	return r, err
}

// run is Run. If elsewhere is set, a violation at other constants may make the second search unnecessary.
func (req Request) run(
	ctx context.Context, e *catalog.Entry, constants catalog.Constants, elsewhere bool,
) (*Result, error) {
	err := req.complete(e, constants)
	if err != nil {
		return nil, err
	}
	r := &Result{Constants: constants, Options: req.Options}
	if elsewhere && req.certifiesAtOnce(ctx, e, constants) {
		r.Options.Certify = true
	}
	if req.Seeds != nil {
		r.Result, err = req.Seeds.run(ctx, req.Model, &r.Options)
		omitWork(e, r.Result)
	} else {
		err = req.search(ctx, e, r)
	}
	if err == nil && r.Options.Cluster == nil && r.reductionsMayHideEdit(e) {
		if elsewhere { // only a broken promise skips the certificate, so whatever holds still has one
			if harm := req.orListed(ctx, e, r, r); harm != r {
				return harm, nil
			}
		}
		if elsewhere && req.Waiting.Unconfirmed != nil {
			req.Waiting.Unconfirmed(r)
		}
		r.Options.Certify, r.Options.Level = true, nil
		r.Options.Checkpoints = nil // a checkpoint cannot store a certificate
		err = req.search(ctx, e, r)
	}
	if err != nil {
		return nil, err
	}
	if r.reductionsMayHideEdit(e) { // the ranks of a cluster cannot collect a certificate
		r.Reserve(explorer.Reservation{
			Kind:   reservation.UncertifiedReductions,
			Text:   "the search drops messages that " + e.Original.Name + " ignores, and the edit may not",
			Advice: "that was checked only at smaller constants; confirm it on one machine with --certify",
		}, nil)
	}
	req.stops.note(r)
	if isOwnCheck(e) {
		Advise(ctx, req.Model.Untyped(), r.Result)
	}
	if req.Liveness {
		UncheckedLiveness(e, constants, r.Result, req.Command)
	}
	req.annotate(e, r)
	return r, nil
}

// runOnce is Run, but it never repeats the search to certify its reductions.
func runOnce(ctx context.Context, e *catalog.Entry, at catalog.Constants, req Request) (*Result, error) {
	if err := req.complete(e, at); err != nil {
		return nil, err
	}
	r := &Result{Constants: at, Options: req.Options}
	if err := req.search(ctx, e, r); err != nil {
		return nil, err
	}
	req.stops.note(r)
	req.annotate(e, r)
	return r, nil
}

// Once runs exactly one search, with a certificate and without notes. Its verdict is that of the search alone.
func Once(
	ctx context.Context, e *catalog.Entry, constants catalog.Constants, opts explorer.CheckOptions,
) (*explorer.Result, error) {
	req := Request{Options: opts}
	if err := req.complete(e, constants); err != nil {
		return nil, err
	}
	return check(ctx, e, constants, req.Model, &req.Options)
}

func (req *Request) complete(e *catalog.Entry, constants catalog.Constants) (err error) {
	if req.Model == nil {
		if req.Model, err = Make(e, constants); err != nil {
			return err
		}
	}
	if isOwnCheck(e) && len(e.Bugs) > 0 {
		req.Options.Bugs = withBugs(e, constants)
	}
	return Certificate(e, constants, req.Model, &req.Options)
}

// withBugs yields the model with each of its declared bugs, at the given constants.
func withBugs(e *catalog.Entry, at catalog.Constants) iter.Seq[spec.Checkable] {
	return func(yield func(spec.Checkable) bool) {
		for _, bug := range e.Bugs {
			if broken, err := Make(e, at.WithBug(bug.Name)); err == nil && broken != nil && !yield(broken) {
				return
			}
		}
	}
}

// Certificate sets the smaller constants at which the reductions of a model are certified, if it uses any.
func Certificate(e *catalog.Entry, at catalog.Constants, model spec.Checkable, opts *explorer.CheckOptions) error {
	if e.Small == nil || len(model.Untyped().Reductions()) == 0 || opts.NoReduction {
		return nil
	}
	if catalog.AskedOf(e) != nil {
		return certifyQuestion(e, at, model, opts)
	}
	small := e.Small(at).WithBug(at.Bug)
	less := maps.Clone(small.Values)
	maps.DeleteFunc(less, func(name string, v int) bool { return v == at.Values[name] })
	opts.SmallName = explorer.SameConstants
	if len(less) > 0 {
		opts.SmallName = Flags(e, less) + " only"
	}
	smallModel, err := Make(e, small)
	if err != nil {
		return err
	}
	opts.Small = certificatesOf(e, small).Of(smallModel)
	return nil
}

var violationClasses = map[explorer.BehaviourKind]outcome.Class{
	explorer.Safety: outcome.Safety, explorer.Liveness: outcome.Liveness,
	explorer.Deadlock: outcome.Deadlock, explorer.Unreachable: outcome.Unreachable,
}

// Class classifies the result of a search of m. Of several violations, the most serious one decides.
//
// If a TLA+ module violates only a PROPERTY about steps or initial states, the class is Liveness: TLC exits with that
// status, and scripts that call it rely on that.
func Class(r *explorer.Result, m *machine.Machine) outcome.Class {
	switch r = r.Judged(); r.Verdict {
	case explorer.Holds, explorer.Shown:
		return outcome.Success
	case explorer.NotShown:
		return outcome.Unreachable
	case explorer.Incomplete:
		return outcome.Incomplete
	}
	if len(r.Violations) > 0 && ofPostcondition(r.Violations[0]) {
		return outcome.Assumption // as in TLC
	}
	class := outcome.Failed
	for _, v := range r.Violations {
		class = outcome.OfModels.Worse(class, violationClasses[v.Kind])
	}
	ofInvariant := func(v *explorer.Behaviour) bool {
		if v.Property == explorer.AssertProperty {
			return true
		}
		return slices.ContainsFunc(m.Properties, func(p machine.PropertyInfo) bool {
			return p.Name == v.Property && p.Kind == machine.KindInvariant && !p.Initial
		})
	}
	if class == outcome.Safety && m.Interpreted != nil && !slices.ContainsFunc(r.Violations, ofInvariant) {
		return outcome.Liveness
	}
	return class
}

// Fairness finds the fairness that a temporal property needs at the given constants. Its verdict has the safeguards of
// any other search.
func Fairness(
	ctx context.Context, e *catalog.Entry, at catalog.Constants, property string, req Request,
) (*explorer.FairnessNeeds, *Result, error) {
	needs, err := explorer.MinimalFairness(ctx, req.Model, property, req.Options.Options)
	if err != nil {
		return nil, nil, err
	}
	r := &Result{Result: needs.Result, Constants: at, Options: req.Options}
	r.withdrawUnreached(e)
	r.withdrawRenumbered(ctx, e)
	r.CompareViolations(ctx, e)
	r.Qualify(e, true)
	if r = r.Judged(); r.Verdict != explorer.Holds {
		needs.Minimal, needs.Unneeded = nil, nil
	}
	needs.Result = r.Result
	return needs, r, nil
}
