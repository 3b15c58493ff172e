// Package raft models Raft's elections and replication as a Go programmer writes them. A message has a body of any
// type, and the body that replicates a log holds a slice of entries.
package raft

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/spec"
)

type entry struct{ Term, Command int }

// The bodies of messages.
type (
	requestVote   struct{ Term, LastIndex, LastTerm int }
	vote          struct{ Term int }
	appendEntries struct {
		Term, PrevIndex, PrevTerm, Commit int
		Entries                           []entry
	}
	appended struct{ Term, Match int }
)

type message struct {
	From, To int
	Body     any
}

func (m message) Ends() (from, to any) { return m.From, m.To }

type server struct {
	Role                   string
	Term, VotedFor, Commit int
	Log                    []entry
	Votes                  map[int]bool
	Match                  map[int]int
}

// State is the servers and their network.
type State struct {
	Servers map[int]*server
	Net     spec.MessageBag[message]
}

// Config is the number of servers, the last term, and the most entries in a log.
type Config struct{ Nodes, Terms, Log int }

func (n *server) termAt(index int) int {
	if index == 0 {
		return 0
	}
	return n.Log[index-1].Term
}

func (c Config) timeout(s *State, i int) bool {
	n := s.Servers[i]
	if n.Role == "leader" || n.Term == c.Terms || i != n.Term%c.Nodes+1 {
		return false
	}
	n.Role, n.Term, n.VotedFor, n.Votes = "candidate", n.Term+1, i, map[int]bool{i: true}
	for j := 1; j <= c.Nodes; j++ {
		if j != i {
			s.Net.Send(message{i, j, requestVote{n.Term, len(n.Log), n.termAt(len(n.Log))}})
		}
	}
	return true
}

func (c Config) propose(s *State, i int) bool {
	n := s.Servers[i]
	if n.Role != "leader" || len(n.Log) == c.Log {
		return false
	}
	n.Log = append(n.Log, entry{n.Term, len(n.Log)})
	for j := 1; j <= c.Nodes; j++ {
		if prev := n.Match[j]; j != i {
			entries := slices.Clone(n.Log[prev:])
			s.Net.Send(message{i, j, appendEntries{n.Term, prev, n.termAt(prev), n.Commit, entries}})
		}
	}
	return true
}

func (n *server) observe(term int) {
	if term > n.Term {
		n.Role, n.Term, n.VotedFor, n.Votes, n.Match = "follower", term, 0, nil, nil
	}
}

func (c Config) deliver(s *State, m message) bool {
	n := s.Servers[m.To]
	switch b := m.Body.(type) {
	case requestVote:
		n.observe(b.Term)
		last := n.termAt(len(n.Log))
		current := b.LastTerm > last || b.LastTerm == last && b.LastIndex >= len(n.Log)
		if b.Term == n.Term && n.VotedFor == 0 && current {
			n.VotedFor = m.From
			s.Net.Send(message{m.To, m.From, vote{n.Term}})
		}
	case vote:
		if b.Term == n.Term && n.Role == "candidate" {
			if n.Votes[m.From] = true; 2*len(n.Votes) > c.Nodes {
				n.Role, n.Votes, n.Match = "leader", nil, map[int]int{}
			}
		}
	case appendEntries:
		n.observe(b.Term)
		if b.Term < n.Term || b.PrevIndex > len(n.Log) || n.termAt(b.PrevIndex) != b.PrevTerm {
			return true
		}
		for k, e := range b.Entries {
			if at := b.PrevIndex + k; at == len(n.Log) || n.Log[at].Term != e.Term {
				n.Log = append(slices.Clone(n.Log[:at]), e)
			}
		}
		match := b.PrevIndex + len(b.Entries)
		n.Commit = max(n.Commit, min(b.Commit, match))
		s.Net.Send(message{m.To, m.From, appended{n.Term, match}})
	case appended:
		if b.Term == n.Term && n.Role == "leader" && b.Match > n.Match[m.From] {
			n.Match[m.From] = b.Match
			copies := 1
			for _, match := range n.Match {
				if match >= b.Match {
					copies++
				}
			}
			if 2*copies > c.Nodes && n.termAt(b.Match) == n.Term {
				n.Commit = max(n.Commit, b.Match)
			}
		}
	}
	return true
}

func (c Config) committedAgree(s *State) error {
	for i := 1; i <= c.Nodes; i++ {
		for j := 1; j < i; j++ {
			a, b := s.Servers[i], s.Servers[j]
			if n := min(a.Commit, b.Commit, len(a.Log), len(b.Log)); !slices.Equal(a.Log[:n], b.Log[:n]) {
				return fmt.Errorf("servers %d and %d have committed different entries", j, i)
			}
		}
	}
	return nil
}

// Model returns the model.
func (c Config) Model() spec.Model[State] {
	init := State{Servers: map[int]*server{}}
	for i := 1; i <= c.Nodes; i++ {
		init.Servers[i] = &server{Role: "follower"}
	}
	nodes := spec.Range(1, c.Nodes)
	return spec.Model[State]{
		Name: "raft", Init: spec.Only(init), AllowDeadlock: true,
		Actions: []spec.Action[State]{
			spec.ForAll("Timeout", nodes, c.timeout),
			spec.ForAll("Propose", nodes, c.propose),
			spec.Receive("Deliver", func(s *State) spec.Channel[message] { return &s.Net }, c.deliver),
		},
		Properties: []spec.Property[State]{
			spec.Invariant("CommittedAgree", c.committedAgree),
			spec.Reachable("Commits", func(s *State) bool { return s.Servers[1].Commit > 0 }),
		},
	}
}
