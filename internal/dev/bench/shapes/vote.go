package main

import (
	"fmt"

	"github.com/mcheck/mcheck/spec"
)

// Server is one of the servers.
type Server struct{ spec.Index }

func (s Server) String() string { return spec.Name("s", s) }

// Node is the state of one server.
type Node struct {
	Term     int
	Leader   bool
	VotedFor Server
	Votes    spec.Subset[Server]
}

// VoteState is the state of an election.
type VoteState struct {
	Nodes   spec.Fn[Server, Node, [5]Node]
	Network spec.MessageBag[Message]
}

// Message asks for a vote, or gives one.
type Message struct {
	Type     string
	From, To Server
	Term     int
}

// Ends returns the sender and the receiver.
func (m Message) Ends() (from, to any) { return m.From, m.To }

// Vote elects a leader among n servers, in at most k terms.
func Vote(n, k int) spec.Model[VoteState] {
	type S = VoteState
	servers := spec.NewDomain[Server](n)
	network := func(s *S) spec.Channel[Message] { return &s.Network }
	return spec.Model[S]{
		Name: "vote", Domains: []spec.AnyDomain{servers}, Init: spec.Only(S{}),
		Actions: []spec.Action[S]{
			spec.ForAll("Timeout", servers.All(), func(s *S, i Server) bool {
				me := s.Nodes.At(i)
				if me.Term == k || me.Leader {
					return false
				}
				*me = Node{Term: me.Term + 1, VotedFor: i, Votes: spec.SubsetOf(i)}
				for j := range servers.Others(i) {
					s.Network.Send(Message{"ask", i, j, me.Term})
				}
				return true
			}),
			spec.Receive("Answer", network, func(s *S, m Message) bool {
				if m.Type != "ask" {
					return false
				}
				me := s.Nodes.At(m.To)
				if m.Term > me.Term {
					*me = Node{Term: m.Term, VotedFor: m.From}
					s.Network.Send(Message{"vote", m.To, m.From, m.Term})
				}
				return true
			}),
			spec.Receive("Count", network, func(s *S, m Message) bool {
				if m.Type != "vote" {
					return false
				}
				if me := s.Nodes.At(m.To); m.Term == me.Term && me.VotedFor == m.To {
					me.Votes.Add(m.From)
					me.Leader = 2*me.Votes.Len() > n
				}
				return true
			}),
		},
		Terminal: func(*S) bool { return true },
		Properties: []spec.Property[S]{spec.Invariant("OneLeader", func(s *S) error {
			for i, j := range servers.Pairs() {
				if a, b := s.Nodes.At(i), s.Nodes.At(j); a.Leader && b.Leader && a.Term == b.Term {
					return fmt.Errorf("%v and %v lead term %d", i, j, a.Term)
				}
			}
			return nil
		})},
	}
}
