package proof

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const markAllSizes = "ALL SIZES:"

var qualifiedName = regexp.MustCompile(`^\w+!\w+$`)

// citeAllSizes reads a paragraph such as ALL SIZES: `TwoPhaseProof!CommitSent`, `TwoPhaseProof!AbortSent`.
// It may end with a restriction, such as ", for the voting rules".
func (s *Step) citeAllSizes(words string) error {
	names, only, restricted := strings.Cut(strings.TrimSuffix(strings.TrimPrefix(words, markAllSizes), "."), ", for ")
	if restricted {
		s.AllSizesFor = only
	}
	for name := range strings.SplitSeq(names, ",") {
		if name = strings.TrimSpace(name); !qualifiedName.MatchString(name) {
			return fmt.Errorf("%s: %.60q: expected %s followed by names such as `Module!Lemma`",
				s.Path(), words, markAllSizes)
		}
		s.AllSizes = append(s.AllSizes, name)
	}
	return nil
}

// AllSizes returns the steps that cite invariants for all sizes, in order.
func (d *Document) AllSizes() (steps []*Step) {
	for _, claim := range d.Claims {
		claim.all(func(s *Step) {
			if len(s.AllSizes) > 0 {
				steps = append(steps, s)
			}
		})
	}
	return steps
}

// ProvedBy reports whether the step cites invariants for all sizes, and all of them are among the proved ones.
func (s *Step) ProvedBy(proved []string) bool {
	missing := func(name string) bool { return !slices.Contains(proved, name) }
	return len(s.AllSizes) > 0 && !slices.ContainsFunc(s.AllSizes, missing)
}

// Equivalents returns the steps that state all that s does: s itself and, if it has one, its Q.E.D. step.
func (s *Step) Equivalents() []*Step {
	if k := slices.IndexFunc(s.Steps, (*Step).concludes); k >= 0 {
		return append([]*Step{s}, s.Steps[k].Equivalents()...)
	}
	return []*Step{s}
}
