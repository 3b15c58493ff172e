package figure2

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

// Runs that show a mistake, and such that look like it and do not.
var runs = []struct {
	name string
	want string // the first departure
	run  func(r *run)
}{
	{"votes for two", SecondVote.Name, func(r *run) {
		r.vote(0, 1, 3, none)
		r.vote(2, 1, 3, none)
	}},
	{"clients call, too", "", func(r *run) {
		r.vote(0, 1, 3, none)
		r.calls++
		r.event(simnet.Sent, 100, 1, nil)
		r.event(simnet.Delivered, 1, 100, nil)
		r.event(simnet.ReplySent, 1, 100, nil)
		r.event(simnet.ReplyDelivered, 100, 1, nil)
	}},
	{"votes twice for the same", "", func(r *run) {
		r.vote(0, 1, 3, none)
		r.vote(0, 1, 3, none)
	}},
	{"votes for two, before and after a restart", ForgottenVote.Name, func(r *run) {
		r.vote(0, 1, 3, none)
		r.restart(1)
		r.vote(2, 1, 3, none)
	}},
	{"a leader votes for another", SecondVote.Name, func(r *run) {
		r.elect(3)
		r.entries(0, 2, 3, none, 0, 0)
		r.vote(2, 0, 3, none)
	}},
	{"asks for votes in a way of its own, and follows with what it has led", "", func(r *run) {
		r.elect(1)
		r.call(2, 1, nil, RequestVoteReply{Term: 3, VoteGranted: true})
		r.entries(2, 1, 3, none, 1, 0)
		r.vote(0, 1, 4, position{1, 3})
		r.entries(0, 2, 4, position{1, 3}, 1, 0)
	}},
	{"a candidate votes for another", "", func(r *run) {
		r.vote(0, 1, 3, none)
		r.vote(2, 0, 3, none)
	}},
	{"a candidate votes for another, and leads", SecondVote.Name, func(r *run) {
		r.vote(2, 0, 3, none)
		r.elect(3)
		r.entries(0, 2, 3, none, 0, 0)
	}},
	{"a vote is not written", ForgottenVote.Name, func(r *run) {
		r.send(0, 1, RequestVote{Term: 3})
		r.answer(0, 1, RequestVoteReply{Term: 3, VoteGranted: true})
		r.effect(1, Persisted{State: "x"})
		r.effect(1, Persisted{State: "y"})
	}},
	{"votes among five servers for the leader that it follows, which is on its disk", "", func(r *run) {
		r.vote(2, 1, 3, none)
		r.vote(0, 3, 3, none)
		r.vote(0, 4, 3, none)
		r.entries(0, 1, 3, none, 0, 0)
		r.send(0, 1, RequestVote{Term: 3})
		r.answer(0, 1, RequestVoteReply{Term: 3, VoteGranted: true})
	}},
	{"a vote is written", "", func(r *run) {
		r.send(0, 1, RequestVote{Term: 3})
		r.effect(1, Persisted{State: "x"})
		r.answer(0, 1, RequestVoteReply{Term: 3, VoteGranted: true})
	}},
	{"a vote is written before a crash, and given after it", "", func(r *run) {
		r.vote(0, 2, 2, none)
		r.send(0, 1, RequestVote{Term: 3})
		r.effect(1, Persisted{State: "x"})
		r.restart(1)
		r.send(0, 1, RequestVote{Term: 3})
		r.answer(0, 1, RequestVoteReply{Term: 3, VoteGranted: true})
		r.effect(1, Persisted{State: "y"})
	}},
	{"a vote is given to a request that is not understood", "", func(r *run) {
		r.send(0, 2, RequestVote{Term: 3})
		r.call(0, 1, nil, RequestVoteReply{Term: 3, VoteGranted: true})
		r.entries(0, 1, 3, none, 0, 0)
	}},
	{"a leader has pre-votes only, of which the request is not understood", NoMajority.Name, func(r *run) {
		r.vote(2, 1, 2, none)
		r.call(0, 1, nil, RequestVoteReply{Term: 3, VoteGranted: true})
		r.send(0, 1, RequestVote{Term: 3})
		r.entries(0, 1, 3, none, 0, 0)
	}},
	{"no request for a vote is understood", "", func(r *run) {
		r.call(0, 1, nil, RequestVoteReply{Term: 3, VoteGranted: true})
		r.entries(0, 1, 3, none, 0, 0)
	}},
	{"a vote for a log without an acknowledged entry", OlderLog.Name, func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.vote(2, 1, 2, position{1, 1})
		r.entries(2, 1, 2, position{1, 1}, 1, 0)
	}},
	{"a vote for what may be the same log, since the candidate's first entry is not seen", "", func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.vote(2, 1, 2, position{1, 1})
	}},
	{"a vote, when a newer leader may have deleted the entry", "", func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.vote(2, 1, 2, position{2, 1})
		r.send(2, 1, entries(2, none, 0, 0))
		r.vote(2, 1, 3, position{1, 1})
	}},
	{"a vote among five servers, when neither has an entry and logs begin at 0", "", func(r *run) {
		r.elect(1)
		r.vote(0, 4, 1, position{9, 9})
		r.entries(0, 1, 1, position{-1, 0}, 1, -1)
		r.vote(2, 3, 2, position{-1, 0})
	}},
	{"counts votes of an older term", OldVotes.Name, func(r *run) {
		r.send(0, 1, RequestVote{Term: 1})
		r.answer(0, 1, RequestVoteReply{Term: 1, VoteGranted: true})
		r.send(0, 2, RequestVote{Term: 2})
		r.events = append(r.events, simnet.Event{Kind: simnet.ReplyDelivered, Node: 0, Peer: 1, Call: 1})
		r.send(0, 2, entries(2, none, 0, 0))
	}},
	{"counts an old and a new vote of one of five servers", OldVotes.Name, func(r *run) {
		r.send(0, 1, RequestVote{Term: 1})
		r.answer(0, 1, RequestVoteReply{Term: 1, VoteGranted: true})
		r.vote(0, 1, 2, none)
		r.events = append(r.events, simnet.Event{Kind: simnet.ReplyDelivered, Node: 0, Peer: 1, Call: 1})
		r.send(0, 2, entries(2, none, 0, 0))
	}},
	{"stays leader in a newer term", NoElection.Name, func(r *run) {
		r.elect(1)
		r.entries(0, 2, 1, none, 0, 0)
		r.send(2, 0, RequestVote{Term: 2})
		r.send(0, 2, entries(2, none, 0, 0))
	}},
	{"leads with its own vote", NoMajority.Name, func(r *run) {
		r.send(0, 1, RequestVote{Term: 1})
		r.answer(0, 1, RequestVoteReply{Term: 1, VoteGranted: true})
		r.send(0, 2, entries(1, none, 0, 0))
	}},
	{"leads with two votes, and no other server hears of it", "", func(r *run) {
		r.elect(1)
		r.event(simnet.Sent, 0, 2, nil)
	}},
	{"stores entries behind one that it has not", Unmatched.Name, func(r *run) {
		r.elect(2)
		r.entries(0, 2, 2, position{3, 1}, 1, 0)
	}},
	{"stores entries behind its own", "", func(r *run) {
		r.send(2, 1, RequestVote{Term: 1})
		r.elect(2)
		r.entries(0, 2, 2, position{3, 1}, 1, 0)
	}},
	{"stores entries behind a snapshot", "", func(r *run) {
		r.elect(2)
		r.call(0, 2, InstallSnapshot{Term: 2, LastIncludedIndex: 3, LastIncludedTerm: 1}, InstallSnapshotReply{Term: 2})
		r.entries(0, 2, 2, position{3, 1}, 1, 0)
	}},
	{"answers a heartbeat without looking at the log", "", func(r *run) {
		r.elect(2)
		r.entries(0, 2, 2, position{3, 1}, 0, 0)
	}},
	{"commits after such a heartbeat", Unmatched.Name, func(r *run) {
		r.elect(2)
		r.effect(0, Proposed{Index: 1, Term: 2, Command: "a"})
		r.entries(0, 1, 2, none, 4, 0)
		r.entries(0, 2, 2, position{4, 2}, 0, 4)
		r.effect(2, Applied{Index: 1, Command: "a"})
	}},
	{"stores entries of an old leader", OldLeader.Name, func(r *run) {
		r.elect(1)
		r.vote(2, 1, 2, none)
		r.entries(0, 1, 1, none, 1, 0)
	}},
	{"refuses entries of an old leader", "", func(r *run) {
		r.elect(1)
		r.vote(2, 1, 2, none)
		r.send(0, 1, entries(1, none, 1, 0))
		r.answer(0, 1, AppendEntriesReply{Term: 2, Success: true}) // says success, and stores nothing
	}},
	{"deletes entries without a conflict", Truncated.Name, func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.entries(0, 1, 1, none, 1, 0)
		r.call(0, 1, entries(1, position{2, 1}, 1, 0), AppendEntriesReply{Term: 1})
	}},
	{"refuses the first request of a leader", "", func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 1, 0)
		r.entries(0, 2, 1, none, 1, 0)
		r.vote(2, 1, 2, position{1, 1})
		r.call(2, 1, entries(2, position{1, 1}, 1, 0), AppendEntriesReply{Term: 2})
	}},
	{"refuses a request that was overtaken", "", func(r *run) {
		r.elect(1)
		r.send(0, 1, entries(1, position{1, 1}, 1, 0))
		r.entries(0, 1, 1, none, 2, 0)
		r.events = append(r.events, simnet.Event{Kind: simnet.ReplySent, Node: 1, Peer: 0, Call: 2, Value: AppendEntriesReply{Term: 1}})
	}},
	{"forgets its log in a restart", NotStored.Name, func(r *run) {
		r.vote(0, 2, 1, none)
		r.entries(0, 1, 1, none, 2, 0)
		r.restart(1)
		r.send(1, 2, RequestVote{Term: 2})
	}},
	{"a newer leader has deleted its log", "", func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.vote(2, 1, 2, position{9, 9})
		r.send(2, 1, entries(2, none, 0, 0))
		r.send(1, 2, RequestVote{Term: 3})
	}},
	{"an old snapshot deletes entries", Discarded.Name, func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 4, 0)
		r.call(0, 1, InstallSnapshot{Term: 1, LastIncludedIndex: 2, LastIncludedTerm: 1}, InstallSnapshotReply{Term: 1})
		r.call(0, 1, entries(1, position{4, 1}, 1, 0), AppendEntriesReply{Term: 1})
	}},
	{"a leader overwrites an entry", Overwritten.Name, func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 1, 0)
		r.send(0, 2, AppendEntries{Term: 1, Entries: []Entry{{1, "z"}}})
	}},
	{"new entries change nothing on the disk", NotStored.Name, func(r *run) {
		r.elect(1)
		r.effect(1, Persisted{State: "x"})
		r.send(0, 1, entries(1, none, 1, 0))
		r.effect(1, Persisted{State: "x"})
		r.answer(0, 1, AppendEntriesReply{Term: 1, Success: true})
	}},
	{"commits an entry of an older term that every server has", "", func(r *run) {
		r.elect(2)
		q := entries(1, none, 1, 0)
		q.Term = 2
		r.call(0, 1, q, AppendEntriesReply{Term: 2, Success: true})
		r.call(0, 2, q, AppendEntriesReply{Term: 2, Success: true})
		r.entries(0, 1, 2, position{1, 1}, 0, 1)
	}},
	{"commits an entry of an older term", OldEntry.Name, func(r *run) {
		r.elect(2)
		q := entries(1, none, 1, 0)
		q.Term = 2
		r.call(0, 1, q, AppendEntriesReply{Term: 2, Success: true})
		r.entries(0, 1, 2, position{1, 1}, 0, 1)
	}},
	{"commits it with one of its own term", "", func(r *run) {
		r.elect(2)
		q := entries(1, none, 1, 0)
		q.Term = 2
		r.call(0, 1, q, AppendEntriesReply{Term: 2, Success: true})
		r.entries(0, 1, 2, position{1, 1}, 1, 0)
		r.entries(0, 1, 2, position{2, 2}, 0, 2)
	}},
	{"commits what was committed when it was a follower", "", func(r *run) {
		r.vote(2, 0, 1, none)
		r.entries(2, 0, 1, none, 2, 0)
		r.entries(2, 0, 1, position{2, 1}, 0, 2)
		r.elect(2)
		r.entries(0, 1, 2, none, 0, 2)
	}},
	{"commits what no majority has", Unacknowledged.Name, func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.entries(0, 1, 1, position{2, 1}, 1, 3)
	}},
	{"counts a reply of an older term, one of five servers", OldReply.Name, func(r *run) {
		r.elect(1)
		r.vote(0, 2, 1, none)
		r.send(0, 1, entries(1, none, 2, 0))
		late := r.calls
		r.effect(1, Persisted{State: "a b"})
		r.answer(0, 1, AppendEntriesReply{Term: 1, Success: true})
		r.vote(0, 3, 3, position{9, 9})
		r.vote(0, 4, 3, position{9, 9})
		r.entries(0, 3, 3, none, 2, 0)
		r.events = append(r.events, simnet.Event{Kind: simnet.ReplyDelivered, Node: 0, Peer: 1, Call: late})
		r.entries(0, 3, 3, position{2, 3}, 0, 2)
	}},
	{"does not reset matchIndex after an election, one of five servers", OldReply.Name, func(r *run) {
		r.elect(1)
		r.vote(0, 2, 1, none)
		r.entries(0, 1, 1, none, 2, 0)
		r.vote(0, 3, 3, position{9, 9})
		r.vote(0, 4, 3, position{9, 9})
		r.entries(0, 3, 3, none, 2, 0)
		r.entries(0, 3, 3, position{2, 3}, 0, 2)
	}},
	{"commits up to the end of its own log", Unchecked.Name, func(r *run) {
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.entries(0, 1, 1, none, 2, 0)
		r.entries(0, 1, 1, position{2, 1}, 0, 2)
		r.vote(1, 2, 2, position{9, 9})
		r.entries(1, 2, 2, none, 0, 2)
		r.effect(2, Applied{Index: 1, Command: "a"})
	}},
	{"commits what it was told of before it had it", "", func(r *run) {
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.entries(0, 1, 1, none, 2, 0)
		r.call(0, 2, entries(1, position{2, 1}, 0, 2), AppendEntriesReply{Term: 1})
		r.send(0, 2, entries(1, none, 2, 0))
		r.effect(2, Applied{Index: 1, Command: "a"})
		r.effect(2, Applied{Index: 2, Command: "b"})
	}},
	{"commits what it is told of after it has it", "", func(r *run) {
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.entries(0, 1, 1, none, 2, 0)
		r.entries(0, 2, 1, none, 2, 0)
		r.entries(0, 2, 1, position{2, 1}, 0, 2)
		r.effect(2, Applied{Index: 1, Command: "a"})
		r.effect(2, Applied{Index: 2, Command: "b"})
	}},
	{"keeps a request that it refuses, until it has the entries before", "", func(r *run) {
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.entries(0, 1, 1, none, 3, 0)
		r.call(0, 2, entries(1, position{1, 1}, 2, 2), AppendEntriesReply{Term: 1})
		r.entries(0, 2, 1, none, 1, 2)
		r.effect(2, Applied{Index: 1, Command: "a"})
		r.effect(2, Applied{Index: 2, Command: "b"})
	}},
	{"sends a command as another entry", Moved.Name, func(r *run) {
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.entries(0, 1, 1, none, 1, 0)
		r.send(0, 1, AppendEntries{Term: 1, PrevLogIndex: 1, PrevLogTerm: 1, Entries: []Entry{{Term: 1, Command: "a"}}})
	}},
	{"sends a command twice that was proposed twice", "", func(r *run) {
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.effect(0, Proposed{Index: 2, Term: 1, Command: "a"})
		r.entries(0, 1, 1, none, 1, 0)
		r.send(0, 1, AppendEntries{Term: 1, PrevLogIndex: 1, PrevLogTerm: 1, Entries: []Entry{{Term: 1, Command: "a"}}})
	}},
	{"skips a command", OutOfOrder.Name, func(r *run) {
		r.elect(1)
		r.effect(1, Applied{Index: 1, Command: "a"})
		r.effect(1, Applied{Index: 2, Command: "b"})
		r.effect(0, Applied{Index: 1, Command: "a"})
		r.effect(0, Applied{Index: 3, Command: "c"})
	}},
	{"skips an entry without a command", "", func(r *run) {
		r.elect(1)
		r.effect(0, Applied{Index: 1, Command: "a"})
		r.effect(1, Applied{Index: 1, Command: "a"})
		r.effect(0, Applied{Index: 3, Command: "c"})
	}},
	{"refuses an old leader without saying in which term it is", "", func(r *run) {
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		r.send(2, 1, RequestVote{Term: 2})
		r.answer(2, 1, RequestVoteReply{Term: 2})
		r.call(0, 1, entries(1, position{2, 1}, 1, 0), AppendEntriesReply{Term: 1})
	}},
	{"hands over a command again behind a snapshot", OutOfOrder.Name, func(r *run) {
		r.elect(1)
		r.effect(0, Applied{Index: 5, Command: "e"})
		r.effect(0, SnapshotApplied{Index: 5, Term: 1})
		r.effect(0, Applied{Index: 5, Command: "e"})
	}},
	{"goes on where it was, or behind a snapshot that it has only offered", "", func(r *run) {
		r.elect(1)
		r.effect(0, Applied{Index: 3, Command: "c"})
		r.effect(0, SnapshotApplied{Index: 5, Term: 1, Offered: true})
		r.effect(0, Applied{Index: 4, Command: "d"})
		r.effect(0, Applied{Index: 6, Command: "f"})
	}},
	{"restarts without its snapshot", LostSnapshot.Name, func(r *run) { restartAfterSnapshot(r, "") }},
	{"restarts without a snapshot, and is sent one", "", func(r *run) {
		r.elect(1)
		r.effect(0, Applied{Index: 1, Command: "a"})
		r.restart(1)
		r.call(0, 1, InstallSnapshot{Term: 1, LastIncludedIndex: 5, LastIncludedTerm: 1}, InstallSnapshotReply{Term: 1})
		r.effect(1, Applied{Index: 6, Command: "f"})
	}},
	{"restarts with its snapshot", "", func(r *run) { restartAfterSnapshot(r, "digest") }},
	{"goes on behind a snapshot", "", func(r *run) {
		r.effect(0, Applied{Index: 1, Command: "a"})
		r.effect(0, SnapshotApplied{Index: 5, Term: 1})
		r.effect(0, Applied{Index: 6, Command: "f"})
	}},
}

