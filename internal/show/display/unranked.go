package display

// To check endless runs, a model may renumber its terms and merge states that have the same future. This file finds
// the values that a real system would have.

import (
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Unranked returns the entry whose models have real numbers in place of ranks, or nil if it declares none.
func Unranked(e *catalog.Entry) *catalog.Entry {
	if e == nil || e.Liveness == nil || e.Liveness.Unranked == nil {
		return nil
	}
	out := *e
	out.New, out.Correct, out.Original = e.Liveness.Unranked, nil, Unranked(e.Original)
	return &out
}

// Guide compiles the entry's model with the named properties. It returns nil if that fails.
func Guide(e *catalog.Entry, c catalog.Constants, properties ...string) *behaviour.Guide {
	model, err := search.Make(e, c)
	if err != nil {
		return nil
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{Properties: append([]string{}, properties...)})
	if err != nil {
		return nil
	}
	return behaviour.NewGuide(m)
}

// RealTrace returns the same steps with real values. It returns the trace itself if the model stores no ranks, or if
// the steps do not identify one run.
func RealTrace(e *catalog.Entry, c catalog.Constants, trace []explorer.Step) []explorer.Step {
	if Unranked(e) == nil || len(trace) == 0 {
		return trace
	}
	if model, err := search.Make(e, c); err != nil || model.Untyped().Ranks == nil {
		return trace
	}
	g := Guide(Unranked(e), c)
	if g == nil {
		return trace
	}
	path, ways, err := g.Follow(behaviour.Labels(trace[1:]), nil, nil)
	if err != nil || ways != 1 {
		return trace
	}
	steps, err := g.Trace(path)
	if err != nil || !steps[0].State.Equal(trace[0].State) {
		return trace
	}
	return steps
}

// realObject is violationOf with real values, unless the run is for a record.
func (r Run) realObject(v *explorer.Behaviour) violationObject {
	if r.asStored || v.Abstract != "" {
		return violationOf(v)
	}
	shown, last := *v, len(v.Trace)
	if v.Lasso == nil || v.Lasso.Back == nil {
		shown.Trace = RealTrace(r.entry, r.values, v.Trace)
		return violationOf(&shown)
	}
	steps := RealTrace(r.entry, r.values, append(slices.Clip(v.Trace), *v.Lasso.Back))
	shown.Lasso = new(*v.Lasso)
	shown.Trace, shown.Lasso.Back = steps[:last], &steps[last]
	return violationOf(&shown)
}

// AsStored returns a run whose JSON has the states as the search has stored them, so that they can be verified.
func AsStored(r Run) Run {
	r.asStored = true
	return r
}
