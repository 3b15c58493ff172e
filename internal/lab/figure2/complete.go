package figure2

import (
	"math"
	"slices"

	"github.com/mcheck/mcheck/simnet"
)

// Parts is a set of the fields of AppendEntries that describe the log.
type Parts uint8

// The members of Parts. EntryTerms and EntryCommands are fields of each entry.
const (
	PrevIndex Parts = 1 << iota
	PrevTerm
	EntryTerms
	EntryCommands

	AllParts = PrevIndex | PrevTerm | EntryTerms | EntryCommands
)

// These stand for a PrevLogTerm that is not known, and for such a PrevLogIndex of a heartbeat. They excuse whatever
// any other value would: the entry matches, it is of the leader's term, and it ends the log.
const anyTerm, anyIndex = math.MaxInt, math.MaxInt / 2

// complete supplies the parts of AppendEntries that were not read. Start has told the index, the term and the command
// of each entry, so its command determines the other two, and they determine its command. complete reports false, and
// changes nothing, unless every entry in the run agrees with that record.
func complete(run []simnet.Event) bool {
	read := partsRead(run)
	if read == AllParts {
		return true
	}
	accepted, ok := proposals(run)
	if !ok || read&EntryCommands == 0 && read != AllParts&^EntryCommands {
		return false
	}
	completed := slices.Clone(run)
	for i, e := range run {
		if q, is := e.Value.(AppendEntries); is {
			if completed[i].Value, ok = accepted.complete(q, read); !ok {
				return false
			}
		}
	}
	copy(run, completed)
	return true
}

// partsRead returns the parts that were read in every request of a run.
func partsRead(run []simnet.Event) Parts {
	read := AllParts
	for _, e := range run {
		if q, ok := e.Value.(AppendEntries); ok && q.TermOnly {
			read &= q.Read
		}
	}
	return read
}

// A record has the entries that Start has accepted.
type record struct {
	places   map[string]position // by command
	commands map[position]string
}

// proposals returns the record of a run, and whether it is unambiguous and agrees with what is applied.
func proposals(run []simnet.Event) (record, bool) {
	r := record{map[string]position{}, map[position]string{}}
	for _, e := range run {
		if v, ok := e.Value.(Proposed); ok {
			p := position{v.Index, v.Term}
			if contains(r.places, v.Command) || contains(r.commands, p) {
				return r, false
			}
			r.places[v.Command], r.commands[p] = p, v.Command
		}
	}
	return r, !slices.ContainsFunc(run, func(e simnet.Event) bool {
		v, ok := e.Value.(Applied)
		return ok && r.places[v.Command].index != v.Index
	})
}

// complete returns a request with the parts that were not read, and whether the others agree with the record.
func (r record) complete(q AppendEntries, read Parts) (AppendEntries, bool) {
	q.Entries = slices.Clone(q.Entries)
	if read&EntryCommands == 0 {
		return q, r.addCommands(q)
	}
	first := anyIndex
	for i, e := range q.Entries {
		p, ok := r.places[e.Command]
		if i == 0 {
			first = p.index
		}
		if !ok || p.index != first+i || read&EntryTerms != 0 && p.term != e.Term {
			return q, false
		}
		q.Entries[i].Term = p.term
	}
	if read&PrevIndex == 0 {
		q.PrevLogIndex = first - 1
	}
	if read&PrevTerm == 0 || read&PrevIndex == 0 && first == anyIndex {
		q.PrevLogTerm = anyTerm
	}
	if first == 1 {
		q.PrevLogTerm = 0
	}
	return q, true
}

// addCommands sets the commands of a request, and reports whether its indexes are those of the record.
func (r record) addCommands(q AppendEntries) bool {
	for i, e := range q.Entries {
		command, ok := r.commands[position{q.PrevLogIndex + 1 + i, e.Term}]
		if !ok {
			return false
		}
		q.Entries[i].Command = command
	}
	if q.PrevLogTerm <= 0 {
		return q.PrevLogIndex == 0
	}
	return contains(r.commands, position{q.PrevLogIndex, q.PrevLogTerm})
}

// isKnown reports whether the run shows what the rule behind a mistake needs.
func (j *judge) isKnown(m Mistake) bool {
	switch {
	case m.votes:
		return !j.unreadVotes
	case j.unreadSnapshot:
		return false
	case m == OutOfOrder, m == LostSnapshot:
		return true
	case m == OldLeader:
		return !j.unreadReplies
	case m == Moved, m == Overwritten:
		return !j.unreadEntries
	}
	return !j.unreadEntries && !j.unreadReplies
}
