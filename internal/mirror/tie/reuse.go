package tie

import (
	"context"

	"github.com/mcheck/mcheck/internal/check/reuse"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror"
)

// tieAll compares the sides for each proof, unless an earlier command has found them to agree. It keeps the whole
// checker but for its inputs, so that a new field cannot be forgotten.
func (c *checker) tieAll(ctx context.Context, effects map[string][]*variant.Effect) error {
	key := reuse.Key{Kind: reuse.Comparisons, Entry: c.entry}
	for _, d := range c.result.Proofs {
		key.Inputs = append(key.Inputs, d.Identity())
	}
	compare := func() (checker, error) {
		for _, d := range c.result.Proofs {
			if err := c.tie(ctx, d, effects[d.Module]); err != nil {
				return checker{}, err
			}
		}
		return c.withInputsOf(&checker{}), nil
	}
	after, err := reuse.Do(ctx, key, compare, func(after checker) bool { return after.result.Verdict == mirror.Agree })
	if err == nil {
		*c = after.withInputsOf(c)
	}
	return err
}

func (c *checker) withInputsOf(other *checker) checker {
	out := *c
	out.load, out.entry, out.cleared = other.load, other.entry, other.cleared
	out.result.Proofs = other.result.Proofs
	return out
}

// ownOrReuse returns the result of compare, unless an earlier command has found the sides to agree. The key has what
// the comparison reads of the solver's results.
func ownOrReuse(ctx context.Context, proofs []Proof, bug string, compare func() *Result) *Result {
	key := reuse.Key{Kind: reuse.Comparisons, Entry: proofs[0].Declared.Entry(), Inputs: []any{bug}}
	for _, p := range proofs {
		r := p.Result
		key.Inputs = append(key.Inputs,
			p.Declared.Identity(), r.Invariants(), r.Lemmas, r.Properties, r.ActionProperties, r.Sizes, r.Given, r.Free,
			p.OfEarlierRelease)
	}
	agrees := func(r *Result) bool { return r.Verdict == mirror.Agree && r.Uncovered == nil }
	r, _ := reuse.Do(ctx, key, func() (*Result, error) { return compare(), nil }, agrees) // only compute can fail
	return r
}
