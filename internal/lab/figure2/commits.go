package figure2

import (
	"fmt"
	"math"
	"slices"
)

// The mistakes of committing and applying entries.
var (
	StateMachineSafety = Mistake{
		Name: "State Machine Safety",
		Rule: `Figure 3: "if a server has applied a log entry at a given index to its state machine, no other server will ever apply a different log entry for the same index"`,
	}
	OldEntry = Mistake{
		Name: "entry of an older term committed",
		Rule: `Figure 2, Leaders: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term == currentTerm: set commitIndex = N" (section 5.4.2)`,
		Bug:  "commit-old-term",
	}
	OldReply = Mistake{
		Name: "acknowledgement of an older term counted",
		Rule: `Figure 2, State: matchIndex[] is "reinitialized after election"`,
	}
	Unacknowledged = Mistake{
		Name: "entry committed without a majority",
		Rule: `Figure 2, Leaders: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term == currentTerm: set commitIndex = N"`,
	}
	Unchecked = Mistake{
		Name: "commit index beyond the last new entry",
		Rule: `Figure 2, AppendEntries RPC, receiver 5: "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)"`,
		Bug:  "blind-commit",
	}
	OutOfOrder = Mistake{
		Name: "commands applied out of order",
		Rule: `Figure 2, All Servers: "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"`,
	}
)

// committer is what a server can know about committed entries. It survives restarts, since a
// server may keep its commit index on disk.
type committer struct {
	known int // the greatest commit index that it can have

	// A follower takes what it was told, as far as its log has been compared with that of the
	// leader. It may keep requests that come too early, and compare them later.
	told     int
	compared position
	early    []AppendEntries
	mistaken int // it has taken a heartbeat about this entry for matching, and it does not

	// A leader counts acknowledgements, by the term of which it is the leader.
	counted map[int]*count

	lastApplied int // since the last restart, 0 if there is nothing yet
	offered     int // the index of the last snapshot that it has offered to its service, which may not install it
}

// count has, for each follower, the last index that it has acknowledged to a leader: first
// those that count, then also those that a leader might count by mistake.
type count [oldReply + 1][]int

// Kinds of acknowledged entries.
const (
	ownEntry  = iota // an entry of the leader's term
	oldEntry         // one of an older term
	unmatched        // one that the follower does not have: it should have refused a heartbeat
	oldReply         // one that it acknowledged when the leader led an older term
)

// beginning is before the first entry, whether that has index 0 or 1.
var beginning = position{index: -1}

func newCommitter() committer { return committer{counted: map[int]*count{}, compared: beginning} }

func (s *server) count(term, servers int) *count {
	n := s.counted[term]
	if n == nil {
		n = &count{}
		for kind := range n {
			n[kind] = make([]int, servers)
		}
		s.counted[term] = n
	}
	return n
}

func (n *count) add(kind, follower, index int) {
	for ; kind < len(n); kind++ {
		n[kind][follower] = max(n[kind][follower], index)
	}
}

// majority returns up to where a majority has the log of the leader, which has all of it.
func (n *count) majority(kind, leader int) int {
	indexes := slices.Clone(n[kind])
	indexes[leader] = math.MaxInt
	slices.Sort(indexes)
	return indexes[(len(indexes)-1)/2]
}

// all returns up to where every server has acknowledged the log of the leader in its term. No later leader can lack
// these entries, whatever their terms are (section 5.4.2).
func (n *count) all(leader int) int {
	indexes := slices.Clone(n[oldEntry])
	indexes[leader] = math.MaxInt
	return slices.Min(indexes)
}

// counts: the leader c.from hears that c.to has stored entries. It may count them when it
// leads no longer, since a majority has stored them all the same.
func (j *judge) counts(c *call, q AppendEntries) {
	s := &j.servers[c.from]
	kind := ownEntry
	switch {
	case c.unmatched:
		kind = unmatched
	case c.match.term != q.Term && c.match.term != anyTerm:
		kind = oldEntry
	}
	n := s.count(q.Term, len(j.servers))
	n.add(kind, c.to, c.match.index)
	s.known = max(s.known, n.majority(ownEntry, c.from), n.all(c.from))
	if s.leading > q.Term {
		s.count(s.leading, len(j.servers)).add(oldReply, c.to, c.match.index)
	}
}

