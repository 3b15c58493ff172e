package proof

// This file lets a write-up check the lemmas of a Go model in its reachable states, as if they were invariants.

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

type constructor = func(catalog.Constants) (spec.Checkable, error)

func lemmaNames(m *machine.Model) (names []string) {
	if m.Induction != nil {
		for _, l := range m.Induction.Lemmas {
			names = append(names, l.Name)
		}
	}
	return names
}

// withCitedLemmas adds an invariant for each lemma that an obligation claims of the reachable states.
func withCitedLemmas(build constructor, obligations []catalog.Obligation) constructor {
	return func(c catalog.Constants) (spec.Checkable, error) {
		model, err := build(c)
		if err != nil || model.Untyped().Induction == nil {
			return model, err
		}
		m := *model.Untyped()
		for _, l := range m.Induction.Lemmas {
			cites := func(o catalog.Obligation) bool { return o.Claim == catalog.ClaimHolds && o.Property == l.Name }
			states := func(p *machine.Property) bool { return p != nil && p.Name == l.Name }
			if slices.ContainsFunc(obligations, cites) && !slices.ContainsFunc(m.Properties, states) {
				m.Properties, model = append(slices.Clip(m.Properties), asInvariant(l)), &m
			}
		}
		return model, nil
	}
}

func asInvariant(l *machine.Lemma) *machine.Property {
	check := func(s unsafe.Pointer) error {
		for _, part := range l.Cases {
			if err := part.Check(s); err != nil {
				return err
			}
		}
		return nil
	}
	return &machine.Property{Name: l.Name, Doc: l.Doc, Kind: machine.KindInvariant, State: check, OnRequest: true}
}

// reachableInvariance writes the proof of Inv with a case for each action of the model. Inv consists of the lemmas and
// the invariants.
func (w *outliner) reachableInvariance(m *machine.Machine, lemmas []string, invariants []theorem) {
	for k, t := range invariants {
		if invariants[k].conjunct = true; !slices.Contains(lemmas, t.name) {
			lemmas = append(lemmas, t.name)
		}
	}
	var actions []string
	for _, a := range m.Actions {
		if !slices.Contains(actions, a.Name) {
			actions = append(actions, a.Name)
		}
	}
	w.text("## Lemma 1 (%s is an invariant)", w.inv)
	w.text("<!-- If your argument needs further lemmas, add them to Model.Induction. Then name them here, and give\n" +
		"each a paragraph like those at the end of this proof. -->")
	w.text("Let %s be the conjunction of %s. %[1]s is true in every reachable state.", w.inv, codeList("", lemmas))
	w.byCases(actions, "model")
	for _, name := range lemmas {
		w.text("  %s `%s`", markChecked, name)
	}
}
