package lesson

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/show/display"
)

// prolong appends the steps with the given labels to a safety violation. It returns false, and leaves v unchanged,
// unless the model takes them and the property is still violated afterwards.
func prolong(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour, labels []string) bool {
	if len(labels) == 0 {
		return true
	}
	g := display.Guide(e, c, v.Property)
	if g == nil {
		return false
	}
	path, _, err := g.Follow(slices.Concat(behaviour.Labels(v.Trace[1:]), labels), nil, nil)
	if err != nil {
		return false
	}
	message, violated := path[len(path)-1].Violated[v.Property]
	trace, err := g.Trace(path)
	if err != nil || !violated {
		return false
	}
	v.Trace, v.Message = trace, message
	return true
}
