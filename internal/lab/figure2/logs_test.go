package figure2

import "testing"

// A vote for a shorter log is not the bug if a delayed request has cut the voter's log before.
func TestVoteAfterTruncation(t *testing.T) {
	for _, writes := range []bool{true, false} {
		var r run
		r.elect(1)
		r.entries(0, 1, 1, none, 2, 0)
		want := Truncated
		if writes {
			r.entries(0, 1, 1, none, 1, 0)
		} else {
			r.send(0, 1, entries(1, none, 1, 0))
			r.answer(0, 1, AppendEntriesReply{Term: 1, Success: true})
			want = OlderLog
		}
		r.vote(2, 1, 2, position{1, 1})
		r.entries(2, 1, 2, position{1, 1}, 1, 0)
		if v := Judge(3, r.events); len(v.Departures) != 1 || v.Departures[0].Mistake != want {
			t.Errorf("expected %q, got %+v", want.Name, v.Departures)
		}
	}
}

// A retried request may get its vote again after the voter has stored entries of the leader that won the term.
func TestRepeatedVote(t *testing.T) {
	for repeated, want := range map[bool]int{true: 0, false: 1} {
		var r run
		if repeated {
			r.vote(2, 1, 1, none)
		}
		r.vote(0, 3, 1, none)
		r.vote(0, 4, 1, none)
		r.entries(0, 1, 1, none, 1, 0)
		r.vote(2, 1, 1, none)
		if v := Judge(5, r.events); len(v.Departures) != want || want > 0 && v.Departures[0].Mistake != OlderLog {
			t.Errorf("repeated %t: expected %d votes for an older log, got %+v", repeated, want, v.Departures)
		}
	}
}

// A vote that leaves the disk unchanged may be on it already if the previous vote was for the same candidate.
func TestVoteAlreadyOnDisk(t *testing.T) {
	for previous, want := range map[int]int{2: 0, 0: 1} {
		var r run
		r.vote(previous, 1, 1, none)
		r.call(0, 1, RequestVote{Term: 2}, RequestVoteReply{Term: 2})
		r.send(2, 1, RequestVote{Term: 2})
		r.answer(2, 1, RequestVoteReply{Term: 2, VoteGranted: true})
		if v := Judge(3, r.events); len(v.Departures) != want {
			t.Errorf("previous vote for s%d: expected %d deviations, got %+v", previous, want, v.Departures)
		}
	}
}

// Likewise if the candidate was the server's leader in an earlier term.
func TestVoteForFormerLeader(t *testing.T) {
	for candidate, want := range map[int]int{0: 0, 2: 1} {
		var r run
		r.vote(0, 2, 1, none)
		r.entries(0, 1, 1, none, 0, 0)
		r.call(2-candidate, 1, RequestVote{Term: 2}, RequestVoteReply{Term: 2})
		r.send(candidate, 1, RequestVote{Term: 2})
		r.answer(candidate, 1, RequestVoteReply{Term: 2, VoteGranted: true})
		if v := Judge(3, r.events); len(v.Departures) != want {
			t.Errorf("vote for s%d: expected %d deviations, got %+v", candidate, want, v.Departures)
		}
	}
}

// A server that deletes an entry is not blamed if another applies a command at the wrong index.
func TestDeletionMisplacesNothing(t *testing.T) {
	for command, want := range map[string]int{"a": 0, "of another leader": 1} {
		var r run
		r.elect(1)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.effect(0, Proposed{Index: 2, Term: 1, Command: "b"})
		r.entries(0, 1, 1, none, 2, 0)
		r.entries(0, 2, 1, none, 2, 2)
		r.effect(0, Applied{Index: 1, Command: "a"})
		r.effect(0, Applied{Index: 2, Command: "b"})
		r.call(0, 1, entries(1, position{2, 1}, 1, 2), AppendEntriesReply{Term: 1})
		r.effect(2, Applied{Index: 2, Command: command})
		if v := Judge(3, r.events); len(v.Violations) != 1 || len(v.Departures) != want {
			t.Errorf("command %s: expected %d deviations, got %+v", command, want, v)
		}
	}
}
