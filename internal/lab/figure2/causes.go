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
	return m == Moved || j.canMisplace(m, e.Node) // all servers share the code that moves entries
}

// canMisplace reports false if the violation has a command at another index than its own, and a mistake of this server
// cannot have put it there. Wrong votes, commits and deletions move no entry, and a server that was always sent the
// right index has moved the entry itself.
func (j *judge) canMisplace(m Mistake, server int) bool {
	misplaced := false
	for _, at := range append(slices.Clone(j.violation.Because), j.violation.At) {
		a, _ := j.run[at].Value.(Applied)
		indexes := j.sentAs(a.Command, at)
		if j.unreadEntries || j.proposed[a.Command] != 1 || len(indexes) == 0 || indexes[0] == a.Index {
			continue
		}
		misplaced = true
		moves := m == Unmatched || m == LostSnapshot
		if moves && (server == j.run[at].Node || slices.Contains(indexes, a.Index)) {
			return true
		}
	}
	return !misplaced
}

// sentAs returns the index of a command in each request that has it before an event.
func (j *judge) sentAs(command string, until int) (indexes []int) {
	for _, e := range j.run[:until] {
		q, _ := e.Value.(AppendEntries)
		i := slices.IndexFunc(q.Entries, func(x Entry) bool { return x.Command == command })
		if i >= 0 && e.Kind == simnet.Sent {
			indexes = append(indexes, q.PrevLogIndex+1+i)
		}
	}
	return indexes
}

func (j *judge) crashesBeforeViolation(server int) bool {
	return j.now < j.violation.At && slices.ContainsFunc(j.run[j.now:j.violation.At], func(e simnet.Event) bool {
		return e.Kind == simnet.Crashed && e.Node == server
	})
}
