package figure2

import "fmt"

// LostSnapshot is the departure of a server that discards entries without persisting the snapshot that replaces them.
var LostSnapshot = Mistake{
	Name: "snapshot not persisted",
	Rule: `Section 7: "the entire current system state is written to a snapshot on stable storage, then the entire ` +
		`log up to that point is discarded"`,
}

// emptySnapshot is the digest of no bytes (64-bit FNV-1a).
const emptySnapshot = "cbf29ce484222325"

// disk is what is known about the snapshot on the disk of a server.
type disk struct {
	saved    int         // the event of the last write, or 0
	snapshot string      // the digest of the snapshot that this write left, or ""
	had      map[int]int // by index: the last event in which the server took or received a snapshot up to it

	// restarted is the last write before a restart, and 0 once the server has applied something. That write left the
	// snapshot restored.
	restarted int
	restored  string
}

func newDisk() disk { return disk{had: map[int]int{}} }

func (d *disk) restarts() { d.restarted, d.restored = d.saved, d.snapshot }

// resumes checks the first command that a server applies after a restart. Its service has the state of the snapshot on
// the disk, or the initial one, so no later command may be skipped.
func (j *judge) resumes(server int, a Applied) {
	s := &j.servers[server]
	switch {
	case s.restarted == 0:
	case s.restored != "":
		j.skips(server, a.Index-1, fmt.Sprintf("resumes at index %d", a.Index))
	case j.snapshots && s.covered > 0 && a.Index > j.next(0):
		j.depart(LostSnapshot, []int{s.restarted, s.started},
			"%v restarts without a snapshot on its disk and resumes at index %d; the commands before it are lost",
			id(server), a.Index)
	}
	s.restarted = 0
}

// restores checks the first snapshot that a server applies after a restart.
func (j *judge) restores(server int, a SnapshotApplied) {
	s := &j.servers[server]
	switch {
	case s.restarted == 0:
	case s.restored == a.Snapshot:
		j.skips(server, a.Index, fmt.Sprintf("applies it as one up to index %d", a.Index))
	case s.restored == "" && s.covered > 0 && a.Index > 0 && a.Snapshot == emptySnapshot:
		j.depart(LostSnapshot, []int{s.restarted, s.started},
			"%v restarts without a snapshot on its disk and applies an empty snapshot up to index %d",
			id(server), a.Index)
	}
	s.restarted = 0
}

// skips: after a restart, a server acts as if its service had all commands up to an index. It has lost a snapshot if it
// had one up to that index, and the one on its disk is older.
func (j *judge) skips(server, index int, how string) {
	s := &j.servers[server]
	older, known := j.covers[s.restored]
	if at, had := s.had[index]; known && had && j.next(older) <= index {
		j.depart(LostSnapshot, []int{s.restarted, s.started, at},
			"%v restarts with a snapshot up to index %d on its disk and %s; the commands between are lost",
			id(server), older, how)
	}
}

// askedFirst returns what was on the disk of a server when this candidate first asked for its vote in this term: it may have given it,
// and restarted before the reply left.
func (s *server) askedFirst(c *call, q RequestVote) string {
	of := [2]int{c.from, q.Term}
	if _, known := s.asked[of]; !known {
		s.asked[of] = s.state
	}
	return s.asked[of]
}

// savesVote: c.to gives its vote, for the first time in a term. The vote is on its disk
// before the reply leaves, so that something else is there than when the request came. Of
// code that never writes anything nothing is expected yet.
func (j *judge) savesVote(c *call, q RequestVote) {
	s := &j.servers[c.to]
	previous := event{server: -1}
	for term, vote := range s.given {
		if term != q.Term && vote.at > previous.at {
			previous = vote
		}
	}
	// A server that keeps votedFor when its term changes may have this vote on its disk already.
	// Some also set votedFor to the leader that they follow.
	saved := previous.server == c.from
	for term, leader := range j.leaders {
		saved = saved || leader.server == c.from && term < q.Term && term <= s.leader
	}
	if j.persists && s.state == c.state && !saved {
		j.depart(ForgottenVote, nil, "%v votes for %v in term %d without persisting the vote", id(c.to), id(c.from), q.Term)
	}
}

// savesEntries: likewise for entries that c.to was never sent before.
func (j *judge) savesEntries(c *call, q AppendEntries) {
	if s := &j.servers[c.to]; j.persists && c.news && s.state == c.state {
		j.depart(NotStored, nil, "%v acknowledges new entries up to index %d without persisting them",
			id(c.to), q.PrevLogIndex+len(q.Entries))
	}
}
