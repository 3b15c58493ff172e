package figure2

import (
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

func stalledAt(at, length time.Duration) simnet.Event {
	return simnet.Event{At: at, Kind: simnet.Stalled, Value: simnet.Step{Do: simnet.Stall, For: length}}
}

// After a stall a departure only explains a violation.
func TestDeparturesAfterStalls(t *testing.T) {
	sends := func(node, call int, message any) simnet.Event {
		return simnet.Event{Kind: simnet.Sent, Node: node, Peer: 2, Call: call, Value: message}
	}
	stands, stall := sends(0, 1, RequestVote{Term: 1}), stalledAt(0, time.Second)
	leads, rival := sends(0, 2, AppendEntries{Term: 1}), sends(1, 3, AppendEntries{Term: 1})
	for name, c := range map[string]struct {
		run     []simnet.Event
		departs bool
	}{
		"stall afterwards": {[]simnet.Event{stands, leads, stall}, true},
		"stall before":     {[]simnet.Event{stands, stall, leads}, false},
		"violation":        {[]simnet.Event{stands, stall, leads, rival}, true},
	} {
		if v := Judge(3, c.run); len(v.Departures) > 0 != c.departs || v.Doubtful == c.departs {
			t.Errorf("%s: %+v", name, v)
		}
	}
}

func TestOrderOfCommandsAfterStall(t *testing.T) {
	run := []simnet.Event{{Kind: simnet.Sent, Peer: 2, Call: 1, Value: RequestVote{Term: 1}}, stalledAt(0, time.Second)}
	for _, index := range []int{1, 2, 1} {
		run = append(run, simnet.Event{Kind: simnet.Effect, Value: Applied{Index: index, Command: "a"}})
	}
	if v := Judge(3, run); len(v.Departures) != 1 || v.Departures[0].Mistake != OutOfOrder || v.Doubtful {
		t.Errorf("expected commands out of order; got %+v", v)
	}
}

// An election that starts after a stall may be that of a timer which expired before the server heard from a leader.
func TestStalledTimerProvesNothing(t *testing.T) {
	run := []simnet.Event{
		{At: time.Second, Kind: simnet.Delivered, Value: AppendEntries{}},
		{At: 2 * time.Second, Kind: simnet.Sent, Value: RequestVote{Term: 1}},
	}
	for doubts, run := range [][]simnet.Event{run, slices.Insert(slices.Clone(run), 0, stalledAt(0, 2*time.Second))} {
		_, expiries := timers(1, run)
		if got := (timer{since: afterFollowing}).doubts(time.Minute, expiries); len(got) != doubts {
			t.Errorf("got %q, expected %d doubts", got, doubts)
		}
	}
}

// A handler that stalls after it has released the lock may acknowledge entries that a newer leader has replaced since.
// That is not the cause of a later violation.
func TestLateReplyIsNoFaultyStep(t *testing.T) {
	var run []simnet.Event
	add := func(kind simnet.Kind, node, peer, call int, value any) {
		run = append(run, simnet.Event{Kind: kind, Node: node, Peer: peer, Call: call, Value: value})
	}
	request := func(from, call int, message any) {
		add(simnet.Sent, from, 0, call, message)
		add(simnet.Delivered, 0, from, call, message)
	}
	elect := func(leader, term, call int) {
		request(leader, call, RequestVote{Term: term, LastLogIndex: term - 1, LastLogTerm: 2 * (term - 1)})
		add(simnet.ReplySent, 0, leader, call, RequestVoteReply{Term: term, VoteGranted: true})
		add(simnet.ReplyDelivered, leader, 0, call, RequestVoteReply{Term: term, VoteGranted: true})
	}
	elect(1, 1, 1)
	request(1, 2, AppendEntries{Term: 1, Entries: []Entry{{Term: 1, Command: "a"}}})
	add(simnet.ReplySent, 0, 1, 2, AppendEntriesReply{Term: 1, Success: true})
	request(1, 3, AppendEntries{Term: 1, PrevLogIndex: 1, PrevLogTerm: 1, Entries: []Entry{{Term: 1, Command: "b"}}})
	stall := len(run)
	elect(2, 2, 4)
	request(2, 5, AppendEntries{Term: 2, Entries: []Entry{{Term: 2, Command: "c"}}})
	add(simnet.ReplySent, 0, 2, 5, AppendEntriesReply{Term: 2, Success: true})
	add(simnet.ReplySent, 0, 1, 3, AppendEntriesReply{Term: 1, Success: true})
	add(simnet.Effect, 1, 0, 0, Applied{Index: 1, Command: "a"})
	add(simnet.Effect, 2, 0, 0, Applied{Index: 1, Command: "c"})
	if v := Judge(3, run); len(v.Departures) == 0 || v.Departures[0].Mistake != Unmatched {
		t.Fatalf("without a stall, the reply is a departure; got %+v", v)
	}
	if v := Judge(3, slices.Insert(run, stall, stalledAt(0, time.Second))); len(v.Violations) != 1 || v.Departures != nil {
		t.Errorf("expected only a violation; got %+v", v)
	}
}