func TestDepartures(t *testing.T) {
	shown := map[string]bool{}
	for _, row := range runs {
		shown[row.want] = true
		t.Run(row.name, func(t *testing.T) {
			var r run
			row.run(&r)
			servers := 3
			if strings.Contains(row.name, "five servers") {
				servers = 5
			}
			v := Judge(servers, r.events)
			var got string
			if len(v.Departures) > 0 {
				got = v.Departures[0].Name
			}
			if got != row.want || len(v.Violations) > 0 {
				t.Errorf("%q, want %q: %+v", got, row.want, v)
			}
		})
	}
	for _, m := range Mistakes[2:] {
		if !shown[m.Name] {
			t.Errorf("no run shows %q", m.Name)
		}
	}
}

// What could not be read is no ground for an accusation. It costs only the rules that need it.
func TestUnreadMessages(t *testing.T) {
	for name, c := range map[string]struct {
		want string
		run  func(r *run)
	}{
		"a vote": {"", func(r *run) { r.send(0, 1, nil) }},
		"its reply": {Unmatched.Name, func(r *run) {
			r.call(0, 1, RequestVote{Term: 1}, RequestVoteReply{TermOnly: true})
		}},
		"the end of the candidate's log": {Unmatched.Name, func(r *run) {
			r.call(0, 1, RequestVote{Term: 1, TermOnly: true}, RequestVoteReply{Term: 1, VoteGranted: true})
		}},
		"the commit index": {Unmatched.Name, func(r *run) {
			r.call(0, 1, RequestVote{Term: 1}, RequestVoteReply{Term: 1, VoteGranted: true})
			r.call(0, 1, AppendEntries{Term: 1, NoCommit: true}, AppendEntriesReply{Term: 1, Success: true})
		}},
		"the previous entry": {"", func(r *run) {
			r.call(0, 1, RequestVote{Term: 1}, RequestVoteReply{Term: 1, VoteGranted: true})
			r.call(0, 1, AppendEntries{Term: 1, TermOnly: true}, AppendEntriesReply{Term: 1, Success: true})
		}},
		"the same, and there is no vote": {NoMajority.Name, func(r *run) {
			r.call(0, 1, RequestVote{Term: 1, TermOnly: true}, RequestVoteReply{Term: 1})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var r run
			c.run(&r)
			r.entries(0, 1, 1, position{3, 3}, 1, 0) // s1 has no such entry
			var got string
			if v := Judge(3, r.events); len(v.Departures) > 0 {
				got = v.Departures[0].Name
			}
			if got != c.want {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
}
