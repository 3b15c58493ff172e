package search

// This file describes the search for progress, where a model needs other constants for it than for safety.

import (
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Live is the search for progress that has followed a search for safety. Both hold.
type Live struct {
	Result *Result
	Typed  map[string]int // the constants that select both searches
	// Lowered reports that the search for safety had lower bounds than usual, which the user has not typed.
	Lowered bool
}

// LiveSize returns the constants to which a check of progress moves from the given ones. It reports false if it stays.
func LiveSize(e *catalog.Entry, at catalog.Constants) (catalog.Constants, bool) {
	return liveAt(e, at, nil, isTemporal)
}

func isTemporal(p *machine.Property) bool { return p != nil && p.Kind.Temporal() }

// LiveProperties returns the temporal properties that a model has only at the constants to which a check of progress
// moves from the given ones.
func LiveProperties(e *catalog.Entry, at catalog.Constants) (properties []*machine.Property) {
	live, ok := LiveSize(e, at)
	if !ok {
		return nil
	}
	for _, p := range variant.Build(e, live).Properties {
		if isTemporal(p) {
			properties = append(properties, p)
		}
	}
	return properties
}

// The least numbers of renamings with which symmetry saves more time than its guards cost. The forms in which nodes
// stop are known to suit it.
const (
	renamingsWithDown  = 3
	renamingsForOthers = 24
)

// liveSymmetry returns the value of explorer.CheckOptions.LiveSymmetry for a command.
func liveSymmetry(e *catalog.Entry, at catalog.Constants) int {
	if e.Liveness.Stops(at.Values) {
		return renamingsWithDown
	}
	return renamingsForOthers
}

// PremisesOf returns the conditions under which a model claims progress at the constants. They may be empty.
func PremisesOf(e *catalog.Entry, c catalog.Constants) catalog.Premises {
	if e == nil || e.Liveness == nil || e.Liveness.Premises == nil {
		return catalog.Premises{}
	}
	return e.Liveness.Premises(c)
}

// OneMoreDown returns the constants to type in order to let one more node stop than a search has, or nil if the model
// does not allow that.
func (l *Live) OneMoreDown(e *catalog.Entry) map[string]int {
	down := e.Liveness.Down
	if down == "" {
		return nil
	}
	typed := clusterOf(e, l.Result.Constants)
	typed[down] = l.Result.Constants.Int(down) + 1
	c, err := e.Constants(typed, "")
	if err != nil || propertyAt(e, c, checkedByDefault) == "" {
		return nil
	}
	return typed
}

// clusterOf returns the number of nodes in c, unless it is the default.
func clusterOf(e *catalog.Entry, c catalog.Constants) map[string]int {
	given := variant.Given(e, withoutForm(e, c))
	maps.DeleteFunc(given, func(name string, _ int) bool { return name != variant.Nodes(e) })
	return given
}
