// Package census counts the nodes of a model in which the constant of Entry.Nodes does not determine their number
// alone: a switch or a bug may remove one.
package census

import (
	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/search"
)

// IsSurplus reports whether p counts the nodes beyond a minimum, so that a reader cannot tell their number from it.
func IsSurplus(e *catalog.Entry, p catalog.Param) bool {
	return p.Name == e.Nodes.Param && p.Min == 0 && e.Nodes.Plus > 0 && e.Nodes.Times <= 1
}

// Plus returns Entry.Nodes.Plus as it is at c. The entry declares it for the default constants, and the model's first
// domain shows how many nodes the other constants and the bug add to that.
func Plus(e *catalog.Entry, c catalog.Constants) int {
	usual, err := e.Constants(map[string]int{e.Nodes.Param: c.Values[e.Nodes.Param]}, "")
	if err != nil {
		return e.Nodes.Plus
	}
	actual, declared := firstDomain(e, c), firstDomain(e, usual)
	if actual == 0 || declared == 0 {
		return e.Nodes.Plus
	}
	return e.Nodes.Plus + actual - declared
}

// firstDomain returns the size of the model's first domain, or 0 if it has none or cannot be built.
func firstDomain(e *catalog.Entry, c catalog.Constants) int {
	model, err := search.Make(e, c)
	if err != nil || len(model.Untyped().Domains) == 0 {
		return 0
	}
	return model.Untyped().Domains[0].Size
}
