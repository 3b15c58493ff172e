package proof

import (
	"context"
	"crypto/sha256"
	"reflect"
	"runtime"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/reuse"
)

// decideOrReuse is decide, but it may reuse an outcome that has no counterexample.
func (c *checker) decideOrReuse(ctx context.Context, o catalog.Obligation, in *instance) (Outcome, error) {
	decide := func() (Outcome, error) { return c.decide(ctx, o, in) }
	if c.document.SelfContained() { // its text is refreshed from the runs
		return decide()
	}
	constructor := runtime.FuncForPC(reflect.ValueOf(in.make).Pointer()).Name() // an inherited proof may wrap it
	key := reuse.Key{Kind: reuse.Obligations, Entry: c.entry, Inputs: []any{
		o.Name(), in.words, in.constants, in.From, constructor, c.opts.MaxStates, c.opts.AsSearched,
		sha256.Sum256(c.document.source),
	}}
	// The other properties of a search decide which reductions it uses, and so its count.
	for _, other := range c.asked() {
		for _, s := range c.scopes(other) {
			if c.words(s) == in.words {
				key.Inputs = append(key.Inputs, other.Name(), s.From)
			}
		}
	}
	return reuse.Do(ctx, key, decide, func(out Outcome) bool {
		unreachable := out.Witness && out.Verdict == Fails // an example of an original need not exist in its copy
		return (out.Verdict == Holds || unreachable) && c.warnings == nil
	})
}
