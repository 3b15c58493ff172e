package figure2

import (
	"fmt"
	"slices"
)

// The mistakes of logs.
var (
	Unmatched = Mistake{
		Name: "no check of the previous entry",
		Rule: `Figure 2, AppendEntries RPC, receiver 2: "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"`,
		Bug:  "no-prevlog-check",
	}
	OldLeader = Mistake{
		Name: "entries of an old leader stored",
		Rule: `Figure 2, AppendEntries RPC, receiver 1: "Reply false if term < currentTerm"`,
		Bug:  "stale-append",
	}
	Truncated = Mistake{
		Name: "entries deleted without a conflict",
		Rule: `Figure 2, AppendEntries RPC, receiver 3: "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it"`,
		Bug:  "truncate-always",
	}
	NotStored = Mistake{
		Name: "acknowledged entries not stored",
		Rule: `Figure 2, AppendEntries RPC, receiver 4: "Append any new entries not already in the log"; State: log[] is "updated on stable storage before responding to RPCs"`,
	}
	Discarded = Mistake{
		Name: "entries behind a snapshot discarded",
		Rule: `Figure 13, receiver 6: "If existing log entry has same index and term as snapshot's last included entry, retain log entries following it and reply"`,
	}
	Overwritten = Mistake{
		Name: "two entries of one index and term",
		Rule: `Figure 3, Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new entries"`,
		Bug:  "stale-append",
	}
	Moved = Mistake{
		Name: "entry sent with another index",
		Rule: `Figure 13, lastIncludedIndex: "the snapshot replaces all entries up through and including ` +
			`this index"; later entries keep their indexes`,
	}
)

// follower is what is known about the log of a server from the entries that it was sent.
// Others can only be there if it has led their term.
type follower struct {
	sent    map[position]int // the newest term whose leader sent it
	covered int              // the index up to which it may have a snapshot in place of entries

	// leader is the newest term whose leader has sent it something, and before is the newest such term but one.
	// latest is the number of the latest call from the leader of the newest term.
	leader, before, latest int

	installed int // since when it has the last snapshot that a leader has sent

	// stored has, by index, what it has acknowledged to the newest leader, last is the most
	// up-to-date entry that no server can have deleted since.
	stored map[int]ack
	last   ack

	// cut is the end of the last request that was shorter than its log, and for which it wrote to its disk nonetheless.
	cut ack
}

// ack says that a server has told the leader of a term that it has stored an entry.
type ack struct {
	position
	leader int // its term
	at     int
}

func (p position) String() string { return fmt.Sprintf("entry %d of term %d", p.index, p.term) }

func newFollower() follower { return follower{sent: map[position]int{}, stored: map[int]ack{}} }

// position is that of an entry in a log.
type position struct{ index, term int }

// upToDate reports whether a log that ends with p is at least as up-to-date as one that
// ends with q (section 5.4.1).
func (p position) upToDate(q position) bool {
	return p.term > q.term || p.term == q.term && p.index >= q.index
}

// follows: a server is sent something by the leader of a term. Only a newer leader makes it
// delete entries, and it may do so whether or not it answers.
func (s *server) follows(c *call, term int) {
	if c.first = term > s.leader; c.first {
		s.leader, s.before, s.latest = term, s.leader, 0
		s.last, s.compared, s.early = ack{}, beginning, nil
	}
	if term == s.leader {
		s.latest = max(s.latest, c.number)
	}
}

// receives: c.to is sent entries. If it refuses them for want of the previous one, it might keep
// them until it has that; if it is in a newer term, it does not store them.
func (j *judge) receives(c *call, q AppendEntries) (news bool) {
	s := &j.servers[c.to]
	if r, ok := c.reply.(AppendEntriesReply); ok && !r.Success && r.Term > q.Term {
		return false
	}
	for i, e := range q.Entries {
		p := position{q.PrevLogIndex + 1 + i, e.Term}
		news = news || !j.mayHave(c.to, p)
		s.sent[p] = max(s.sent[p], q.Term)
	}
	return news
}

// mayHave reports whether the server can have an entry at p: a leader has sent it, or it has
// created it itself, and no newer leader has replaced it. A candidate that has sent nothing
// may have become leader all the same, unless the term has another.
func (j *judge) mayHave(server int, p position) bool {
	s := &j.servers[server]
	if p.index <= s.covered || p.term <= 0 || p.term == anyTerm {
		return true
	}
	from := s.sent[p]
	if leader, ok := j.leaders[p.term]; ok && leader.server == server || !ok && contains(s.stood, p.term) {
		from = max(from, p.term)
	}
	other := s.stored[p.index]
	return from > 0 && (other.term == p.term || other.leader <= from)
}

