package lesson

import (
	"context"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/stretch"
)

// stretched returns the steps of a lesson with those that a larger cluster needs to violate the property, or nil.
func stretched(ctx context.Context, e *catalog.Entry, c catalog.Constants, property string, labels []string) []string {
	model, err := search.Make(e, c)
	if err != nil || labels == nil {
		return nil
	}
	small := &explorer.Behaviour{Property: property, Trace: []explorer.Step{{}}}
	for _, label := range labels {
		action, _, _ := strings.Cut(label, "(")
		small.Trace = append(small.Trace, explorer.Step{Action: action, Label: label})
	}
	trace := stretch.Run(model, small, func() bool { return ctx.Err() == nil })
	if trace == nil {
		return nil
	}
	return behaviour.Labels(trace[1:])
}
