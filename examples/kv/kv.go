// Package kv is a key-value service on the Raft of a course's lab: that of examples/lab, or your own. Its test records what
// clients see while the network fails, in simulated time, and demands that it is linearizable.
package kv

import (
	"encoding/gob"
	"errors"
	"sync"
	"time"

	"example.com/lab/raftapi"
)

// Command is an entry of the log.
type Command struct{ Op, Key, Value string }

func init() { gob.Register(Command{}) }

// The errors of Do.
var (
	ErrNotLeader = errors.New("not the leader: the command had no effect")
	ErrNoAnswer  = errors.New("no response: the command may or may not take effect")
)

// patience is how long a client waits.
const patience = time.Second

// Server applies what Raft has committed.
type Server struct {
	raft  raftapi.Raft
	hasty bool // reads what this server has applied, without asking the others

	mu      sync.Mutex
	store   map[string]string
	waiting map[int]request // by index in the log
}

type request struct {
	command Command
	answer  chan string
}

// Do executes a command, and returns the value of its key before it.
func (s *Server) Do(c Command) (string, error) {
	s.mu.Lock()
	if s.hasty && c.Op == "get" {
		defer s.mu.Unlock()
		return s.store[c.Key], nil
	}
	index, _, leads := s.raft.Start(c)
	r := request{c, make(chan string, 1)}
	if leads {
		s.waiting[index] = r
	}
	s.mu.Unlock()
	if !leads {
		return "", ErrNotLeader
	}
	select {
	case answer := <-r.answer:
		return answer, nil
	case <-time.After(patience):
		return "", ErrNoAnswer
	}
}

func (s *Server) apply(committed <-chan raftapi.ApplyMsg) {
	for m := range committed {
		s.execute(m.CommandIndex, m.Command.(Command))
	}
}

func (s *Server) execute(index int, c Command) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.store[c.Key]
	switch c.Op {
	case "put":
		s.store[c.Key] = c.Value
	case "append":
		s.store[c.Key] += c.Value
	}
	if r, ok := s.waiting[index]; ok && r.command == c {
		r.answer <- before
	}
	delete(s.waiting, index)
}
