package behaviour

import (
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// preempted returns the steps that m lacks before the first step in which a lasso leaves the correct protocol, if their
// lack explains the difference. Otherwise it returns nil.
//
// A model of progress lets some steps go first: no server stops while a candidate can still become the leader. If an
// edit disables such a step, the correct protocol cannot take the next one of the run. That one is not at fault.
func preempted(m, correct *machine.Machine, v *explorer.Behaviour, first *Divergence) *Missing {
	refused := first != nil && first.At > 0 && first.Right == nil
	if v.Lasso == nil || !refused || !sameEncoding(m, correct) {
		return nil
	}
	before, at := v.Trace[:first.At], first.At-1
	c := &comparison{wrong: NewGuide(m), correct: NewGuide(correct), trace: before, hidden: hidden(m, before[0].State)}
	var err error
	if c.path, err = c.wrong.Along(before); err != nil {
		return nil
	}
	has := Labels(c.enabled(c.wrong, at))
	ofEnvironment := disturbance(m, first.Step.Action) != ""
	var lacked []explorer.Step
	for _, s := range c.enabled(c.correct, at) {
		if s.Action == first.Step.Action || slices.Contains(has, s.Label) {
			continue
		}
		next := c.correct.after(c.path[at:], s.Label)
		postponed := len(c.correct.after(next, first.Step.Label)) > 0
		if ofEnvironment || postponed {
			lacked = append(lacked, s)
		}
	}
	return newMissing(at, lacked)
}

// sameEncoding reports whether two machines can read each other's states.
func sameEncoding(a, b *machine.Machine) bool {
	return a.StateSize == b.StateSize && slices.Equal(a.Sizes, b.Sizes)
}
