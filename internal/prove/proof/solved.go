package proof

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/prove/statespace"
)

// This file writes the skeleton of a Go model whose lemmas are not checked by induction in Go. Its statements are
// checked in the reachable states, and any induction is the solver's.

// solvedSkeleton returns a write-up with a lemma for each of the solver's proofs, or else one for the lemmas in Go, and
// a theorem for each invariant.
func (c *checker) solvedSkeleton(in *instance, proofs []*allsizes.Result) (string, error) {
	m, err := in.model.Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		return "", err
	}
	w := new(outliner)
	c.introduce(w, in.words)
	var theorems []theorem
	for _, p := range m.Properties {
		if p.Kind == machine.KindInvariant {
			theorems = append(theorems, theorem{name: p.Name, meaning: inParentheses(p.Doc), checked: true})
		}
	}
	inGo := lemmaNames(in.model.Untyped())
	if len(proofs)+len(inGo)+len(theorems) == 0 {
		return "", fmt.Errorf("model %s: %w", c.entry.Name, statespace.ErrNoLemmas)
	}
	if w.inv = catalog.Inv; proofs == nil {
		w.reachableInvariance(m, inGo, theorems)
	}
	for k, r := range proofs {
		if len(proofs) > 1 {
			w.inv = catalog.Inv + fmt.Sprint(k+1)
		}
		w.solvedInvariance(k+1, r, inGo)
		theorems = withTheoremsOf(theorems, r, k+1, w.inv)
	}
	for k, t := range theorems {
		w.text("## Theorem %d (%s)", max(len(proofs), 1)+k+1, literal(t.name))
		quantifier, subject := c.quantifier(), ""
		if t.proof != nil {
			quantifier = "For all values of the constants that satisfy the assumptions, "
			subject = " of module " + literal(t.proof.Module)
		}
		w.text("%s`%s` is true in every reachable state%s%s.", quantifier, t.name, subject, t.meaning)
		w.theorem(t)
	}
	w.text("## %s", appendixTitle)
	return w.String(), nil
}

// theorem is an invariant of the model or of a module.
type theorem struct {
	name, meaning string
	checked       bool             // the Go model has it
	conjunct      bool             // it is a part of the Inv that was written from the Go model
	proof         *allsizes.Result // nil if the solver has not proved it
	lemma         int              // the number of the lemma about that proof
	inv           string           // and the name of its inductive invariant
}

// withTheoremsOf notes which theorems a proof covers, and adds the invariants that only its configuration has.
func withTheoremsOf(all []theorem, r *allsizes.Result, lemma int, inv string) []theorem {
	for _, name := range r.Properties {
		known := slices.ContainsFunc(all, func(t theorem) bool { return t.name == name })
		onlySupports := name == r.Lemmas[0] || slices.Contains(r.Conjunctions, name)
		if !known && !onlySupports {
			all = append(all, theorem{name: name})
		}
	}
	for k := range all {
		if t := &all[k]; t.proof == nil && slices.Contains(r.Invariants(), t.name) {
			t.proof, t.lemma, t.inv = r, lemma, inv
		}
	}
	return all
}

// solvedInvariance writes the proof of a module's inductive invariant, with a case for each action of the module.
func (w *outliner) solvedInvariance(number int, r *allsizes.Result, inGo []string) {
	w.text("## Lemma %d (%s is an invariant)", number, w.inv)
	w.text("Let %s be the conjunction of %s, as the module %s defines them. %[1]s is true in every reachable state.",
		w.inv, conjuncts(r.Lemmas), literal(r.Module))
	w.module = r.Module
	w.byCases(r.Actions, "module")
	for _, name := range inGo {
		if slices.Contains(r.Lemmas, name) {
			w.text("  %s `%s`", markChecked, name)
		}
	}
	w.citeProved("  ", r, r.Lemmas...)
}

// byCases writes the steps of an induction, none of which has a check of its own.
func (w *outliner) byCases(actions []string, owner string) {
	w.step(1, 1, w.inv+" is true in every initial state.", w.solvable(initial, markProof)...)
	w.step(1, 2, "ASSUME: "+w.inv+" is true before a step. PROVE: "+w.inv+" is true after it.")
	for k, action := range actions {
		w.step(2, k+1, "CASE: The step is `"+action+"`.", w.solvable(action, markProof)...)
	}
	w.coveredCases(len(actions), owner)
	w.conclusion(1, 3, "By <1>1 and <1>2, and induction on the number of steps.")
}

// theorem writes the proof of a theorem.
func (w *outliner) theorem(t theorem) {
	switch {
	case t.conjunct:
		w.text("%s By Lemma 1, since it is a conjunct of %s.", markProof, w.inv)
	case t.proof == nil:
		w.text(markProof)
	case slices.Contains(t.proof.Lemmas, t.name):
		w.text("%s By Lemma %d, since it is a conjunct of %s.", markProof, t.lemma, t.inv)
	default:
		w.text("%s <!-- Say why %s implies it, and cite Lemma %d. -->", markProof, t.inv, t.lemma)
	}
	if t.checked {
		w.text("%s `%s`", markChecked, t.name)
	}
	if t.proof != nil {
		w.citeProved("", t.proof, t.name)
	}
}

// citeProved writes a paragraph that cites those of the names that the solver has proved for more than one size.
func (w *outliner) citeProved(indent string, r *allsizes.Result, names ...string) {
	if names = citable(r, names); len(names) > 0 {
		w.text("%s%s %s.", indent, markAllSizes, codeList(r.Module+"!", names))
	}
}

// citable returns those of the names that the solver has proved for more than one size, and that a write-up can cite.
func citable(r *allsizes.Result, names []string) []string {
	proved := allsizes.Summarize("", "", r).Proves()
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		cited := r.Module + "!" + name
		return !slices.Contains(proved, cited) || !qualifiedName.MatchString(cited)
	})
}

func codeList(prefix string, names []string) string {
	return "`" + prefix + strings.Join(names, "`, `"+prefix) + "`"
}

// conjuncts lists the lemmas of a solver's proof. The first has no name if the solver has inferred the types.
func conjuncts(lemmas []string) string {
	const types = "the types of the variables"
	switch {
	case qualifiedName.MatchString("M!" + lemmas[0]):
		return codeList("", lemmas)
	case len(lemmas) == 1:
		return types
	}
	return types + " and " + codeList("", lemmas[1:])
}
