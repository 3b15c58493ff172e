// Package entries derives from a [catalog.Entry] what only the command needs to know about it.
package entries

import (
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
)

// Stated returns the parameters that a description of c lists: all but the optional ones that have their defaults.
func Stated(e *catalog.Entry, c catalog.Constants) []catalog.Param {
	return slices.DeleteFunc(slices.Clone(e.Params), func(p catalog.Param) bool {
		return p.Optional && c.Values[p.Name] == p.Default
	})
}

// Given returns the values that a command line needs, besides the bug, to select c.
func Given(e *catalog.Entry, c catalog.Constants) map[string]int {
	given := map[string]int{}
	if e.Liveness.Stops(c.Values) {
		given[e.Liveness.Down] = c.Values[e.Liveness.Down]
	}
	for complete := false; !complete; { // a given value can change the others' defaults; see Liveness.Down
		selected, err := e.Constants(given, c.Bug)
		if err != nil {
			return maps.Clone(c.Values)
		}
		complete = true
		for name, v := range c.Values {
			if usual, ok := selected.Values[name]; ok && usual != v {
				given[name], complete = v, false
			}
		}
	}
	return given
}

// Simplifications returns those of an entry that apply at the constants.
func Simplifications(e *catalog.Entry, c catalog.Constants) []catalog.Simplification {
	return slices.DeleteFunc(slices.Clone(e.Simplifications), func(s catalog.Simplification) bool {
		return c.Values[s.Unless] != 0 || s.When != nil && !s.When(c)
	})
}

// Lacking names the properties that a new copy of e's original has, and the copy e has not.
func Lacking(e *catalog.Entry) []string {
	has := func(name string) bool { return slices.Contains(e.Specification.Added, name) }
	return slices.DeleteFunc(slices.Clone(e.Original.Specification.Added), has)
}

// Abstracted returns the clauses that the model of a copy cannot state. A copy from an earlier release declares none,
// so those of its original apply.
func Abstracted(e *catalog.Entry) []string {
	if copied := catalog.CopyOf(e); copied != nil && copied.ChecksMore {
		return e.Specification.Abstracted
	}
	return e.Original.Specification.Abstracted
}

// Questioned is the model of an entry that answers a question.
type Questioned struct {
	catalog.Checkable
	Base catalog.Checkable // without the question
	// Uncertified reports that it has states or handlers that no certificate of Base covers.
	Uncertified bool
}
