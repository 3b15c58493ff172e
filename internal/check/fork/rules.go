package fork

// This file finds the edited functions of a copy that the actions of a form call.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// readGraphs returns the unedited and the edited version of the sources, or nil if they are not those of a program.
func (b *built) readGraphs() (before, after *graph) {
	before, errBefore := newGraph(b.unedited)
	after, errAfter := newGraph(withoutBugs(b.texts))
	if errBefore != nil || errAfter != nil {
		return nil, nil
	}
	return before, after
}

// EditedRules returns the edited functions that the actions of a model call, for [variant.Uncovered].
func (b *built) EditedRules(m *machine.Model) []variant.Rule {
	before, after := b.graphs()
	if after == nil {
		return nil
	}
	return editedRules(before, after, shapeOf(m))
}

// editedRules leaves out the functions that the edit adds, since a caller of each of them was edited too.
func editedRules(before, after *graph, form shape) (rules []variant.Rule) {
	for _, s := range after.sitesIn(after.listers(form)) {
		if _, isAction := form.updates[s.action]; !isAction {
			continue
		}
		for _, u := range reach(s.unit) {
			was, isDeclaration := before.units[u.key], u == s.unit
			edited, added := was != nil && was.text != u.text, was == nil && isDeclaration
			if !edited && !added {
				continue
			}
			k := slices.IndexFunc(rules, func(r variant.Rule) bool { return r.Key == u.key })
			if k < 0 {
				k, rules = len(rules), append(rules, variant.Rule{Key: u.key, Name: u.name, Added: added})
			}
			if isDeclaration { // its unit has the name of the function that lists all actions
				rules[k].Name = s.action
			}
			if !slices.Contains(rules[k].Actions, s.action) {
				rules[k].Actions = append(rules[k].Actions, s.action)
			}
		}
	}
	return rules
}
