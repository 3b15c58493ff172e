package figure2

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
	if s := &j.servers[c.to]; j.persists && s.state == c.state {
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
