package explorer

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// transcript is a sink that lists the first step to each other state, and passes all steps on.
type transcript struct {
	machine.Sink
	own     uint64 // the parent's fingerprint
	steps   []transition
	refused int
	remarks int      // violations, witnesses and cut steps
	enabled []uint64 // steps, by action
}

// transition is a step and the fingerprint of the state that it leads to.
type transition struct {
	step machine.Instance
	to   uint64
}

func (t *transcript) add(step machine.Instance, fp uint64) {
	if fp != t.own && !slices.ContainsFunc(t.steps, func(s transition) bool { return s.to == fp }) {
		t.steps = append(t.steps, transition{step, fp})
	}
}

func (t *transcript) Successor(step machine.Instance, fp uint64) {
	t.enabled[step.Action()]++
	t.add(step, fp)
	t.Sink.Successor(step, fp)
}

func (t *transcript) Refused(step machine.Instance, bound int) {
	t.refused++
	t.Sink.Refused(step, bound)
}

func (t *transcript) Cut(step machine.Instance, constraint int) {
	t.remarks++
	t.Sink.Cut(step, constraint)
}

func (t *transcript) Seen(step machine.Instance, property int) {
	t.remarks++
	t.Sink.Seen(step, property)
}

func (t *transcript) Violated(step machine.Instance, property int, err error) {
	t.remarks++
	t.Sink.Violated(step, property, err)
}
