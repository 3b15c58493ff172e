package gate

// This file extends the answer to a question to all sizes.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/model/tlafiles"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/question"
)

// claimTime is the default CPU time of the solvers for one claim. A claim that needs more is rarely proved at all.
const claimTime = 8 * time.Second

// repeatedClaimTime is that for a stored claim. It is generous, since a time-out leaves the claim unconfirmed. The
// invariants keep their usual time: with more, each tactic that fails would take longer.
const repeatedClaimTime = time.Minute

// ClaimRequest says how to prove the answer to a question.
type ClaimRequest struct {
	allsizes.Request // its Timeout is for all queries about the claim together
	Load             tlafiles.Loader
	// Repeat, unless it is nil, is a stored proof. Only its module, scope, theorems and lemmas are then used.
	Repeat *answer.Proof
}

// UnprovedError says why an answer stays bounded.
type UnprovedError struct {
	Why string
	// Inapplicable reports that no solver could prove such a question. Otherwise another one might.
	Inapplicable bool
	// Lacks reports that the proof is not about one of the requested properties.
	Lacks bool
}

func (e *UnprovedError) Error() string { return e.Why }

func inapplicable(format string, args ...any) error {
	return &UnprovedError{Why: fmt.Sprintf(format, args...), Inapplicable: true}
}

// TakesClaims reports whether an entry, or the one that it copies or asks about, gives its names meanings for a solver.
func TakesClaims(e *catalog.Entry) bool {
	if asked := catalog.AskedOf(e); asked != nil {
		e = asked.Base
	}
	hasMeanings := func(d allsizes.Declaration) bool { return d.Meanings() != nil }
	return slices.ContainsFunc(allsizes.Declared(cmp.Or(e.Original, e)), hasMeanings)
}

// Open reports whether the result of a question has neither a run nor a reason that decides it.
func Open(r *explorer.Result) bool {
	hasRun := func(b *explorer.Behaviour) bool { return len(b.Trace) > 0 }
	decided := r.Solution != nil && !r.Solution.Bounded
	return r.Witness == nil && !decided && !slices.ContainsFunc(r.Violations, hasRun)
}

// NeedsPartition reports whether the answer is known to differ without its partition. A proof ignores the partition,
// which only removes runs, so it would fail.
func NeedsPartition(r *explorer.Result) bool {
	return r.Basis != nil && r.Basis.Later != nil && r.Basis.Later.Differs != nil
}

// stated is a question in the terms of a proof.
type stated struct {
	proof    allsizes.Declaration
	meanings *catalog.Meanings
	*question.Claim
}

// Claimable returns nil if a solver can be asked about the question of an entry, and otherwise an *UnprovedError.
func Claimable(e *catalog.Entry, c catalog.Constants) error {
	_, err := state(e, c)
	return err
}

// state restates the question of an entry for each proof that can take it.
func state(e *catalog.Entry, c catalog.Constants) (claims []stated, err error) {
	asked := catalog.AskedOf(e)
	q, base := asked.Question, asked.Base
	switch {
	case !TakesClaims(e):
		return nil, inapplicable("model %s does not define the names in questions for a solver", e.Name)
	case c.Bug != "":
		return nil, inapplicable("the proved theorems are about the protocol without the bug")
	case base.Original != nil:
		return nil, inapplicable("the proved theorems are about the built-in model, and this is a copy")
	case q.Story != "":
		return nil, inapplicable("the proved theorems say nothing of what follows one story")
	case q.Moves() || q.Situation != "":
		return nil, inapplicable("a solver proves claims about all runs from the initial state, not about a given state")
	case len(q.Properties()) == 0:
		return nil, inapplicable("a claim needs --reach or --invariant")
	case len(q.Reach) > 0 && !q.HasOneGoal():
		return nil, inapplicable("a solver takes one --reach, or only invariants; ask one question at a time")
	}
	err = errors.New("the module of the proof does not cover these constants")
	for _, d := range allsizes.Answering(base, c) {
		for meanings := d.Meanings(); meanings != nil; meanings = narrower(meanings, c) {
			var claim *question.Claim
			if claim, err = question.Restate(e, c, meanings); err == nil {
				claims = append(claims, stated{d, meanings, claim})
			}
		}
	}
	if claims == nil {
		return nil, inapplicable("%v", err)
	}
	if !builtin.Unedited(base) { // only tests of the built-in models compare the meanings with the Go values
		return nil, inapplicable("the proved theorems are about the built-in model, and this program has changed it")
	}
	return claims, nil
}

func narrower(m *catalog.Meanings, c catalog.Constants) *catalog.Meanings {
	if m.Narrower == nil {
		return nil
	}
	return m.Narrower(c)
}

