package tla

// This file finds the definitions that the author of a module may have forgotten to use.

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// comment matches a comment of TLA+, unless it has another one inside.
var comment = regexp.MustCompile(`\\\*.*|(?s:\(\*.*?\*\))`)

// unmentioned returns the definitions of the root module whose names occur nowhere else in it or in its configuration.
// It reads the text, because theorems and proofs are not kept.
func (m *Module) unmentioned() (all []*ir.Def) {
	root, mentions := m.Spec.Files[0], map[string]int{}
	isSeparator := func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for word := range strings.FieldsFuncSeq(comment.ReplaceAllString(root.Text, " ")+" "+m.Config.File.Text, isSeparator) {
		mentions[word]++
	}
	isUsed := map[*ir.Def]bool{} // perhaps by a translation of PlusCal, which the text lacks
	for _, d := range m.Spec.Defs {
		ir.Walk(d.Body, func(e ir.Expr) bool { isUsed[definitionOf(e)] = true; return true })
	}
	for _, d := range m.Spec.Defs {
		if d.At.File == root && d.Prefix == "" && d.Body != nil && mentions[d.Name] == 1 && !isUsed[d] {
			all = append(all, d)
		}
	}
	return all
}

// forgottenActions returns a doubt for each complete action that is no part of any formula. An alternative to Next is
// none: it consists of other actions, or Next does not.
func (m *Module) forgottenActions() (all reservation.List) {
	if len(m.model.Actions) < 2 {
		return nil
	}
	var levels ir.Analysis
	for _, d := range m.unmentioned() {
		info := levels.Def(d)
		isComplete := info.Level == ir.ActionLevel && len(info.Primed.Indexes()) == len(m.Spec.Variables)
		conjunction, isBuiltin := d.Body.(*ir.Builtin) // a theorem with a name has another form
		if !isComplete || !isBuiltin || conjunction.Op != ir.And || neverChanges(d.Body) {
			continue
		}
		hasActions := false
		ir.Walk(d.Body, func(e ir.Expr) bool {
			inner := definitionOf(e)
			hasActions = hasActions || inner != nil && len(levels.Def(inner).Primed.Indexes()) == len(m.Spec.Variables)
			return !hasActions
		})
		if !hasActions {
			all = all.With(reservation.Reservation{
				Kind: reservation.UnusedAction, Text: "the action " + d.Name + " is defined, but the specification lacks it",
				Advice: "add " + d.Name + " to Next; if it is left out on purpose, put it into a comment",
			})
		}
	}
	return all
}

// Unchecked names the predicates on states that the module defines, and that nothing uses.
func (m *Module) Unchecked() (names []string) {
	var levels ir.Analysis
	for _, d := range m.unmentioned() {
		isPredicate := false
		switch e := d.Body.(type) {
		case *ir.Builtin:
			isPredicate = e.Op <= ir.SubsetEq // the logical operators and the comparisons
		case *ir.Binder:
			isPredicate = e.Kind == ir.ForAll
		}
		if isPredicate && len(d.Params) == 0 && levels.Def(d).Level == ir.StateLevel {
			names = append(names, d.Name)
		}
	}
	return names
}