// stores: c.to says that it has stored the entries of c.
func (j *judge) stores(c *call, q AppendEntries, r AppendEntriesReply) {
	s := &j.servers[c.to]
	if c.term > q.Term {
		// It may say so by mistake, and store nothing. The leader believes it only if the
		// reply has no newer term.
		if wrote := c.news && !j.unreadEntries && c.state != s.state; wrote || r.Term <= q.Term {
			j.depart(OldLeader, nil, "%v accepts entries from the leader of term %d, although it has reached term %d",
				id(c.to), q.Term, c.term)
		}
		return
	}
	c.match = q.last()
	if prev := (position{q.PrevLogIndex, q.PrevLogTerm}); !j.mayHave(c.to, prev) {
		// A heartbeat does no harm yet: see committer.
		c.unmatched = true
		if len(q.Entries) > 0 {
			j.depart(Unmatched, nil, "%v accepts entries after %v, which it does not have", id(c.to), prev)
		}
		return
	}
	if q.Term == s.leader && s.compared.index > c.match.index {
		c.match = s.compared // the reply may speak for other requests, too
	}
	if q.Term == s.leader && c.term == q.Term && q.last().index < s.last.index && c.state != s.state {
		s.cut = ack{q.last(), q.Term, j.now}
	}
	j.savesEntries(c, q)
	// Within a term nothing but the log changes on the disk when entries come.
	j.savesLogs = j.savesLogs || c.news && c.term == q.Term && c.state != s.state
	for i, e := range q.Entries {
		a := ack{position{q.PrevLogIndex + 1 + i, e.Term}, q.Term, j.now}
		if q.Term >= s.stored[a.index].leader {
			s.stored[a.index] = a
		}
		if q.Term == s.leader && a.upToDate(s.last.position) {
			s.last = a
		}
	}
}

// refuses: c.to says that the previous entry is not in its log. It is, if it has been
// acknowledged to this leader or the one before, whose messages alone could delete it. A
// server may refuse requests for other reasons: because of their term, because a later one has
// overtaken them, because all that is in them is committed or in a snapshot, or because it has
// only just heard of the leader. What it says to a heartbeat means nothing where leaders do not
// look at that.
func (j *judge) refuses(c *call, q AppendEntries, r AppendEntriesReply) {
	s := &j.servers[c.to]
	prev := position{q.PrevLogIndex, q.PrevLogTerm}
	a := s.stored[prev.index]
	switch {
	case c.first, a.position != prev || a.at > c.delivered || a.leader < s.before:
	case r.Term != q.Term || s.newest > q.Term || s.latest != c.number:
	case prev.index <= s.covered || prev.index < s.known || len(q.Entries) == 0:
	default:
		j.loses(c.to, a, "%v no longer has %v, which it acknowledged", id(c.to), prev)
	}
}

// standsWithShorterLog: a candidate says where its log ends. It looked at that after it had
// left the term in which it acknowledged its last entry.
func (j *judge) standsWithShorterLog(c *call, q RequestVote) {
	s, end := &j.servers[c.from], position{q.LastLogIndex, q.LastLogTerm}
	if a := s.last; !q.TermOnly && a.leader > 0 && a.leader < q.Term && a.index > s.covered && j.isBehind(end, a) {
		j.loses(c.from, a, "%v starts an election with a log that ends at %v, but acknowledged %v earlier",
			id(c.from), end, a.position)
	}
}

// votesForOlderLog: c.to votes, and its log goes at least as far as the last entry that it has
// acknowledged. If it may have forgotten that in a restart, this is another mistake.
func (j *judge) votesForOlderLog(c *call, q RequestVote) {
	s, end := &j.servers[c.to], position{q.LastLogIndex, q.LastLogTerm}
	switch a := c.last; {
	case q.TermOnly, a.leader == 0 || a.leader != s.leader || a.at <= s.started && !j.savesLogs || !j.isBehind(end, a):
	case s.cut.at > a.at && !j.isBehind(end, s.cut): // the vote is right for the log that it has left
		j.depart(Truncated, []int{a.at}, "%v acknowledged %v, rewrote its log for a shorter request, and now votes for %v, "+
			"whose log ends at %v", id(c.to), a.position, id(c.from), end)
	default:
		j.depart(OlderLog, []int{a.at}, "%v votes for %v, whose log ends at %v, although it has acknowledged %v",
			id(c.to), id(c.from), end, a.position)
	}
}

// isBehind reports whether the log of a candidate ends before an entry.
func (j *judge) isBehind(end position, a ack) bool {
	return end.term < a.term || !slices.Contains(j.verdict.Unclear, "LastLogIndex") && !end.upToDate(a.position)
}

// loses: an entry that a server has acknowledged is gone, though no newer leader can have
// deleted it.
func (j *judge) loses(server int, a ack, format string, args ...any) {
	m := Truncated
	switch s := &j.servers[server]; {
	case a.at < s.started && !j.savesLogs:
		m = NotStored
	case a.at < s.installed:
		m = Discarded
	}
	j.depart(m, []int{a.at}, format, args...)
}

// place is an index, and the event that has shown it.
type place struct{ index, at int }

// sendsEntries: entries of the same index and term are the same, whichever server sends them, and an entry
// has one index. A command that clients propose twice may be there twice.
func (j *judge) sendsEntries(c *call, q AppendEntries) {
	for i, e := range q.Entries {
		p := position{q.PrevLogIndex + 1 + i, e.Term}
		if first, ok := j.places[e]; !ok {
			j.places[e] = place{p.index, j.now}
		} else if first.index != p.index && j.proposed[e.Command] == 1 {
			m := Moved
			if !j.snapshots {
				m.Rule = `Figure 2, AppendEntries RPC: prevLogIndex is the "index of log entry immediately preceding new ones"`
			}
			j.depart(m, []int{first.at}, "%v sends %v of term %d as entry %d, but earlier it was entry %d",
				id(c.from), e.Command, e.Term, p.index, first.index)
		}
		if first, ok := j.entries[p]; !ok {
			j.entries[p] = command{e.Command, event{c.from, j.now}}
		} else if first.text != e.Command {
			j.depart(Overwritten, []int{first.at}, "%v sends %v as %v, which earlier held %v",
				id(c.from), e.Command, p, first.text)
		}
	}
}
