package plan

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/proof"
)

// Induction is the result of Induct.
type Induction struct {
	*induct.Result
	Constants catalog.Constants
	Notes     []string // on how the constants were chosen
}

// Outcome classifies the result.
func (r *Induction) Outcome() outcome.Outcome {
	class := map[induct.Verdict]outcome.Class{
		induct.Proved: outcome.Success, induct.Refuted: outcome.Safety, induct.Incomplete: outcome.Incomplete,
	}[r.Verdict]
	reason := r.Reason
	if class == outcome.Safety {
		reason = "an obligation has a counterexample"
	}
	return single(r.Model, "the invariant is inductive", class, reason)
}

// Induct checks that the lemmas are inductive. Unless opts limits the states or asks for samples, it chooses a size or
// a number of samples that it can finish.
func Induct(ctx context.Context, s Subject, opts induct.Options) (*Induction, error) {
	z := &sizer{Subject: &s, opts: opts}
	usual, chosen, err := z.choose(ctx)
	if err != nil {
		return nil, err
	}
	return z.induct(ctx, usual, chosen)
}

// induct checks the chosen instance. If that is not the usual one, a sample of the usual one must agree.
func (z *sizer) induct(ctx context.Context, usual, chosen instance) (*Induction, error) {
	opts := z.opts
	opts.Samples, opts.MaxSupport, opts.AssumeRanges = chosen.samples, z.supportLimit(chosen.proof), true
	result, err := z.check(ctx, chosen.proof, opts)
	if err != nil {
		return nil, err
	}
	if result.Verdict == induct.Proved && chosen.proof != usual.proof {
		chosen, result = z.confirm(ctx, usual, chosen, result, opts)
	}
	if result.Verdict == induct.Refuted && chosen.proof != usual.proof {
		if chosen, result, err = z.doubt(ctx, usual, chosen, result, opts); err != nil {
			return nil, err
		}
	}
	if err := unevaluable(result); err != nil {
		return nil, err
	}
	return &Induction{Result: result, Constants: chosen.constants, Notes: chosen.notes}, nil
}

// unevaluable returns the error of a lemma that has no value in a reachable state, unless another one is false there.
func unevaluable(r *induct.Result) (err error) {
	for _, x := range slices.Backward(r.Counterexamples) {
		if !x.Violates() {
			continue
		}
		if x.Fault == nil {
			return nil
		}
		err = fmt.Errorf("%w (while evaluating %s)", x.Fault, x.Row)
	}
	return err
}

// Size returns the constants at which Induct would check all states, and notes on how they were chosen. If Induct
// would reject the smaller size, the error wraps proof.ErrNotInductive or proof.ErrUndecided.
func Size(ctx context.Context, s Subject) (catalog.Constants, []string, error) {
	if s.Model.Enumerable() != nil {
		return s.Constants, nil, fmt.Errorf("%w: the state has maps, pointers or interfaces", proof.ErrUndecided)
	}
	z := &sizer{Subject: &s}
	usual, chosen, err := z.choose(ctx)
	// A written proof is checked seldom, so it is worth a wait to keep the size at which its lemmas were found.
	found := s.Model.Induction != nil && s.Model.DeclaredSpace() == nil && s.Model.Interpreted == nil
	if err == nil && found && chosen.proof != usual.proof && usual.affordable(ctx) {
		chosen = usual
	}
	switch {
	case err != nil || chosen.samples == 0:
	case s.Model.Interpreted == nil: // the lemmas of a Go model can still be checked on its reachable states
		err = fmt.Errorf("%w: there are too many type-correct states to check them all", proof.ErrUndecided)
	default:
		err = refuse("model %s has too many type-correct states to check them all; use smaller constants", s.Entry.Name)
	}
	if err != nil || chosen.proof == usual.proof {
		return chosen.constants, chosen.notes, err
	}
	r, err := z.induct(ctx, usual, chosen)
	switch {
	case err != nil || r.Mode != induct.Sampled:
	case r.Verdict == induct.Refuted:
		err = proof.ErrNotInductive
	default:
		err = fmt.Errorf("%w: the default size has too many states, and the model may not be meant for a smaller one",
			proof.ErrUndecided)
	}
	return chosen.constants, chosen.notes, err
}

// affordable reports whether the lemmas can be proved in about a minute. Check rejects a far larger instance at once.
func (i instance) affordable(ctx context.Context) bool {
	const maxStates = 12_000_000
	r, err := induct.Check(ctx, i.proof, induct.Options{MaxStates: maxStates, MaxSupport: 1, AssumeRanges: true})
	return err == nil && r.Verdict == induct.Proved
}
