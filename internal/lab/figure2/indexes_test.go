package figure2

import "testing"

// TestIndexes: an implementation may count indexes in each field in another way. It is not accused for that, and its
// mistakes are found all the same.
func TestIndexes(t *testing.T) {
	for convention := range 3 * 3 * 3 * 3 {
		last, prev, commit, included := convention%3-1, convention/3%3-1, convention/9%3-1, convention/27-1
		for end, want := range map[int]int{4: 0, 3: 1} { // a candidate whose log has lost its last entry, too
			var r run
			r.vote(0, 1, 1, none)
			r.entries(0, 1, 1, none, 0, 0)
			r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
			r.effect(0, Proposed{Index: 4, Term: 1, Command: "d"})
			r.entries(0, 1, 1, none, 4, 0)
			r.call(0, 2, InstallSnapshot{Term: 1, LastIncludedIndex: 3, LastIncludedTerm: 1}, InstallSnapshotReply{Term: 1})
			r.entries(0, 2, 1, position{3, 1}, 1, 4)
			r.effect(2, Applied{Index: 4, Command: "d"})
			r.vote(2, 1, 2, position{end, 1})
			r.entries(2, 1, 2, position{end, 1}, 1, 4)
			for i := range r.events {
				switch q := r.events[i].Value.(type) {
				case RequestVote:
					q.LastLogIndex += last
					r.events[i].Value = q
				case AppendEntries:
					q.PrevLogIndex += prev
					q.LeaderCommit += commit
					r.events[i].Value = q
				case InstallSnapshot:
					q.LastIncludedIndex += included
					r.events[i].Value = q
				}
			}
			if v := Judge(3, r.events); len(v.Departures) != want {
				t.Errorf("LastLogIndex %+d, PrevLogIndex %+d, LeaderCommit %+d, LastIncludedIndex %+d: want %d departures, got %+v", last, prev, commit, included, want, v)
			}
		}
	}
}

// A correct leader may send a heartbeat after entries that it never sent. That must not shift the other indexes.
func TestHeartbeatAfterUnsentEntries(t *testing.T) {
	for unsent := range 4 {
		var r run
		r.vote(0, 1, 1, none)
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		r.effect(0, Proposed{Index: 2, Term: 1, Command: "b"})
		r.entries(0, 1, 1, none, 2, 0)
		r.entries(0, 2, 1, none, 2, 0)
		r.entries(0, 2, 1, position{2, 1}, 0, 2)
		for i := range unsent {
			r.effect(0, Proposed{Index: 3 + i, Term: 1, Command: string(rune('c' + i))})
		}
		r.restart(0)
		r.vote(2, 1, 2, position{2, 1})
		r.entries(2, 1, 2, position{2, 1}, 0, 2)
		r.effect(1, Applied{Index: 1, Command: "a"})
		r.effect(1, Applied{Index: 2, Command: "b"})
		end := position{2 + unsent, 1}
		r.vote(0, 1, 3, end)
		r.call(0, 1, entries(3, end, 0, 0), AppendEntriesReply{Term: 3, Success: unsent == 0})
		if v := Judge(3, r.events); len(v.Departures) > 0 {
			t.Errorf("%d unsent entries: %s", unsent, v.Departures[0].Text)
		}
	}
}
