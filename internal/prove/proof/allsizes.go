package proof

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
)

const markAllSizes = "ALL SIZES:"

var qualifiedName = regexp.MustCompile(`^\w+!\w+$`)

// Induction is a part of the induction by which a solver proves the lemmas of a module.
type Induction struct {
	Module string
	Case   string // an action, "Init" for the initial states, or "" for all cases
}

var citedInduction = regexp.MustCompile(`^` + markAllSizes + `\s*(\w+) by induction(?:, (.+?))?\.?$`)

// citeInduction returns the paragraph that cites a case of a module's induction, or all cases if the name is empty.
func citeInduction(module, name string) string {
	return markAllSizes + " `" + strings.TrimSuffix(module+" by induction, "+name, ", ") + "`."
}

// citeAllSizes reads a paragraph such as ALL SIZES: `TwoPhaseProof!CommitSent`, `TwoPhaseProof!AbortSent`.
// It may end with a restriction, such as ", for the voting rules". It also reads a paragraph of citeInduction.
func (s *Step) citeAllSizes(words string) error {
	if m := citedInduction.FindStringSubmatch(words); m != nil {
		s.Induction = &Induction{Module: m[1], Case: m[2]}
		return nil
	}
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

// ProvedByInduction returns the invariants, each as Module!Name, of the induction that the step cites. It returns nil
// unless the solver has proved that induction, with the cited case. The summary may be nil.
func (s *Step) ProvedByInduction(solved *allsizes.Summary) []string {
	if s.Induction == nil || solved == nil {
		return nil
	}
	for _, r := range solved.Proofs {
		hasCase := slices.Contains(append([]string{"", initial}, r.Actions...), s.Induction.Case)
		if r.Module == s.Induction.Module && hasCase && s.root().isAboutLemmasOf(r) {
			return allsizes.Summarize("", "", r).Proves()
		}
	}
	return nil
}

// isAboutLemmasOf reports whether a claim cites all lemmas of a solver's proof and nothing that it leaves unproved, or
// else cites nothing. A module may gain or lose a lemma after the claim is written, and its cases are then about
// another invariant than those of the claim.
func (s *Step) isAboutLemmasOf(r *allsizes.Result) bool {
	var cited []string
	for _, stating := range s.Equivalents() {
		for _, name := range stating.AllSizes {
			if own, ok := strings.CutPrefix(name, r.Module+"!"); ok {
				cited = append(cited, own)
			}
		}
	}
	omits := slices.ContainsFunc(citable(r, r.Lemmas), func(name string) bool { return !slices.Contains(cited, name) })
	whole := !omits || slices.Contains(cited, catalog.Inv)
	return cited == nil || whole && len(citable(r, cited)) == len(cited)
}

// Equivalents returns the steps that state all that s does: s itself and, if it has one, its Q.E.D. step.
func (s *Step) Equivalents() []*Step {
	if k := slices.IndexFunc(s.Steps, (*Step).concludes); k >= 0 {
		return append([]*Step{s}, s.Steps[k].Equivalents()...)
	}
	return []*Step{s}
}
