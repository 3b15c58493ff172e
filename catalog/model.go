package catalog

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// Checkable is a spec.Model of any state type.
type Checkable = spec.Checkable

// Asynchronous is the Network of an [Entry] whose messages may be received at any time, any number of times, or never.
func Asynchronous(Constants) string { return "messages may be lost, delayed, duplicated and reordered" }

// Single returns the entry of a model without constants.
func Single[S any](m spec.Model[S]) Entry {
	model := func(Constants) (spec.Checkable, error) { return m, nil }
	return Entry{Name: m.Name, Doc: m.Doc, New: model}
}

// IfEdited returns m, with the given properties too if it is for an edited copy. They state the clauses that the
// unedited rules satisfy by construction. List their names in Specification.Added.
func IfEdited[S any](c Constants, m spec.Model[S], properties ...spec.Property[S]) spec.Model[S] {
	if c.Edited() {
		m.Properties = slices.Concat(m.Properties, properties)
	}
	return m
}

// NoMajority returns the Excess of a protocol that needs a majority of some nodes, of which down may stop. The noun is
// in the plural.
func NoMajority(nodes, down int, noun string) string {
	majority := nodes/2 + 1
	if nodes-down >= majority {
		return ""
	}
	return fmt.Sprintf("Progress needs a majority of the %s, which is %d of %d. With %d stopped, the rest are too few.",
		noun, majority, nodes, nodes-majority+1)
}
