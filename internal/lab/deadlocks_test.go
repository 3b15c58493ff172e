package lab

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// The trace of a missing Unlock leads from the request whose handler acquired the lock to the first wait.
func TestDeadlockStory(t *testing.T) {
	event := func(at time.Duration, kind simnet.Kind, call int, value any) simnet.Event {
		return simnet.Event{At: at, Kind: kind, Node: 1, Peer: 0, Call: call, Name: "Raft.RequestVote", Value: value}
	}
	f := &Failure{
		Report: task.Report{Servers: 3, Deadlocks: []task.Deadlock{{Node: 1, Taken: 1, Began: 3}}},
		Run: []simnet.Event{
			event(1, simnet.Delivered, 1, figure2.RequestVote{Term: 1}),
			event(1, simnet.ReplySent, 1, figure2.RequestVoteReply{Term: 2}),
			event(2, simnet.Delivered, 2, figure2.RequestVote{Term: 3}),
			event(3, simnet.Delivered, 3, figure2.RequestVote{Term: 4}),
		},
		Locked: []Frame{{Place: "raft/raft.go:10"}},
		Wants:  []Frame{{Place: "raft/raft.go:20"}},
	}
	f.explainDeadlock()
	story, _ := Story(f.Servers, f.Run, f.Verdict)
	if story == nil {
		t.Fatal("no story")
	}
	var got []string
	for _, step := range story.Trace[1:] {
		got = append(got, step.Label)
	}
	want := []string{
		"s1 receives RequestVote from s0",
		"s1 acquires the lock (raft.go:10)",
		"s1 rejects the vote request of s0 in term 2",
		"s1 receives RequestVote from s0",
		"a function of s1 has returned without releasing the lock",
		"s1 waits for the lock forever (raft.go:20)",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, expected %q", got, want)
	}
}

// The send is at fault if the holder is blocked at one, however far away the lock was acquired.
func TestDeadlockQuote(t *testing.T) {
	p := &Program{module: t.TempDir()}
	writeSource(t, filepath.Join(p.module, "raft.go"), "rf.mu.Lock()\nrf.applyCh <- m\n")
	for sends, want := range map[bool]string{false: "raft.go:1", true: "raft.go:2"} {
		f := &Failure{
			Report: task.Report{Deadlocks: []task.Deadlock{{}}},
			Locked: []Frame{{Place: "raft.go:1"}}, Holds: []Frame{{Place: "raft.go:2"}}, HolderSends: sends,
		}
		if quotes := p.blame(f); len(quotes) != 1 || quotes[0].Place != want {
			t.Errorf("%v is quoted, expected %s", quotes, want)
		}
	}
}
