package behaviour

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Suspects returns the faulty step, and the first later step of each other action that differs too. If there are
// several in an edited copy, the first may only change the steps that lead to the harmful one.
func (d *Divergence) Suspects(trace []explorer.Step) []int {
	later := slices.DeleteFunc(slices.Clone(d.Others), func(k int) bool { return k < d.At || k >= len(trace) })
	if len(later) == 0 {
		return []int{d.At}
	}
	return firstOfEach(trace, append([]int{d.At}, later...))
}

// firstOfEach returns the first of the given steps for each action.
func firstOfEach(trace []explorer.Step, steps []int) (first []int) {
	for _, k := range steps {
		if !slices.ContainsFunc(first, func(j int) bool { return trace[j].Action == trace[k].Action }) {
			first = append(first, k)
		}
	}
	return first
}

// BrokenRule returns the rule that a trace of an edited copy breaks: that of the bugs with which the entry's Original
// has the whole trace. It returns "" if there are none, or if they break different rules. An action's own citation
// would not do, since an action may follow several rules.
func BrokenRule(e *catalog.Entry, c catalog.Constants, trace []explorer.Step) (rule string) {
	shared, err := original.Constants(e, c)
	if err != nil {
		return ""
	}
	for _, bug := range e.Original.Bugs {
		model, err := e.Original.New(shared.WithBug(bug.Name))
		if err != nil {
			continue // the bug needs other constants
		}
		m, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
		if err != nil {
			continue
		}
		if d, err := Diverge(m, trace); d != nil || err != nil {
			continue
		}
		if rule != "" && rule != bug.Rule {
			return ""
		}
		rule = bug.Rule
	}
	return rule
}
