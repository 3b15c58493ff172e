package figure2

import (
	"fmt"

	"github.com/mcheck/mcheck/simnet"
)

// run is one that is written by hand.
type run struct {
	events []simnet.Event
	calls  int
}

func (r *run) event(kind simnet.Kind, node, peer int, value any) {
	r.events = append(r.events, simnet.Event{Kind: kind, Node: node, Peer: peer, Call: r.calls, Value: value})
}

func (r *run) effect(node int, value any) {
	r.events = append(r.events, simnet.Event{Kind: simnet.Effect, Node: node, Value: value})
}

func (r *run) restart(node int) {
	r.events = append(r.events, simnet.Event{Kind: simnet.Crashed, Node: node}, simnet.Event{Kind: simnet.Started, Node: node})
}

// send and answer are the beginning of a call, and call is all of it. The receiver writes
// to its disk.
func (r *run) send(from, to int, request any) int {
	r.calls++
	r.event(simnet.Sent, from, to, request)
	r.event(simnet.Delivered, to, from, request)
	return r.calls
}

func (r *run) answer(from, to int, reply any) { r.event(simnet.ReplySent, to, from, reply) }

func (r *run) call(from, to int, request, reply any) {
	r.send(from, to, request)
	r.effect(to, Persisted{State: fmt.Sprint(r.calls)})
	r.answer(from, to, reply)
	r.event(simnet.ReplyDelivered, from, to, reply)
}

// vote: a candidate whose log ends with an entry gets a vote.
func (r *run) vote(from, to, term int, last position) {
	r.call(from, to, RequestVote{Term: term, LastLogIndex: last.index, LastLogTerm: last.term}, RequestVoteReply{Term: term, VoteGranted: true})
}

// elect: s0 gets the vote of s1 in a term.
func (r *run) elect(term int) { r.vote(0, 1, term, position{9, 9}) }

// entries sends entries of a term, which are stored behind the previous one.
func (r *run) entries(from, to, term int, prev position, n, commit int) {
	r.call(from, to, entries(term, prev, n, commit), AppendEntriesReply{Term: term, Success: true})
}

func entries(term int, prev position, n, commit int) AppendEntries {
	q := AppendEntries{Term: term, PrevLogIndex: prev.index, PrevLogTerm: prev.term, LeaderCommit: commit}
	for i := range n {
		q.Entries = append(q.Entries, Entry{Term: term, Command: string(rune('a' + prev.index + i))})
	}
	return q
}

var none position // before the first entry
