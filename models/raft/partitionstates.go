package raft

// This file keeps the search under a partition finite and small. It leaves out steps that change nothing, and merges
// states that have the same future.

import (
	"slices"

	"github.com/mcheck/mcheck/spec"
)

// forgetOutsiders merges the states that differ only in the outsiders. Pictures keep their last state.
func (f failoverForm) forgetOutsiders(s *FailoverState) {
	if !f.isCut(s) || f.rules.unranked {
		return
	}
	for i := range f.rules.cut.outsiders.All() {
		s.Server.Set(i, ServerState{})
	}
}

// skipsRequest reports whether a request of i to j takes no step during the partition. One that changes nothing would
// only lengthen a loop, so it is sent only if nothing else is left to happen.
func (f failoverForm) skipsRequest(s *FailoverState, i, j Server) bool {
	if !f.isCut(s) || f.changes(s, i, j) {
		return false
	}
	if f.isDown(s, i, j) || f.repairing(s) {
		return true
	}
	for other := range f.rules.Servers.All() {
		if trial := *s; f.timerFires(&trial, other) {
			return true
		}
	}
	return false
}

// overtakes reports whether m would arrive before an earlier message of its exchange. A candidate counts its votes only
// when the exchange is over, so under the original rules one order stands for all.
func (f failoverForm) overtakes(s *FailoverState, m Message) bool {
	if !f.isCut(s) || !f.rules.brief {
		return false
	}
	first, _ := f.firstDeliverable(s)
	return m != first
}

func (f failoverForm) firstDeliverable(s *FailoverState) (Message, bool) {
	for m := range s.current() {
		if next, ok := s.next(m.To, m.From); ok {
			return next, true
		}
	}
	return Message{}, false
}

// widestGap is the greatest distance between terms that is kept. A server that is so far behind is still behind after
// its next timeout.
const widestGap = 2

// pullLaggards raises the term of each server that is far behind all servers with which it shares a link. Its distance
// to the other servers would multiply the states, although no message compares their terms.
func (f failoverForm) pullLaggards(s *FailoverState) {
	servers := f.rules.Servers
	for i := range servers.All() {
		nearest, isLinked := f.lastTerm(), false
		for j := range servers.Others(i) {
			if !f.isDown(s, i, j) || !f.isDown(s, j, i) {
				nearest, isLinked = min(nearest, s.Server.At(j).CurrentTerm), true
			}
		}
		if n := s.Server.At(i); isLinked && n.Role != Leader && n.CurrentTerm+widestGap < nearest {
			n.CurrentTerm = nearest - widestGap
		}
	}
}

// narrowGaps keeps the terms finite, although a server that hears nobody can fall behind without limit. It leaves at
// most one unused term between two that are in use, which is as if the servers below had timed out in vain.
func (f failoverForm) narrowGaps(s *FailoverState) {
	f.pullLaggards(s)
	used := []Term{0}
	f.rules.terms(&s.Server, nil, func(t *Term) { used = append(used, *t) })
	slices.Sort(used)
	f.rules.terms(&s.Server, nil, func(t *Term) {
		narrowed := Term(0)
		for k := 1; k < len(used) && used[k] <= *t; k++ {
			narrowed += min(used[k]-used[k-1], widestGap)
		}
		*t = narrowed
	})
}

// awaitsCommit reports whether a leader commits what it can before the next exchange begins. Under the original rules
// no election depends on a commit index, so the search under a partition leaves commits out, and so may its pictures.
func (f failoverForm) awaitsCommit() bool {
	return !f.rules.brief && (f.rules.cut == nil || !f.rules.unranked)
}

// forgetVotes merges the states that differ only in elections which are over. No request is sent twice, so it matters
// only whether a server has voted. The traces of a small cluster are easier to read without this.
func (f failoverForm) forgetVotes(s *FailoverState) {
	const largestExact = 4 // servers
	if !f.rules.brief && !f.rules.retraces || f.rules.Servers.Len() <= largestExact {
		return
	}
	for i := range f.rules.Servers.All() {
		n := s.Server.At(i)
		if !spec.None(n.VotedFor) {
			n.VotedFor = i
		}
		if n.Role == Candidate && !f.rules.isQuorum(n.VotesGranted.Len()) {
			n.become(Follower)
		}
	}
}