// hearsCommit: a server hears from a leader what is committed, and may remember that. It may have
// compared its log for a heartbeat that it seems to refuse: leaders need not look at these replies.
func (j *judge) hearsCommit(c *call, q AppendEntries) {
	s := &j.servers[c.to]
	if q.NoCommit { // it may have been told anything
		q.LeaderCommit = math.MaxInt
	}
	s.told = max(s.told, q.LeaderCommit)
	r, answers := c.reply.(AppendEntriesReply)
	switch end := q.last(); {
	case answers && !r.Success && r.Term > q.Term:
	case answers && !r.Success && q.PrevLogIndex > s.compared.index && (len(q.Entries) > 0 || !j.mayHave(c.to, end)):
		s.early = append(s.early, q)
	case len(q.Entries) == 0 && !j.mayHave(c.to, end):
		s.mistaken = max(s.mistaken, end.index)
	case q.Term < s.leader: // it was handled before the newer leader was heard
		s.known = max(s.known, min(q.LeaderCommit, end.index))
	default:
		s.compares(end)
	}
}

// compares: the log of a server is that of its leader up to an entry, and as far as requests
// follow on it that came too early.
func (s *server) compares(end position) {
	for s.compared.index < end.index {
		s.compared = end
		s.early = slices.DeleteFunc(s.early, func(q AppendEntries) bool {
			if q.PrevLogIndex > s.compared.index {
				return false
			}
			if last := q.last(); last.index > end.index {
				end = last
			}
			return true
		})
	}
	s.known = max(s.known, min(s.told, s.compared.index))
}

// last returns the last of the entries, or the previous one if there is none.
func (q AppendEntries) last() position {
	if n := len(q.Entries); n > 0 {
		return position{q.PrevLogIndex + n, q.Entries[n-1].Term}
	}
	return position{q.PrevLogIndex, q.PrevLogTerm}
}

// hearsSnapshot: what a snapshot covers is committed. The server may also keep entries that come with it.
func (s *server) hearsSnapshot(q InstallSnapshot) {
	s.covered = max(s.covered, q.LastIncludedIndex+q.Entries)
	s.told = max(s.told, q.LastIncludedIndex)
	s.known = max(s.known, q.LastIncludedIndex)
}

// commits: a server shows that its commit index is at least so much.
func (j *judge) commits(server, index int) {
	s := &j.servers[server]
	if index <= s.known {
		return
	}
	known := s.known
	s.known = index
	if s.leading < s.leader {
		if index <= s.mistaken {
			j.depart(Unmatched, nil, "%v commits entry %d, where its log does not match the leader's", id(server), index)
			return
		}
		j.depart(Unchecked, nil, "%v commits entry %d, but has matched its log with the leader's only up to entry %d",
			id(server), index, known)
		return
	}
	n := s.count(s.leading, len(j.servers))
	for kind, why := range []struct {
		Mistake
		text string
	}{
		oldEntry:  {OldEntry, "although the entry is from an older term"},
		unmatched: {Unmatched, "counting a server whose log does not match its own"},
		oldReply:  {OldReply, "counting an acknowledgement from an older term"},
	} {
		if kind != ownEntry && n.majority(kind, server) >= index {
			j.depart(why.Mistake, nil, "%v commits entry %d in term %d, %s", id(server), index, s.leading, why.text)
			return
		}
	}
	j.depart(Unacknowledged, nil, "%v commits entry %d in term %d, but a majority has acknowledged only up to entry %d",
		id(server), index, s.leading, n.majority(oldReply, server))
}

// applies: a server hands a command to its service. A follower shows so that its commit index is at least that of the
// command. A leader shows its commit index when it sends it, so that this is checked here only if servers apply
// different commands at this index.
func (j *judge) applies(server int, a Applied) {
	s, first := &j.servers[server], j.applied[a.Index]
	if j.disputed[a.Index] || s.leading < s.leader {
		j.commits(server, a.Index)
	}
	if first.text != a.Command {
		j.violate(StateMachineSafety, []int{first.at}, "%v applies %s at index %d, where %v has applied %s", id(server), a.Command, a.Index, id(first.server), first.text)
	}
	if s.lastApplied > 0 && a.Index != j.next(s.lastApplied) && (s.offered == 0 || a.Index != j.next(s.offered)) {
		j.depart(OutOfOrder, nil, "%v applies index %d after index %d%s", id(server), a.Index, s.lastApplied,
			j.skipped(server, a.Index))
	}
	s.lastApplied = a.Index
}

// skipped returns a clause that names the first command that a server leaves out if it applies an index now, or "".
func (j *judge) skipped(server, index int) string {
	s := &j.servers[server]
	reached := s.lastApplied
	if s.offered < index { // the service may have installed that snapshot
		reached = max(reached, s.offered)
	}
	if due := j.next(reached); due < index {
		return fmt.Sprintf(", so it has skipped index %d", due)
	}
	return ""
}

// next returns the index of the command behind another. Some entries have no command, such as
// the one with which a leader begins its term: no server applies them.
func (j *judge) next(index int) int {
	for next := index + 1; next <= j.end; next++ {
		if contains(j.applied, next) {
			return next
		}
	}
	return index + 1
}
