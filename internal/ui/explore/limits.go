package explore

// This file finds the constants behind the bounds of a model, so that the page can say in words what stops a run.

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Limit is a constant that sets a bound.
type Limit struct {
	Name   string `json:"name"`
	Value  int    `json:"value"`
	Counts string `json:"counts,omitempty"` // see catalog.Param.Counts
}

// maySetBound reports whether a constant is a number that can set a bound. An optional one selects another form of
// the model, whose bounds may differ for that reason alone.
func maySetBound(p catalog.Param) bool { return p.Choices == nil && !p.Switch && !p.Optional }

// findLimits returns the constants that set the bounds of each action, by the name of the action. A model does not
// declare them, so it is built again with each number changed by one, to see which actions then declare other bounds.
func (s *subject) findLimits() map[string][]Limit {
	limits := map[string][]Limit{}
	for _, p := range s.entry.Params {
		if !maySetBound(p) {
			continue
		}
		value := s.constants.Int(p.Name)
		other := value + 1
		if other > p.Max {
			other = max(value-1, p.Min)
		}
		model, err := search.Make(s.entry, s.constants.With(p.Name, other))
		if err != nil { // the model need not accept every combination of constants
			continue
		}
		changed, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
		if err != nil {
			continue
		}
		for _, a := range s.machine.Actions {
			differs := func(b machine.ActionInfo) bool { return b.Name == a.Name && !slices.Equal(b.Bounds, a.Bounds) }
			if slices.ContainsFunc(changed.Actions, differs) {
				limits[a.Name] = append(limits[a.Name], Limit{Name: p.Name, Value: value, Counts: p.Counts})
			}
		}
	}
	return limits
}
