package tla

// This file finds the definitions that the author of a module may have forgotten to use.

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/tla/config"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// comment matches a comment of TLA+, unless it has another one inside.
var comment = regexp.MustCompile(`\\\*.*|(?s:\(\*.*?\*\))`)

// leftOut is the remedy that keeps a definition for another configuration.
const leftOut = "to leave out a definition on purpose, name it in a comment in the configuration"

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
		assigns := func(v *ir.Var) bool { // unlike a property of steps, or a theorem with a name
			return (&updates{variable: v, known: map[*ir.Def]update{}}).of(d.Body).mayChange
		}
		if !isComplete || !slices.ContainsFunc(m.Spec.Variables, assigns) {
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
				Advice: "add " + d.Name + " to Next; " + leftOut,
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
		case *ir.Apply:
			isPredicate = e.Def.Library && slices.Contains(orders, e.Def.Name)
		case *ir.Binder:
			isPredicate = e.Kind == ir.ForAll
		}
		if isPredicate && len(d.Params) == 0 && levels.Def(d).Level == ir.StateLevel {
			names = append(names, d.Name)
		}
	}
	return names
}

// forgottenInvariants returns a doubt if the configuration checks nothing but the types of the variables, although the
// module has unused predicates. Beside a real property, they are often examples that are meant to be false. Beside
// another initial predicate, they may be meant for that one.
func (m *Module) forgottenInvariants() (all reservation.List) {
	saysMore := func(n config.Name) bool { return !listsValues(m.Spec.Names[n.Text], ir.In, ir.SubsetEq) }
	isInitial := func(name string) bool { return listsValues(m.Spec.Names[name], ir.In, ir.Eq) }
	names, c := m.Unchecked(), m.Config
	checksOnlyTypes := len(c.Invariants) > 0 && len(c.Properties) == 0 && !slices.ContainsFunc(c.Invariants, saysMore)
	if names == nil || !checksOnlyTypes || slices.ContainsFunc(names, isInitial) {
		return nil
	}
	list := strings.Join(names, " ")
	return all.With(reservation.Reservation{
		Kind: reservation.NothingChecked, Text: "only the types of the variables are checked, and not " + list,
		Advice: "add the line INVARIANT " + list + " to the configuration; " + leftOut,
	})
}

// listsValues reports whether a definition, which may be nil, is a conjunction that only relates variables to values
// by the given operators.
func listsValues(d *ir.Def, relations ...ir.Op) bool {
	var isOther func(e ir.Expr) bool
	isOther = func(e ir.Expr) bool {
		b, isBuiltin := e.(*ir.Builtin)
		if isBuiltin && b.Op == ir.And {
			return slices.ContainsFunc(b.Args, isOther)
		}
		return !isBuiltin || !slices.Contains(relations, b.Op) || variableOf(b.Args[0]) == nil
	}
	if d == nil {
		return false
	}
	and, isBuiltin := d.Body.(*ir.Builtin)
	return isBuiltin && and.Op == ir.And && !isOther(and)
}
