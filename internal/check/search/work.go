package search

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
)

// omitWork removes the witnesses of e.Work from what a result, which may be nil, lists as unchecked. They are there to
// guard edited copies, so a verdict on the model itself lacks nothing without them.
func omitWork(e *catalog.Entry, r *explorer.Result) {
	if r == nil {
		return
	}
	isWork := func(name string) bool { return slices.Contains(e.Work, name) }
	r.Ledger.Unchecked = slices.DeleteFunc(slices.Clone(r.Ledger.Unchecked), isWork)
}
