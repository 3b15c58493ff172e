package tie

// This file says what the tests have shown of the Go model. No sample proves that it agrees with its module, so these
// sentences follow a solver's theorem wherever that appears.

import (
	"maps"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/prove/inherit"
)

// Instances returns the constants of Sizes.
func (r *Result) Instances() (all []catalog.Constants) {
	for _, s := range r.Sizes {
		all = append(all, s.Constants)
	}
	return all
}

// Findings returns Tested, and a sentence for each violation in Uncovered. The result may be nil.
func (r *Result) Findings() []string {
	if r == nil {
		return nil
	}
	all := slices.Clone(r.Tested)
	for _, v := range r.Uncovered {
		all = append(all, "Outside the proved properties, "+v.Reason+".")
	}
	return all
}

// tested says where the Go model agreed with the modules of some proofs, and what those tests left out.
func (c *checker) tested(modules ...string) []string {
	agreement := "That the Go model agrees with module " + strings.Join(modules, " and module ") + " is tested, not proved"
	if len(c.entry.Params) > 0 { // otherwise the model has only one instance
		agreement += "; the largest instances were " + inherit.Largest(c.entry, c.result.Instances())
	}
	all := []string{agreement + "."}
	if idle := c.idleActions(); idle != nil {
		all = append(all, "These actions never ran in the tests, or changed nothing: "+strings.Join(idle, ", ")+".")
	}
	if len(c.excluded) > 0 {
		titles := slices.Sorted(maps.Keys(c.excluded))
		all = append(all, "The proof does not cover `"+strings.Join(titles, "`, `")+"`.")
	}
	return all
}

// idleActions names the actions of the Go model of which no step was compared.
func (c *checker) idleActions() (names []string) {
	for _, at := range c.result.Instances() {
		for _, a := range variant.Build(c.entry, at).Actions {
			if a != nil && !c.taken[a.Name] && !slices.Contains(names, a.Name) {
				names = append(names, a.Name)
			}
		}
	}
	return names
}
