package figure2

import (
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// A server has lost a snapshot if it goes on from that one after a restart, and an older one is on its disk.
func TestOlderSnapshotOnDisk(t *testing.T) {
	for _, c := range []struct {
		saved string
		first any
		lost  bool
	}{
		{"old", Applied{Index: 5, Command: "e"}, true},
		{"old", SnapshotApplied{Index: 4, Snapshot: "old"}, true},
		{"old", Applied{Index: 3, Command: "c"}, false},
		{"old", SnapshotApplied{Index: 2, Snapshot: "old"}, false},
		{"old", SnapshotApplied{Index: 4, Snapshot: "new"}, false}, // it is kept with the state of Raft
		{"new", Applied{Index: 5, Command: "e"}, false},
		{"in an encoding of its own", Applied{Index: 5, Command: "e"}, false},
	} {
		var r run
		r.elect(1)
		r.effect(1, SnapshotTaken{Index: 2, Snapshot: "old"})
		r.effect(0, Applied{Index: 3, Command: "c"})
		r.effect(0, SnapshotTaken{Index: 4, Snapshot: "new"})
		r.call(0, 1, InstallSnapshot{Term: 1, LastIncludedIndex: 4, LastIncludedTerm: 1}, InstallSnapshotReply{Term: 1})
		r.effect(1, Persisted{State: "trimmed", Snapshot: c.saved})
		r.restart(1)
		r.effect(1, c.first)
		d := Judge(3, r.events).Departures
		if len(d) > 0 != c.lost || c.lost && d[0].Mistake != LostSnapshot {
			t.Errorf("%+v: %+v", c, d)
		}
	}
}

// Only a write soon after a snapshot has arrived provokes a crash, and the server restarts.
func TestCrashAfterInstall(t *testing.T) {
	crashes := 0
	for seed := range uint64(40) {
		plan := simnet.Plan{Seed: seed, Length: 8 * time.Second}
		provoke := crashingInstalls(plan, func(simnet.Event) []simnet.Step { return nil })
		write := func(node int, at time.Duration) []simnet.Step {
			return provoke(simnet.Event{At: at, Kind: simnet.Effect, Node: node, Value: Persisted{}})
		}
		provoke(simnet.Event{At: time.Second, Kind: simnet.Delivered, Node: 1, Value: InstallSnapshot{}})
		if steps := append(write(2, time.Second), write(1, time.Second+installTime)...); len(steps) > 0 {
			t.Fatalf("seed %d provokes %v", seed, steps)
		}
		if steps := write(1, time.Second); len(steps) > 0 {
			crashes++
			if steps[0].Do != simnet.Crash || steps[0].At == 0 || steps[1].Do != simnet.Restart {
				t.Errorf("seed %d provokes %v", seed, steps)
			}
		}
	}
	if crashes == 0 {
		t.Error("no server crashes")
	}
}

// Entries that travel in messages which are not understood are not taken to be missing.
func TestNoRequestIsUnderstood(t *testing.T) {
	var r run
	r.elect(1)
	r.call(0, 1, nil, nil)
	r.call(0, 2, InstallSnapshot{Term: 1}, InstallSnapshotReply{Term: 1})
	r.effect(1, Applied{Index: 7, Command: "a"})
	r.effect(2, Applied{Index: 7, Command: "a"})
	if d := Judge(3, r.events).Departures; len(d) > 0 {
		t.Errorf("%+v", d)
	}
}

// A leader that sends a snapshot for each command is not driven into an RPC storm.
func TestCommandsAfterInstallEnd(t *testing.T) {
	most := 0
	for seed := range uint64(10) {
		plan := simnet.Plan{Seed: seed, Length: 8 * time.Second}
		provoke := crashingInstalls(plan, func(simnet.Event) []simnet.Step { return nil })
		commands := 0
		for range 10 * installCommands {
			commands += len(provoke(simnet.Event{Kind: simnet.Delivered, Node: 1, Value: InstallSnapshot{}}))
		}
		most = max(most, commands)
	}
	if most != installCommands {
		t.Errorf("snapshots provoke up to %d commands, expected %d", most, installCommands)
	}
}

// Entries that came with a snapshot are not new when AppendEntries brings them again.
func TestEntriesWithSnapshot(t *testing.T) {
	for carried, want := range map[int]int{0: 1, 3: 0} {
		var r run
		r.elect(1)
		r.entries(0, 1, 1, none, 1, 0)
		snapshot := InstallSnapshot{Term: 1, LastIncludedIndex: 2, LastIncludedTerm: 1, Entries: carried}
		r.call(0, 1, snapshot, InstallSnapshotReply{Term: 1})
		r.send(0, 1, entries(1, position{2, 1}, 3, 0))
		r.answer(0, 1, AppendEntriesReply{Term: 1, Success: true})
		r.effect(0, Proposed{Index: 1, Term: 1, Command: "a"})
		if d := Judge(3, r.events).Departures; len(d) != want {
			t.Errorf("%d entries come with the snapshot: %+v", carried, d)
		}
	}
}
