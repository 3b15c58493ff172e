package tie

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror/lockstep"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// About reports whether a proof is about the form of the protocol that the constants select.
func About(e *catalog.Entry, d allsizes.Declaration, c catalog.Constants) bool {
	if !slices.Contains(allsizes.Modules(allsizes.Covering(e, c)), d.Module) || d.Conflicts(c) != nil {
		return false
	}
	about := e.Module().Proofs[d.Module].About
	return about == nil || about(c)
}

// effects returns the sizes of a proof's form at which the edit takes effect, or may do so unseen. There are none if
// that form lacks the edit.
func (c *checker) effects(ctx context.Context, d allsizes.Declaration) (all []*variant.Effect) {
	e := c.entry
	sizes := slices.DeleteFunc(append(variant.Sizes(e), c.deepSizes(d)...), func(at catalog.Constants) bool {
		return !About(e, d, at)
	})
	if variant.Unedited(e) && len(sizes) > 0 {
		return []*variant.Effect{{Constants: sizes[0], Kind: variant.None}}
	}
	for _, f := range variant.Survey(ctx, e) {
		if About(e, d, f.Constants) {
			all = append(all, f)
		}
	}
	for _, at := range sizes {
		f := variant.Compare(ctx, e, at, variant.Brief)
		if (f.Seen() || f.Kind == variant.Incomparable) && !slices.Contains(all, f) {
			all = append(all, f)
		}
	}
	if all != nil {
		return all
	}
	// Forms share their types, so a form that has a new field need not have the edit.
	for _, at := range sizes {
		f := variant.Compare(ctx, e, at, variant.Brief)
		if f.NewFields != nil && lockstep.WritesNewField(variant.Build(e, at), c.original(at)) {
			return []*variant.Effect{f}
		}
	}
	return nil
}

// isNovel reports whether one of the effects shows something that no earlier one does.
func isNovel(f *variant.Effect, all []*variant.Effect) bool {
	shows := func(earlier *variant.Effect) bool { return earlier.Includes(f) || !f.Seen() }
	return !slices.ContainsFunc(all[:slices.Index(all, f)], shows)
}
