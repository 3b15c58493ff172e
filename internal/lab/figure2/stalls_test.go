package figure2

import (
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

func restartAfterSnapshot(r *run, saved string) {
	r.elect(1)
	r.effect(1, Persisted{State: "other", Snapshot: "digest"})
	r.effect(0, Applied{Index: 1, Command: "a"})
	r.effect(0, SnapshotTaken{Index: 1, Snapshot: "digest"})
	r.effect(0, Persisted{State: "trimmed", Snapshot: saved})
	r.restart(0)
	r.effect(0, Applied{Index: 2, Command: "b"})
}

// stalled judges a test of three servers that calls round ten times, a second apart, and then fails.
func stalled(round func(r *run, i int)) *Finding {
	var r run
	for node := range 3 {
		r.events = append(r.events, simnet.Event{Kind: simnet.Started, Node: node})
	}
	for i := range 11 {
		from := len(r.events)
		if i < 10 {
			round(&r, i)
		} else {
			r.effect(simnet.NoNode, Expired{Test: true})
		}
		for k := from; k < len(r.events); k++ {
			r.events[k].At = time.Duration(i+1) * time.Second
		}
	}
	return stall(3, r.events, nil)
}

func TestStalls(t *testing.T) {
	rejected := AppendEntriesReply{Term: 1}
	replicate := func(r *run, commit int) {
		r.entries(0, 1, 1, none, 1, commit)
		r.entries(0, 2, 1, none, 1, commit)
	}
	apply := func(r *run, index int, servers ...int) {
		for _, server := range servers {
			r.effect(server, Applied{Index: index, Command: "a"})
		}
	}
	// lag lets s0 and s1 agree on entry 51 while s2 rejects what follows prev.
	lag := func(r *run, prev int) {
		r.entries(0, 1, 1, position{50, 1}, 1, 51)
		apply(r, 51, 0, 1)
		r.call(0, 2, entries(1, position{prev, 1}, 1, 51), rejected)
	}
	for _, c := range []struct {
		want  Mistake
		round func(r *run, i int)
	}{
		{Mistake{}, func(r *run, _ int) { replicate(r, 1); apply(r, 1, 0, 1, 2) }},
		{Mistake{}, func(r *run, _ int) { r.entries(0, 1, 1, none, 0, 0) }}, // only elections are implemented
		{NoCandidate, func(*run, int) {}},
		{NeverCommitted, func(r *run, _ int) { replicate(r, 0) }},
		{NeverApplied, func(r *run, _ int) { replicate(r, 1); apply(r, 1, 0, 1) }},
		{StuckFollower, func(r *run, _ int) { lag(r, 50) }},
		{SlowBackup, func(r *run, i int) { lag(r, 50-i) }},
		{NoSnapshot, func(r *run, _ int) { r.effect(0, SnapshotTaken{Index: 50}); lag(r, 50) }},
		{NoTimer, func(r *run, i int) {
			if i == 0 { // s0 shows that the timer runs after a rejection
				reject(r, 2, 0, 1)
			}
			reject(r, 0, 1, i+2)
		}},
		{NoWinner, func(r *run, i int) { r.elect(i + 1) }},
		{MissingReset, func(r *run, i int) {
			r.entries(0, 1, i+1, none, 0, 0)
			r.vote(1, 2, i+2, none)
		}},
		{RareHeartbeats, func(r *run, i int) { // the election starts a second after the heartbeat
			r.vote(1, 2, i+1, none)
			r.entries(0, 1, i+1, none, 0, 0)
		}},
		{NoReply, func(r *run, i int) {
			r.entries(0, 1, 1, position{50, 1}, 1, 51)
			apply(r, 51, 0, 1)
			q := entries(1, position{50, 1}, 1, 51)
			r.events = append(r.events, simnet.Event{Kind: simnet.Sent, Node: 0, Peer: 2, Call: 1000 + i, Value: q},
				simnet.Event{Kind: simnet.Delivered, Node: 2, Peer: 0, Call: 1000 + i, Value: q})
		}},
		{NoTimer, func(r *run, i int) {
			if i == 0 {
				r.restart(1)
			}
			r.call(0, 1, RequestVote{Term: i + 1}, RequestVoteReply{Term: i + 1})
		}},
		{StuckFollower, func(r *run, i int) { lag(r, 50-4*i) }}, // it skips entries, so that is not the cause
	} {
		var got Finding
		if f := stalled(c.round); f != nil {
			got = *f
		}
		if got.Name != c.want.Name {
			t.Errorf("got %q (%s), expected %q", got.Name, got.Text, c.want.Name)
		}
	}
}

// A follower that only ever catches up through snapshots has not recovered.
func TestSnapshotIsNoProgress(t *testing.T) {
	var r run
	r.effect(simnet.NoNode, Healed{})
	r.effect(0, Proposed{Index: 9, Command: "a"})
	r.effect(0, Applied{Index: 9, Command: "a"})
	r.effect(1, SnapshotApplied{Index: 10})
	p := NewProgress(2)
	for _, e := range r.events {
		p.See(e)
	}
	if p.Done() {
		t.Error("done after a snapshot")
	}
	if p.See(simnet.Event{Kind: simnet.Effect, Node: 1, Value: Applied{Index: 11}}); !p.Done() {
		t.Error("not done after a later command")
	}
}

// Commands applied in the wrong order cannot make two leaders, so the later departure is the faulty step.
func TestFaultyStepIsACause(t *testing.T) {
	var r run
	r.elect(1)
	r.effect(0, Applied{Index: 2, Command: "b"})
	r.effect(0, Applied{Index: 1, Command: "a"})
	if v := Judge(3, r.events); len(v.Departures) != 1 || v.Departures[0].Name != OutOfOrder.Name {
		t.Fatalf("without a violation: %+v", v)
	}
	r.vote(0, 1, 2, none)
	r.entries(0, 1, 2, none, 0, 0)
	r.entries(2, 1, 2, none, 0, 0)
	v := Judge(3, r.events)
	if len(v.Violations) != 1 || len(v.Departures) != 1 || v.Departures[0].Name != NoElection.Name {
		t.Errorf("with two leaders: %+v", v)
	}
}

// If every vote request is rejected, the diagnosis names more causes than split votes.
func TestAllVotesRejected(t *testing.T) {
	f := stalled(func(r *run, i int) {
		r.call(i%3, (i+1)%3, RequestVote{Term: i + 1}, RequestVoteReply{Term: i + 1})
	})
	if f == nil || f.Name != NoWinner.Name || !strings.Contains(f.Text, "LastLogIndex") {
		t.Errorf("got %+v", f)
	}
}
