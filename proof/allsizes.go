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
func (s *Step) citeAllSizes(words string) error {
	for name := range strings.SplitSeq(strings.TrimSuffix(strings.TrimPrefix(words, markAllSizes), "."), ",") {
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