// ProveClaim proves that no run of any size reaches the goal of an entry's question, or violates its invariants. It is
// the only way to such a proof. Unless ctx has ended or the request is wrong, an error is an *UnprovedError.
func ProveClaim(ctx context.Context, e *catalog.Entry, c catalog.Constants, req ClaimRequest) (*answer.Proof, error) {
	claims, err := state(e, c)
	if err != nil {
		return nil, err
	}
	if req.Load == nil {
		return nil, &UnprovedError{Why: "this program cannot read TLA+"}
	}
	err = inapplicable("the module of the proof does not cover these constants")
	for _, claim := range claims {
		if req.Repeat != nil && (req.Repeat.Module != claim.proof.Module || req.Repeat.Scope != claim.meanings.Scope) {
			continue
		}
		var proof *answer.Proof
		proof, err = req.prove(ctx, catalog.AskedOf(e).Base, claim)
		if _, tryNext := errors.AsType[*UnprovedError](err); !tryNext {
			return proof, err
		}
	}
	return nil, err
}

// prove derives the claim first, since the proof of the invariants takes longer.
func (req ClaimRequest) prove(ctx context.Context, base *catalog.Entry, claim stated) (*answer.Proof, error) {
	derived, err := req.derive(ctx, claim)
	if err != nil {
		return nil, err
	}
	if lemma := claim.meanings.Lemma; lemma != "" { // the claim has assumed it
		assumed := stated{proof: claim.proof, Claim: &question.Claim{Text: question.ClaimName + " == " + lemma + "\n"}}
		if _, err := req.derive(ctx, assumed); err != nil {
			return nil, err
		}
	}
	invariants := Request{Request: req.Request, Load: req.Load, Proofs: []allsizes.Declaration{claim.proof}}
	invariants.StopAtFailure = true
	grant, err := Prove(ctx, base, invariants)
	if err != nil {
		return nil, err
	}
	r := grant.Solved().Proofs[0]
	if why := allsizes.WhyNot(ctx, r, nil); why != "" {
		return nil, &UnprovedError{Why: "it follows from the invariants of " + r.Module + ", but " + why}
	}
	return &answer.Proof{
		Module: r.Module, Theorems: derived.Theorems, Lemmas: derived.Lemmas, OfSteps: claim.OfSteps, Named: claim.Named,
		Scope: claim.meanings.Scope, Range: r.Range(), Assumptions: r.Assumptions, Solvers: r.Solvers,
		Text: claim.Text, Inductive: derived.Inductive,
	}, nil
}

// derive returns an error unless the claim follows from the invariants, and always has a value.
func (req ClaimRequest) derive(ctx context.Context, claim stated) (*allsizes.Derivation, error) {
	formula := allsizes.Claim{Name: question.ClaimName, Text: claim.Text, OfSteps: claim.OfSteps}
	if req.Repeat != nil {
		formula.Using = append(append([]string{}, req.Repeat.Theorems...), req.Repeat.Lemmas...)
		req.Timeout = cmp.Or(req.Timeout, repeatedClaimTime)
	}
	req.Timeout = cmp.Or(req.Timeout, claimTime)
	derived, err := claim.proof.Derive(ctx, req.Load, formula, req.Request)
	refusal, refused := errors.AsType[*source.Error](err)
	switch {
	case errors.Is(err, allsizes.ErrNoSolver):
		return nil, &UnprovedError{Why: err.Error()}
	case refused:
		return nil, &UnprovedError{Why: "a solver cannot read the question: " + refusal.Message}
	case err != nil:
		return nil, err
	case derived.Undefined:
		return nil, &UnprovedError{Why: `the expression may have no value in some state; test each index first, ` +
			`as in Len(x) >= k /\ x[k] > 0`}
	case derived.Cause == allsizes.OutOfTime:
		return nil, &UnprovedError{Why: "the solver did not derive it from the proved invariants within " +
			"--solver-timeout " + req.Timeout.String() + "; " + eitherCause}
	case !derived.Follows:
		return nil, &UnprovedError{Why: "the solver did not derive it from the proved invariants; " + eitherCause}
	}
	return derived, nil
}

const eitherCause = "the answer may differ at a larger size, or need another lemma"

// Settle adds to an open result of a question its proof for all sizes, or the reason why there is none.
func Settle(ctx context.Context, e *catalog.Entry, c catalog.Constants, r *explorer.Result, req ClaimRequest) error {
	basis := *cmp.Or(r.Basis, &answer.Basis{})
	if !Open(r) || basis.Proof != nil {
		return nil
	}
	if NeedsPartition(r) {
		basis.Unproved = "the proved theorems say nothing of a partition"
		r.Basis = &basis
		return nil
	}
	proof, err := ProveClaim(ctx, e, c, req)
	unproved, bounded := errors.AsType[*UnprovedError](err)
	switch {
	case ctx.Err() != nil:
		basis.Unproved = context.Cause(ctx).Error()
	case bounded:
		basis.Unproved = unproved.Why
	case err != nil:
		return err
	default:
		basis.Proof = proof
	}
	r.Basis = &basis
	return nil
}
