package figure2

import (
	"bytes"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/simnet"
)

func TestLinesComeBack(t *testing.T) {
	run := []simnet.Event{
		{Kind: simnet.Started, Node: 2},
		{At: time.Second, Kind: simnet.Sent, Node: 2, Peer: 1, Call: 1, Name: "Raft.AppendEntries", Value: AppendEntries{
			Term: 3, PrevLogIndex: 1, PrevLogTerm: 1, Entries: []Entry{{Term: 3, Command: "x"}}, LeaderCommit: 1,
		}},
		{At: 2 * time.Second, Kind: simnet.Effect, Node: 1, Value: Applied{Index: 2, Command: "x"}},
		{At: 3 * time.Second, Kind: simnet.Logged, Node: 1, Text: "became follower"},
	}
	delivered := run[1]
	delivered.Kind = simnet.Delivered
	run = append(run, delivered)
	var lines bytes.Buffer
	if err := Write(&lines, run); err != nil {
		t.Fatal(err)
	}
	if n := bytes.Count(lines.Bytes(), []byte("Entries\":")); n != 1 {
		t.Errorf("the entries are written %d times, expected once", n)
	}
	got, err := Read(&lines)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(run, got); diff != "" {
		t.Errorf("want -, got +:\n%s", diff)
	}
}
