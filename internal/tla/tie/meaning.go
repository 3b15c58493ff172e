package tie

// This file checks that an edit which changes what a property means was made in the module too.

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/model/variant"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla/mirror"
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
	used := usedBy(modules(c.entry), slices.Concat(proved, []string{"Inv"}))
	for _, change := range variant.Of(c.entry).In(variant.Module) {
		if slices.Contains(used, change.Within) {
			return nil
		}
	}
	return c.end(mirror.Incomplete, "the edit changes the meaning of %s in `%s`, but no definition that the properties "+
		"of module %s use was edited", strings.Join(f.Redefined, ", "), c.title(f.Constants), d.Module)
}

var (
	identifier = regexp.MustCompile(`\w+`)
	statement  = regexp.MustCompile(`^(THEOREM|LEMMA|ASSUME|----|====)`) // ends a definition
	comment    = regexp.MustCompile(`(?s:\(\*.*?\*\))|\\\*.*`)
)

// usedBy returns some definitions and the names that they use, directly or not, in any of the modules.
func usedBy(texts map[string]string, names []string) []string {
	mentions := map[string][]string{}
	for _, text := range texts {
		current := ""
		for line := range strings.Lines(comment.ReplaceAllString(text, "")) {
			if m := definition.FindStringSubmatch(line); m != nil {
				current = m[1]
			} else if statement.MatchString(line) {
				current = ""
			}
			mentions[current] = append(mentions[current], identifier.FindAllString(line, -1)...)
		}
	}
	for k := 0; k < len(names); k++ {
		for _, name := range mentions[names[k]] {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}
