package question

// This file finds out whether a question may have another answer in the protocol than in its model.

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/model/answer"
	"github.com/mcheck/mcheck/internal/tla/govalue"
)

func (a *answering) Dependence() (d answer.Dependence) {
	numeric := a.given != nil && a.given.x.readsNumbers()
	for _, p := range a.parts {
		d.Steps = d.Steps || p.predicate.ofSteps
		numeric = numeric || p.predicate.x.readsNumbers()
	}
	// A model does not declare which of its numbers are ranks, so any of them may be.
	if ranks := a.model.Ranks; ranks != nil && numeric {
		d.Renumbered, d.Unranked = ranks.Of, unranked(a.asked.Base, a.constants)
	} else if len(a.model.Counters) > 0 && numeric {
		d.Renumbered, d.InStorage = "counters", true
	}
	return d
}

// readsNumbers reports whether the expression reads a part of the state that can hold a number.
func (x *expression) readsNumbers() (reads bool) {
	x.state.Walk(func(t *govalue.Type) { reads = reads || t.Used() && (t.Numbers || t.Opaque) })
	return reads
}

// unranked returns the constants that must go back to their defaults so that the model stores real numbers. It returns
// nil if it stores ranks at the defaults too.
func unranked(e *catalog.Entry, c catalog.Constants) map[string]int {
	isUnranked := func(c catalog.Constants) bool {
		model, err := search.Make(e, c)
		return err == nil && model.Untyped().Ranks == nil
	}
	nearest := c
	for _, p := range e.Params {
		nearest = nearest.With(p.Name, p.Default)
	}
	if !isUnranked(nearest) {
		return nil
	}
	for _, p := range e.Params {
		if nearer := nearest.With(p.Name, c.Int(p.Name)); isUnranked(nearer) {
			nearest = nearer
		}
	}
	return changed(c, nearest)
}
