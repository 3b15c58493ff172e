package behaviour

import (
	"errors"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/original"
)

// EditedSteps returns the position of the first step of each action in which a trace of an edited copy differs from the
// entry's Original. Each step is compared from the copy's own state, so one edit does not hide later ones. If there are
// several, the first may be harmless, and none is known to be faulty. It returns nil if e is not a comparable copy.
func EditedSteps(e *catalog.Entry, c catalog.Constants, trace []explorer.Step) ([]int, error) {
	if c.Bug != "" || len(trace) == 0 {
		return nil, nil
	}
	from, err := original.Of(e, c)
	if from == nil {
		return nil, err
	}
	model, err := e.New(c)
	if err != nil {
		return nil, err
	}
	edited, err := model.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil {
		return nil, err
	}
	correct, err := from.Untyped().Compile(machine.CompileOptions{Properties: []string{}})
	if err != nil || edited.StateSize != correct.StateSize || !slices.Equal(edited.Sizes, correct.Sizes) {
		return nil, err // with other sizes, the original cannot read the copy's states
	}
	same := func(k int, state machine.Value) bool { return trace[k].State.Equal(state) }
	followed, err := explorer.NewNavigator(edited).Along(Labels(trace)[1:], hidden(edited, trace[0].State), same)
	if err != nil {
		return nil, err
	}
	var steps []int
	path := followed.Path()
	for k := 1; k < len(path); k++ {
		if slices.ContainsFunc(steps, func(j int) bool { return trace[j].Action == trace[k].Action }) {
			continue
		}
		ok, err := takes(correct, path[k-1], path[k])
		if err != nil {
			return nil, err
		}
		if !ok {
			steps = append(steps, k)
		}
	}
	return steps, nil
}

// takes reports whether m has the step between two places of a machine with the same encoding of states.
func takes(m *machine.Machine, from, to *explorer.Place) (bool, error) {
	f, err := explorer.NewNavigator(m).After([]byte(from.Key()), []string{to.Label})
	if _, panicked := errors.AsType[*explorer.ModelError](err); panicked {
		return false, nil // m was not written for this state
	}
	if err != nil {
		return false, err
	}
	return f.Steps == 1 && slices.ContainsFunc(f.Ends, func(p *explorer.Place) bool { return p.Key() == to.Key() }), nil
}
