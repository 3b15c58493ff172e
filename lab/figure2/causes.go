package figure2

import (
	"slices"

	"github.com/mcheck/mcheck/simnet"
)

// canCause reports whether a departure at the current event can be a cause of j.violation.
func (j *judge) canCause(m Mistake, because []int) bool {
	if !m.votes && slices.ContainsFunc(j.run[:j.now], isStalled) {
		return false // a log may have changed between a handler and its reply; a vote in a term stays what it is
	}
	e := j.run[j.now]
	unsaved := len(because) == 0 && (m == ForgottenVote || m == NotStored)
	if unsaved && !j.crashesBeforeViolation(e.Node) {
		return false // the state was never lost
	}
	if j.violation.Name == ElectionSafety.Name {
		// Two leaders of a term depend on the votes of that term only.
		c := j.calls[e.Call]
		return m.votes && c != nil && term(c.request) == term(j.run[j.violation.At].Value)
	}
	if a, ok := e.Value.(Applied); ok && m == OutOfOrder {
		return j.disputed[a.Index] // otherwise the command is the right one for its index
	}
	return true
}

func (j *judge) crashesBeforeViolation(server int) bool {
	return j.now < j.violation.At && slices.ContainsFunc(j.run[j.now:j.violation.At], func(e simnet.Event) bool {
		return e.Kind == simnet.Crashed && e.Node == server
	})
}
