package lab

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// TestStory: a double vote is shrunk, comes back, and is told in a few steps, with the
// variables of the servers and the wrong step marked.
func TestStory(t *testing.T) {
	slowtest.Skip(t)
	diff, err := os.ReadFile(filepath.Join(example, "mistakes", "double-vote.diff"))
	if err != nil {
		t.Fatal(err)
	}
	p := build(t, patch(t, diff))
	o := Options{Workers: 1, Time: time.Minute, Seed: 1}
	found, err := p.Explore(t.Context(), o)
	if err != nil || found.Failure == nil {
		t.Fatal(found, err)
	}
	smaller, err := p.Shrink(t.Context(), *found.Failure, o)
	if err != nil {
		t.Fatal(err)
	}
	f, err := p.Repeat(t.Context(), smaller, o)
	if err != nil || f == nil {
		t.Fatal("the smaller run does not fail again: ", err)
	}
	if f.Servers != 3 {
		t.Errorf("%d servers, want 3", f.Servers)
	}
	story, wrong := Story(f.Servers, f.Run, f.Verdict)
	if story.Property != "Election Safety" || len(story.Trace) > 21 {
		t.Errorf("%s after %d steps", story.Property, len(story.Trace))
	}
	if wrong < 0 || !strings.Contains(story.Trace[wrong].Label, " votes for ") {
		t.Errorf("the wrong step is %d", wrong)
	}
	if state := story.Trace[0].State.String(); !strings.Contains(state, "votedFor") {
		t.Errorf("the servers' variables are missing: %s", state)
	}
}

// TestRaces: a story is told of a program that looks for data races, too, although the variables of the servers are not read then.
func TestRaces(t *testing.T) {
	if os.Getenv("MCHECK_FULL") == "" {
		t.Skip("compiles the standard library again; MCHECK_FULL=1 runs it")
	}
	diff, err := os.ReadFile(filepath.Join(example, "mistakes", "double-vote.diff"))
	if err != nil {
		t.Fatal(err)
	}
	source := copyExample(t)
	patch(t, diff)(source)
	target, err := Find(t.Context(), source, "./raft1")
	if err != nil {
		t.Fatal(err)
	}
	target.Race = true
	p, err := target.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Workers: 1, Time: time.Minute, Seed: 1}
	found, err := p.Explore(t.Context(), o)
	if err != nil || found.Failure == nil {
		t.Fatal(found, err)
	}
	if f, err := p.Repeat(t.Context(), *found.Failure, o); err != nil || f == nil {
		t.Error("the run does not fail again: ", err)
	}
}

// TestStoryIndexes: a story counts entries as the service does, from whatever place messages count.
func TestStoryIndexes(t *testing.T) {
	ask := figure2.AppendEntries{Term: 1, PrevLogIndex: -1, Entries: []figure2.Entry{{Term: 1, Command: "a"}}, LeaderCommit: -1}
	run := []simnet.Event{
		{Kind: simnet.Sent, Node: 0, Peer: 1, Call: 1, Value: ask},
		{Kind: simnet.Delivered, Node: 1, Peer: 0, Call: 1, Value: ask},
		{Kind: simnet.ReplySent, Node: 1, Peer: 0, Call: 1, Value: figure2.AppendEntriesReply{Term: 1, Success: true}},
		{Kind: simnet.Effect, Node: 1, Value: figure2.Applied{Index: 1, Command: "a"}},
		{Kind: simnet.Effect, Node: 0, Value: figure2.Applied{Index: 1, Command: "b"}},
	}
	story, _ := Story(2, run, figure2.Judge(2, run))
	var labels []string
	for _, s := range story.Trace {
		labels = append(labels, s.Label)
	}
	if want := "s1 stores a of term 1 from s0 as entry 1"; !slices.Contains(labels, want) {
		t.Errorf("%q is not in %q", want, labels)
	}
}
