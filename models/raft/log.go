package raft

import (
	"iter"
	"strconv"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// log reads what students' Rafts print: S0 for a server, T1 for a term, and what happens in the words of
// the paper.
var log = &catalog.Log{
	New: func(k catalog.Constants) (spec.Checkable, error) {
		c := config(k)
		c.follows, c.MaxCrashes, c.edited = true, 0, false
		return c.model(), nil
	},
	Nodes:  "nodes",
	Batch:  &catalog.Batch{Action: "HandleAppendEntriesRequest", Count: "entries", Index: "prevLogIndex", Part: "entry", Joins: sentAtOnce},
	Raises: map[string]string{"Timeout": "terms", "ClientRequest": "log"},
	Greatest: map[string][]string{
		"terms": {"term+1", "currentTerm+1", "lastLogTerm+1", "prevLogTerm+1"}, // one that the log does not tell
		"log":   {"log", "lastLogIndex", "prevLogIndex+1", "commitIndex", "leaderCommit", "index"},
	},
	Patterns: logPatterns, Consensus: logVocabulary,
}

// A system sends again whatever it takes for lost, several entries at once, and has its own ways to find out where
// a follower's log departs from its leader's. So Model knows no nextIndex where it follows a log: a leader may send any
// entry at any time, as long as it is one of its own.

// sentAtOnce: entries in one request come with the same commit index, for which those before it have "all".
func sentAtOnce(part, next map[string]string) bool {
	commit := next["leaderCommit"]
	index, _ := strconv.Atoi(next["prevLogIndex"])
	return part["leaderCommit"] == commit || part["leaderCommit"] == "all" && commit == strconv.Itoa(index+1)
}

// all is the commit index of a request that tells of one beyond its own entry: the difference does not matter.
const all = 255

// sendable are the numbers of entries that a request may have, or, where a log is followed, the indices before an entry.
func (c *Config) sendable() iter.Seq[int] {
	if c.follows {
		return spec.Range(0, c.MaxLog)
	}
	return spec.Range(0, 1)
}

// sendAfter: leader i sends j the entry after the index prev, and the same request without it.
func (c *Config) sendAfter(s *State, i, j Server, prev int) bool {
	n := s.Server.At(i)
	if prev > n.Log.Len() {
		return false
	}
	m := Message{Type: AppendEntriesRequest, From: i, To: j, Term: n.CurrentTerm, PrevLogIndex: uint8(prev)}
	if prev > 0 {
		m.PrevLogTerm = n.Log.Get(prev).Term
	}
	for last := prev; last <= min(prev+1, n.Log.Len()); last++ {
		if m.LeaderCommit = n.CommitIndex; int(n.CommitIndex) > last {
			m.LeaderCommit = all
		}
		if last > prev {
			m.Entry = n.Log.Get(last)
		}
		s.Messages.Send(m)
	}
	return true
}

// forgetMatches forgets what followers store of what is committed, as it can matter no more. It can be heard again.
func (c *Config) forgetMatches(n *ServerState) {
	for j := range c.Servers.All() {
		if c.follows && n.MatchIndex.Get(j) <= n.CommitIndex {
			n.MatchIndex.Set(j, 0)
		}
	}
}
