package tie

// This file checks that an edit which changes what a property means was made in the module too.

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/internal/mirror/tlatext"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

// editedAlike ends the check if an edit changes the meaning of a property only at other constants than those at which
// the sides can be compared in random states, and the module's properties have not changed at all.
func (c *checker) editedAlike(ctx context.Context, d allsizes.Declaration, f *variant.Effect, proved []string) error {
	compared, err := c.entry.Stable().Constants(c.entry.Module().Instances[d.Module].Params, "")
	if err != nil {
		return err
	}
	if variant.Compare(ctx, c.entry, compared, variant.Careful).Redefined != nil {
		return nil
	}
	texts := modules(c.entry)
	used := tlatext.Read(texts, slices.Sorted(maps.Keys(texts))).Used("Inv " + strings.Join(proved, " "))
	for _, change := range variant.Of(c.entry).In(variant.Module) {
		if slices.Contains(used, change.Within) {
			return nil
		}
	}
	return c.end(mirror.Incomplete, "the edit changes the meaning of %s in `%s`, but no definition that the properties "+
		"of module %s use was edited", strings.Join(f.Redefined, ", "), c.title(f.Constants), d.Module)
}
