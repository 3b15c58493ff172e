// Votes checks a leader election that counts votes with tracker.ProgressTracker of etcd's Raft library. The library
// was not written for mcheck: its tracker, with its maps and pointers, is part of the state as it is, and the actions
// call its methods. The bugs are in the use of the library, not in the library.
//
//	go run . votes --bug keep-votes --picture space-time --svg votes.svg
package main

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"
	"go.etcd.io/raft/v3/tracker"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/spec"
)

// State is the state of the cluster.
type State struct {
	Nodes     map[uint64]*Node
	Network   []Message
	Campaigns int
}

// Node is a server. It votes whenever it enters a term, so it need not remember for whom.
type Node struct {
	Role    string
	Term    uint64
	Tracker tracker.ProgressTracker
}

// Message is a request for a vote, or a vote. A refusal is not sent, since it cannot elect anybody.
type Message struct {
	Type     string
	From, To uint64
	Term     uint64
}

func (m Message) String() string {
	return fmt.Sprintf("%s node%d->node%d (term %d)", m.Type, m.From, m.To, m.Term)
}

// Two rivals are enough for two leaders, so the third node only votes.
var ids, candidates = []uint64{1, 2, 3}, []uint64{1, 2}

func initial() State {
	s := State{Nodes: map[uint64]*Node{}}
	for _, id := range ids {
		t := tracker.MakeProgressTracker(1, 0)
		for _, peer := range ids {
			t.Voters[0][peer] = struct{}{}
			t.Progress[peer] = &tracker.Progress{Next: 1, Inflights: tracker.NewInflights(1, 0)}
		}
		s.Nodes[id] = &Node{Role: "follower", Tracker: t}
	}
	return s
}

// send keeps the network sorted, so that the order of sending does not distinguish states.
func (s *State) send(m Message) {
	s.Network = append(s.Network, m)
	slices.SortFunc(s.Network, func(a, b Message) int {
		return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To),
			cmp.Compare(a.Type, b.Type))
	})
}

// protocol is the election, with at most one bug.
type protocol struct{ bug string }

// campaign starts an election. A leader does so too, after it has lost contact with its followers.
func (p protocol) campaign(s *State, id uint64) bool {
	s.Campaigns++
	n := s.Nodes[id]
	n.Role, n.Term = "candidate", n.Term+1
	if p.bug != "keep-votes" {
		n.Tracker.ResetVotes()
	}
	n.count(id)
	for _, peer := range n.Tracker.VoterNodes() {
		if peer != id {
			s.send(Message{Type: "request", From: id, To: peer, Term: n.Term})
		}
	}
	return true
}

// count records a vote for the node, which becomes leader if the library finds a quorum.
func (n *Node) count(voter uint64) {
	n.Tracker.RecordVote(voter, true)
	if _, _, result := n.Tracker.TallyVotes(); result == quorum.VoteWon {
		n.Role = "leader"
	}
}

// deliver receives any message. A message that is never delivered is lost.
func (p protocol) deliver(s *State, m Message) bool {
	n := s.Nodes[m.To]
	switch {
	case m.Type == "request" && m.Term > n.Term:
		n.Role, n.Term = "follower", m.Term
		s.send(Message{Type: "vote", From: m.To, To: m.From, Term: m.Term})
	case m.Type == "vote" && n.Role == "candidate" && (m.Term == n.Term || p.bug == "stale-vote"):
		n.count(m.From)
	default:
		return false
	}
	k := slices.Index(s.Network, m)
	s.Network = slices.Delete(s.Network, k, k+1)
	return true
}

func oneLeaderPerTerm(s *State) error {
	for _, i := range ids {
		for _, j := range ids {
			if a, b := s.Nodes[i], s.Nodes[j]; i < j && a.Role == "leader" && b.Role == "leader" && a.Term == b.Term {
				return fmt.Errorf("nodes %d and %d are both leaders in term %d", i, j, a.Term)
			}
		}
	}
	return nil
}

func model(campaigns int, bug string) spec.Model[State] {
	p := protocol{bug}
	return spec.Model[State]{
		Name: "votes",
		Init: spec.Only(initial()),
		Actions: []spec.Action[State]{
			spec.ForAllIn("Campaign", candidates, p.campaign).Bound(fmt.Sprint("campaigns < ", campaigns),
				func(s *State, _ uint64) bool { return s.Campaigns < campaigns }),
			spec.ForEachIn("Deliver", func(s *State) []Message { return s.Network }, p.deliver),
		},
		Properties: []spec.Property[State]{
			spec.Invariant("OneLeaderPerTerm", oneLeaderPerTerm),
			spec.Reachable("Elected", func(s *State) bool { return s.Nodes[1].Role == "leader" }),
		},
	}
}

func main() {
	cli.Main(catalog.Entry{
		Name: "votes", Doc: "an election that counts votes with etcd's ProgressTracker",
		Params: []catalog.Param{{Name: "campaigns", Doc: "number of elections started", Min: 1, Max: 5, Default: 3}},
		Bugs: []catalog.Bug{
			{Name: "keep-votes", Doc: "a candidate does not call ResetVotes", Violates: "OneLeaderPerTerm"},
			{Name: "stale-vote", Doc: "a vote of an earlier term is passed to RecordVote", Violates: "OneLeaderPerTerm"},
		},
		New: func(c catalog.Constants) (spec.Checkable, error) { return model(c.Int("campaigns"), c.Bug), nil },
	})
}
