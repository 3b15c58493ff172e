package search

// This file puts together the three answers about an edit. A search ends at its first failure, so each answer is read
// from the search that has decided it, and not from the verdict.

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/variant"
)

// Outcome is the short form of an answer. Its values appear in JSON.
type Outcome string

// The outcomes.
const (
	Yes  Outcome = "yes"
	No   Outcome = "no"
	Open Outcome = "undecided"
)

// Answer is what is known about one question on an edit.
type Answer struct {
	Outcome Outcome
	// Claim is a clause that states the answer. The size follows it.
	Claim string
	// At is the size that the claim is about. It is nil if the claim needs none.
	At *catalog.Constants
}

// Text returns the claim with its size. The function where words a size as a phrase, such as "with --nodes 5".
func (a Answer) Text(where func(catalog.Constants) string) string {
	if a.At == nil {
		return a.Claim
	}
	return a.Claim + " " + where(*a.At)
}

// Answers says whether an edit is safe, whether it makes progress, and whether its original's proof still applies.
// The check, prove and report all print these. The last two commands replace an answer only if they know more.
type Answers struct {
	Safety, Progress, Proof Answer
}

// WithFlags returns the function for [Answer.Text] that names a size by the flags which select it.
func WithFlags(e *catalog.Entry) func(catalog.Constants) string {
	return func(c catalog.Constants) string { return "with " + exposure(e, variant.Given(e, c)) }
}

// OfUnsafe returns the answers about an edit that violates one of the promises of its protocol.
func OfUnsafe(property string, at catalog.Constants) *Answers {
	return &Answers{
		Safety:   Answer{No, property + " is violated", &at},
		Progress: Answer{Outcome: Open, Claim: "not checked, since the edit is not safe"},
		Proof:    Answer{Outcome: No, Claim: "does not apply, since the edit is not safe"},
	}
}

// OfFalseLemma returns the answer about a proof that relies on a property which the edit makes false.
func OfFalseLemma(property string, at catalog.Constants) Answer {
	return Answer{No, "needs repair, because " + property + " is false", &at}
}

// OfBlocking returns the answer about an edit with a run that makes no progress.
func OfBlocking(at catalog.Constants) Answer { return Answer{No, "the edit can block", &at} }

// answer sets the answers of the result that decides a plan, if the request is a check of an edit as a whole.
func (p *Plan) answer(r *Result) {
	e, req := p.entry, &p.request
	selected := req.Properties != nil || req.Options.Properties != nil
	if !isEdit(e, p.at) || !req.maySplit(e) || selected || r.Shared != nil {
		return
	}
	for _, unsafe := range []*Result{r, p.harm} {
		if unsafe != nil && unsafe.Harmful(e) {
			r.Answers = OfUnsafe(unsafe.Violation().Property, unsafe.Constants)
			return
		}
	}
	r.Answers = &Answers{Safety: p.ofSafety(r), Progress: p.ofProgress(r), Proof: p.ofProof(r)}
}

// ofSafety answers for an edit that has violated no promise.
func (p *Plan) ofSafety(r *Result) Answer {
	for _, s := range []*Result{r.promised, r, p.parts[0].result} {
		if s == nil || !s.Ledger.Exhausted || s.Withdrawn || !s.checksSafety() || InProgressForm(p.entry, s.Constants) {
			continue
		}
		if r.violatesSafety() || p.harm != nil { // such a property often fails in a smaller cluster than a promise does
			return Answer{Open, "undecided, although the protocol's own guarantees hold", &s.Constants}
		}
		return Answer{Yes, "no violation", &s.Constants}
	}
	return Answer{Outcome: Open, Claim: "undecided, since no search for it has finished"}
}

// checksSafety reports whether the search of a result has checked any safety property.
func (r *Result) checksSafety() bool { return len(r.Ledger.Properties) > 0 }

// violatesSafety reports whether the first violation of a result is of a safety property, supporting or not.
func (r *Result) violatesSafety() bool {
	return r.Violation() != nil && r.Violation().Kind == explorer.Safety
}

