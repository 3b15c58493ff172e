package behaviour

import (
	"cmp"
	"errors"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Divergence is the step of a trace that the correct protocol does not take.
type Divergence struct {
	At    int            // its position in the trace, or the length of that if the step closes a loop
	Step  *explorer.Step // of the trace
	Right *explorer.Step // what the correct protocol does in that step; nil if it has no such step
	Ahead []string       // otherwise: the steps of the same node that it has instead
	// Instead is, if Right is nil, a step of the same node and action that only the correct protocol has. It may be nil.
	Instead *explorer.Step
	// Others are the positions of the other steps that differ. The violation does not need those before At.
	Others []int
	// Expected is what the injected bug declares should have happened: see catalog.Bug.Instead. It may be empty.
	Expected string
	// Names maps the labels in Ahead to their [explorer.Step.Name].
	Names map[string]string
}

// ErrForm says that a trace cannot be compared with the correct protocol.
var ErrForm = errors.New("the model without the bug has different variables")

// Diverge follows the trace on the correct protocol, compiled without reductions, to the first step that
// differs. It is nil if the whole trace is one of the correct protocol.
func Diverge(correct *machine.Machine, trace []explorer.Step) (*Divergence, error) {
	if len(trace) == 0 {
		return nil, nil
	}
	replayed, err := replay(correct, trace, Labels(trace))
	if err != nil || replayed.Enabled == nil {
		return nil, err
	}
	if len(replayed.Steps) == 0 && !slices.ContainsFunc(replayed.Enabled, func(s explorer.Step) bool { return sameForm(s.State, trace[0].State) }) {
		return nil, ErrForm
	}
	return newDivergence(trace, len(replayed.Steps), replayed.Enabled), nil
}

// newDivergence compares a step of a trace with those that the correct protocol has in the state before it.
func newDivergence(trace []explorer.Step, at int, enabled []explorer.Step) *Divergence {
	d := &Divergence{At: at, Step: &trace[at], Names: map[string]string{}}
	for k := range enabled {
		switch e := &enabled[k]; {
		case e.Label == d.Step.Label:
			d.Right = e
		case e.Node == d.Step.Node:
			d.Ahead = append(d.Ahead, e.Label)
			d.Names[e.Label] = e.Name()
		}
	}
	return d
}

// whole returns the steps of a behaviour, with the one that closes the loop.
func whole(v *explorer.Behaviour) []explorer.Step {
	if v.Lasso == nil || v.Lasso.Back == nil {
		return v.Trace
	}
	return append(slices.Clip(v.Trace), *v.Lasso.Back)
}

// replay follows a trace; labels are those of its steps, and perhaps more.
func replay(m *machine.Machine, trace []explorer.Step, labels []string) (*explorer.Replayed, error) {
	return explorer.Replay(m, labels, hidden(m, trace[0].State), func(k int, state machine.Value) bool {
		return trace[k].State.Equal(state)
	})
}

// Missing are steps that the correct protocol could take where a behaviour stays for ever, or to where it
// returns again and again, or must take before its next step, and that the model with the bug does not have.
type Missing struct {
	At    int      `json:"at"` // the position of the state in the trace
	Steps []string `json:"steps"`
	// Sentences describe those of the steps that have a sentence, or a name other than their label.
	Sentences []string `json:"-"`
}

// newMissing returns nil if there are no steps.
func newMissing(at int, steps []explorer.Step) *Missing {
	if len(steps) == 0 {
		return nil
	}
	missing := &Missing{At: at, Steps: slices.Compact(Labels(steps))}
	for _, s := range steps {
		if words := cmp.Or(s.Sentence, s.Named); words != "" {
			missing.Sentences = append(missing.Sentences, words)
		}
	}
	return missing
}

// findMissing looks for such steps in a deadlock or on a loop, or where the correct protocol cannot follow for lack of
// them. It returns nil if there are none.
func findMissing(m, correct *machine.Machine, v *explorer.Behaviour) (*Missing, error) {
	if first, err := Diverge(correct, v.Trace); first != nil || errors.Is(err, ErrForm) {
		return preempted(m, correct, v, first), nil
	}
	from := len(v.Trace)
	switch {
	case v.Lasso != nil:
		from = v.Lasso.Loop
	case v.Kind == explorer.Deadlock:
		from--
	}
	for k := from; k < len(v.Trace); k++ {
		trace := v.Trace[:k+1]
		labels := append(Labels(trace), "") // which no step has, so that those are listed that can be taken in the end
		has, err := replay(m, trace, labels)
		if err != nil {
			return nil, err
		}
		could, err := replay(correct, trace, labels)
		if err != nil {
			return nil, err
		}
		more := slices.DeleteFunc(could.Enabled, func(s explorer.Step) bool {
			return slices.ContainsFunc(has.Enabled, func(h explorer.Step) bool { return h.Label == s.Label && h.State.Equal(s.State) })
		})
		if len(more) > 0 {
			return newMissing(k, more), nil
		}
	}
	return nil, nil
}

// FindMissing returns the steps that the entry's protocol without its bug, or the entry's Original, has where a
// behaviour without a faulty step stays. It returns nil if there are none.
func FindMissing(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour) (*Missing, error) {
	if v.Lasso == nil && v.Kind != explorer.Deadlock {
		return nil, nil
	}
	m, correct, err := pair(e, c, v)
	if correct == nil {
		return nil, err
	}
	return findMissing(m, correct, v)
}

// pair compiles the entry's model for a behaviour, and the model to compare it with. Both are nil if there is none.
func pair(e *catalog.Entry, c catalog.Constants, v *explorer.Behaviour) (m, correct *machine.Machine, err error) {
	right, err := original.Of(e, c)
	if right == nil {
		return nil, nil, err
	}
	wrong, err := e.New(c)
	if err != nil {
		return nil, nil, err
	}
	none := machine.CompileOptions{Properties: []string{}}
	if m, err = wrong.Untyped().Compile(OptionsFor(v)); err != nil { // the caller may have added the property
		m, err = wrong.Untyped().Compile(none)
	}
	if err != nil {
		return nil, nil, err
	}
	correct, err = right.Untyped().Compile(none)
	return m, correct, err
}

// Divergences finds the [FaultyStep] of each violation, by comparison with the entry's protocol without its bug, or
// with the entry's Original. There are none if there is neither, or traces cannot be compared.
func Divergences(
	e *catalog.Entry, c catalog.Constants, violations []*explorer.Behaviour,
) (map[*explorer.Behaviour]*Divergence, error) {
	if len(violations) == 0 {
		return nil, nil
	}
	found := map[*explorer.Behaviour]*Divergence{}
	for _, v := range violations {
		m, correct, err := pair(e, c, v)
		if correct == nil {
			return nil, err
		}
		d, err := faultyStep(m, correct, v, v.Trace)
		// The step that closes a loop may be the only one that differs. A bug's own words explain that better.
		if d == nil && err == nil && v.Lasso != nil && Expected(e, c, v) == "" {
			d, err = FaultyStep(m, correct, v)
		}
		if err != nil && !errors.Is(err, ErrForm) {
			return nil, err
		}
		if d = Declared(e, c, v, d); d != nil {
			found[v] = d
		}
	}
	return found, nil
}

// sameForm reports whether two states have the same variables.
func sameForm(a, b machine.Value) bool {
	return slices.EqualFunc(a.Fields, b.Fields, func(x, y machine.Field) bool { return x.Name == y.Name })
}

// Labels lists the labels of a trace's steps.
func Labels(trace []explorer.Step) (labels []string) {
	for _, s := range trace {
		labels = append(labels, s.Label)
	}
	return labels
}

// hidden lists the history variables that a trace does not show.
func hidden(m *machine.Machine, state machine.Value) []string {
	return slices.DeleteFunc(slices.Clone(m.History), func(name string) bool {
		return slices.ContainsFunc(state.Fields, func(f machine.Field) bool { return f.Name == name })
	})
}
