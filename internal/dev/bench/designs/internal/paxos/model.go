// Package paxos models single-decree Paxos as a Go service might be written. A message has a body of any type, and
// the servers keep their replies in maps.
package paxos

import (
	"fmt"

	"github.com/mcheck/mcheck/spec"
)

type message struct {
	From, To int
	Body     any
}

func (m message) Ends() (from, to any) { return m.From, m.To }

// The bodies of messages.
type (
	prepare  struct{ Ballot int }
	promise  struct{ Ballot, VotedIn, Value int }
	accept   struct{ Ballot, Value int }
	accepted struct{ Ballot int }
)

type server struct {
	Promised, VotedIn, Voted int // as an acceptor

	Ballot, Proposed, Decided int // as a proposer
	Promises                  map[int]promise
	Accepts                   map[int]bool
}

type state struct {
	Servers map[int]*server
	Net     spec.MessageBag[message]
}

// Config sets the size. The servers are numbered from 1, and each of the first proposes its own number once, as both
// its ballot and its value.
type Config struct{ Servers, Proposers int }

// broadcast sends a message to the other servers, and lets the sender handle it at once.
func (c Config) broadcast(s *state, from int, body any) {
	for to := 1; to <= c.Servers; to++ {
		c.send(s, message{from, to, body})
	}
}

func (c Config) send(s *state, m message) {
	if m.From == m.To {
		c.handle(s, m)
	} else {
		s.Net.Send(m)
	}
}

func (c Config) propose(s *state, i int) bool {
	if s.Servers[i].Ballot != 0 {
		return false
	}
	s.Servers[i].Ballot = i
	c.broadcast(s, i, prepare{i})
	return true
}

func (c Config) handle(s *state, m message) bool {
	me := s.Servers[m.To]
	switch body := m.Body.(type) {
	case prepare:
		if body.Ballot > me.Promised {
			me.Promised = body.Ballot
			c.send(s, message{m.To, m.From, promise{body.Ballot, me.VotedIn, me.Voted}})
		}
	case promise:
		if me.Promises[m.From] = body; me.Proposed == 0 && 2*len(me.Promises) > c.Servers {
			me.Proposed = safeValue(me.Promises, m.To)
			c.broadcast(s, m.To, accept{me.Ballot, me.Proposed})
		}
	case accept:
		if body.Ballot >= me.Promised {
			me.Promised, me.VotedIn, me.Voted = body.Ballot, body.Ballot, body.Value
			c.send(s, message{m.To, m.From, accepted{body.Ballot}})
		}
	case accepted:
		if me.Accepts[m.From] = true; 2*len(me.Accepts) > c.Servers {
			me.Decided = me.Proposed
		}
	}
	return true
}

// safeValue returns the value of the latest vote among the promises, or own if they report none.
func safeValue(promises map[int]promise, own int) int {
	latest := promise{Value: own}
	for _, p := range promises {
		if p.VotedIn > latest.VotedIn {
			latest = p
		}
	}
	return latest.Value
}

func agreement(s *state) error {
	for i, a := range s.Servers {
		for j, b := range s.Servers {
			if a.Decided != 0 && b.Decided != 0 && a.Decided != b.Decided {
				return fmt.Errorf("servers %d and %d have decided different values", min(i, j), max(i, j))
			}
		}
	}
	return nil
}

// Model returns the model of this size.
func (c Config) Model() spec.Checkable {
	first := state{Servers: map[int]*server{}}
	for i := 1; i <= c.Servers; i++ {
		first.Servers[i] = &server{Promises: map[int]promise{}, Accepts: map[int]bool{}}
	}
	return spec.Model[state]{
		Name: "paxos", Init: spec.Only(first), AllowDeadlock: true,
		Actions: []spec.Action[state]{
			spec.ForAll("Propose", spec.Range(1, c.Proposers), c.propose),
			spec.Receive("Handle", func(s *state) spec.Channel[message] { return &s.Net }, c.handle),
		},
		Environment: spec.Environment{"Propose": spec.Timeout},
		Properties: []spec.Property[state]{
			spec.Invariant("Agreement", agreement),
			spec.Reachable("Decides", func(s *state) bool { return s.Servers[1].Decided != 0 }),
		},
	}
}