func (p *Plan) ofProgress(r *Result) Answer {
	e, searched := p.entry, r.Progress
	holdsIn := func(live *Result) Answer {
		condition := cmp.Or(PremisesOf(e, live.Constants).Condition(), "scheduling is fair")
		return Answer{Outcome: Yes, Claim: "no run blocks if " + condition + ", as searched", At: &live.Constants}
	}
	switch {
	case r.Violation() != nil && !r.violatesSafety():
		return OfBlocking(r.Constants)
	case searched.Blocks() != nil:
		return OfBlocking(searched.Blocks().Constants)
	case r.unseenInProgress:
		return Answer{Outcome: Open, Claim: "undecided, because the edit changed no step in the search for progress"}
	case r.Live != nil:
		return holdsIn(r.Live.Result)
	case r.heldVacuously():
		return Answer{Outcome: Open, Claim: "undecided: " + noPremise}
	case r.heldTemporal():
		return holdsIn(r)
	case searched == nil:
		return Answer{Outcome: Open, Claim: "not checked, so the edit may block"}
	case !searched.Claimed:
		return Answer{Outcome: Open, Claim: "not checked, since " + e.Original.Name + " has no property for it"}
	case searched.Unseen && r.missesEdit(): // the headline says that nothing has changed
		return Answer{Outcome: Open, Claim: "no run was found that blocks"}
	case searched.Unseen:
		return Answer{Outcome: Open, Claim: "undecided, because the edit changed no step in the search for progress; " +
			"it needs a written argument"}
	case searched.Result == nil:
		return Answer{Outcome: Open, Claim: "the search for it gave no verdict about the edit"}
	case searched.Result.Verdict != explorer.Holds:
		return Answer{Outcome: Open, Claim: "undecided: " + searched.Result.Reason}
	}
	return holdsIn(searched.Result)
}

func (p *Plan) ofProof(r *Result) Answer {
	for _, failed := range []*Result{r.FalseLemma, r, p.harm} {
		if failed != nil && failed.violatesSafety() {
			return OfFalseLemma(failed.Violation().Property, failed.Constants)
		}
	}
	if p.entry.Proof == nil {
		return Answer{Outcome: Open, Claim: "this model has no written proof"}
	}
	if r.Ledger.Exhausted && variant.Lemmas(p.entry, r.Constants) != nil {
		return Answer{Outcome: Open, Claim: "no false lemma was found so far (the command prove checks more)"}
	}
	return Answer{Outcome: Open, Claim: "not checked (use the command prove)"}
}

// reserveLemma records the supporting property that an edit has made false.
func (p *Plan) reserveLemma(r *Result) {
	outdated := p.request.inquiry.outdated
	failed := cmp.Or(outdated, p.request.inquiry.falseLemma)
	if failed == nil {
		return
	}
	name := failed.Violation().Property
	if r.Harmful(p.entry) {
		if outdated != nil {
			r.Ledger.Notes.Add(reservation.Explanation, name+" fails too, but only the proof relies on that property")
		}
		return
	}
	r.FalseLemma, r.Cleared = failed, nil
	switch {
	case r.Verdict == explorer.Violated: // beside a violation, the answer on the proof is enough
	case outdated == nil:
		r.reserve(reservation.ProofNeedsRepair, "the proof needs repair, since "+name+" is false", name)
	default:
		flags := strings.TrimSpace(Flags(p.entry, variant.Given(p.entry, failed.Constants)) + " --property " + name)
		r.Reserve(explorer.Reservation{
			Kind: reservation.PropertyNeedsUpdate,
			Text: "the property " + name + " needs an update, since the edit makes it false",
			Advice: name + " is no guarantee of the protocol, and only supports the proof; see why it fails with " + flags +
				", and then change that property or your edit",
			Undecided: []string{name},
		}, nil)
	}
}

// reserveDisabled records the actions of the original that never change the state in an edited copy which holds. The
// copy may then be safe only because it leaves out a part of the protocol.
func (p *Plan) reserveDisabled(ctx context.Context, r *Result) {
	if r.Edit == nil || !r.Edit.Effect.Seen() || r.Progress.Blocks() != nil {
		return
	}
	isExcludedByBound := func(action string) bool {
		return slices.ContainsFunc(r.Ledger.Bounds, func(c explorer.Cut) bool { return c.Action == action && c.Steps > 0 })
	}
	var disabled []string
	if unused := slices.DeleteFunc(slices.Clone(r.Ledger.NeverEnabled), isExcludedByBound); len(unused) > 0 {
		disabled = variant.TakenByOriginal(ctx, p.entry, r.Constants, unused)
	}
	// An action is as good as disabled if it is still enabled, but has lost the steps that change the state.
	for _, a := range r.Result.Coverage.Actions {
		f := r.Edit.Effect
		if a.Enabled > 0 && a.New == 0 && f.Concerns(a.Name) && !slices.Contains(f.Taken, a.Name) {
			disabled = append(disabled, a.Name)
		}
	}
	if m := variant.Build(p.entry, r.Constants); m != nil {
		disabled = slices.DeleteFunc(disabled, func(action string) bool { return m.MayBeUnused[action] })
	}
	if len(disabled) > 0 {
		r.Reserve(explorer.Reservation{
			Kind: reservation.ActionDisabled, Text: "the edit disables every step of " + strings.Join(disabled, " and "),
			Advice: fmt.Sprintf("if the variant does not need an action, list it in the model, as in "+
				"MayBeUnused: map[string]bool{%q: true}", disabled[0]),
		}, nil)
	}
}
