package variant

// This file says what a comparison of a model with its module looks at.

import (
	"maps"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Specified returns the entry with the module in which a copy states its rules at the constants.
func Specified(e *catalog.Entry, c catalog.Constants) *catalog.Entry {
	if Of(e) == nil || e.Module().Form == nil {
		return e
	}
	form := e.Module().Form(c)
	if form == nil {
		return e
	}
	out := *e
	out.TLA = new(*form)
	out.TLA.Files = e.Module().Files
	return &out
}

// Safety names the safety properties that a check examines by default.
func Safety(m *machine.Model) []string {
	names := []string{}
	for _, p := range m.Properties {
		if p != nil && p.Kind != machine.KindReachable && !p.Kind.Temporal() && !p.OnRequest {
			names = append(names, p.Name)
		}
	}
	return names
}

// SameAs returns a test for the same values and the same bug.
func SameAs(at catalog.Constants) func(catalog.Constants) bool {
	return func(other catalog.Constants) bool { return other.Bug == at.Bug && maps.Equal(other.Values, at.Values) }
}
