package behaviour

import (
	"context"
	"errors"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Explanation is a counterexample, or the way to a witness, minimized.
type Explanation struct {
	Behaviour *explorer.Behaviour // with the trace that is left
	Before    int                 // how many steps it had
	Moved     int                 // how many of those that are left are in another place among them
	// Whole says why the trace was left as it is; empty if it was not.
	Whole string
	// Environment tells, by position in the trace, the kind of environment step; empty
	// for the protocol's own.
	Environment     []spec.EventKind
	PointOfNoReturn *PointOfNoReturn // nil if the behaviour is endless, so that no moment decides
	// Divergence is nil if there is none. It may be the step after the trace, which closes the loop.
	Divergence *Divergence
	Missing    *Missing // nil if there are none, or the correct protocol has left the behaviour before
	// Same says why the correct protocol does not differ; empty if it does, or if there is no bug.
	Same string
}

// Explain minimizes a behaviour that was found in the machine, which must be compiled without
// reductions and for the property that is violated, or to Show the witness, and needs no
// others. correct is the protocol without its bug, nil if there is none; limit is how
// many states may be explored for the point of no return.
func Explain(ctx context.Context, m, correct *machine.Machine, v *explorer.Behaviour, limit int) (*Explanation, error) {
	e := &Explanation{Behaviour: v, Before: len(v.Trace) - 1}
	if v.Lasso != nil {
		e.Whole = "it is an infinite behaviour, in which every step matters"
	} else if err := e.minimize(ctx, NewGuide(m), limit); err != nil {
		return nil, err
	}
	return e.compare(m, correct)
}

// Annotate is [Explain], but keeps every step in its place.
func Annotate(
	ctx context.Context, m, correct *machine.Machine, v *explorer.Behaviour, limit int,
) (*Explanation, error) {
	if v.Lasso != nil || len(v.Trace) < 2 {
		return Explain(ctx, m, correct, v, limit)
	}
	e := &Explanation{Behaviour: v, Before: len(v.Trace) - 1, Whole: "its steps are numbered as in a check and a report"}
	g := NewGuide(m)
	path, err := g.Along(v.Trace)
	if err != nil {
		return nil, err
	}
	if k := slices.IndexFunc(path, func(p *explorer.Place) bool { return p.Violated[v.Property] != "" }); k > 0 {
		path = path[:k+1] // the run may continue after the violation
	}
	point, err := g.FindPointOfNoReturn(ctx, path, g.GoalOf(v), limit)
	if err != nil {
		return nil, err
	}
	if point.At >= 0 || len(path) == len(v.Trace) { // without a position, it would stand for the last step
		e.PointOfNoReturn = point
	}
	return e.compare(m, correct)
}

// compare marks the steps of the environment, and the one at which the correct protocol differs.
func (e *Explanation) compare(m, correct *machine.Machine) (*Explanation, error) {
	for _, s := range e.Behaviour.Trace {
		e.Environment = append(e.Environment, disturbance(m, s.Action))
	}
	if correct == nil {
		return e, nil
	}
	var err error
	e.Divergence, err = FaultyStep(m, correct, e.Behaviour)
	if errors.Is(err, ErrForm) {
		e.Same = "the traces cannot be compared, because " + err.Error()
		return e, nil
	}
	if err != nil || e.Divergence != nil {
		return e, err
	}
	if e.Missing, err = findMissing(m, correct, e.Behaviour); err != nil || e.Missing != nil {
		return e, err
	}
	e.Same = "the correct protocol has the same trace; the bug only affects the property"
	if e.Behaviour.Lasso != nil {
		e.Same += " or the fairness conditions"
	}
	return e, nil
}

func disturbance(m *machine.Machine, action string) spec.EventKind {
	for _, a := range m.Actions {
		if a.Name == action {
			return a.Environment
		}
	}
	return ""
}

// minimize makes the trace shorter, puts it in order, and looks for the point of no return.
func (e *Explanation) minimize(ctx context.Context, g *Guide, limit int) error {
	v := *e.Behaviour
	goal := g.GoalOf(&v)
	path, err := g.Along(v.Trace)
	if err != nil {
		return err
	}
	if path, err = e.shorten(ctx, g, path, goal); err != nil {
		return err
	}
	if v.Trace, err = g.Trace(path); err != nil {
		return err
	}
	if last := path[len(path)-1]; v.Kind == explorer.Safety {
		v.Message = last.Violated[v.Property]
	}
	e.Behaviour = &v
	if len(path) > 1 {
		e.PointOfNoReturn, err = g.FindPointOfNoReturn(ctx, path, goal, limit)
	}
	return err
}

// shorten drops steps and puts the others in order, until there is nothing more to
// drop: in another order, other steps may be possible without one.
func (e *Explanation) shorten(ctx context.Context, g *Guide, path Path, goal Goal) (Path, error) {
	for {
		needed, err := g.Minimize(ctx, path, goal)
		if err != nil {
			return nil, err
		}
		if len(needed) == len(path) && e.Moved > 0 {
			return path, nil
		}
		if path, err = g.Arrange(ctx, needed, goal); err != nil {
			return nil, err
		}
		e.Moved = 0
		for k := range path {
			if path[k].Label != needed[k].Label {
				e.Moved++
			}
		}
		if e.Moved == 0 {
			return path, nil
		}
	}
}
