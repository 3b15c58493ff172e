package lab

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// recording builds a run of three servers event by event.
type recording struct{ Failure }

func (r *recording) add(kind simnet.Kind, node, call int, value any) int {
	r.Servers, r.Run = 3, append(r.Run, simnet.Event{Kind: kind, Node: node, Call: call, Value: value})
	return len(r.Run) - 1
}

// set records the variables of a server. The log and matchIndex are separated by spaces.
func (r *recording) set(node int, log, commit, match string) int {
	return r.add(simnet.Effect, node, 0, figure2.Variables{
		{Name: "log", Slice: true, Items: strings.Fields("0:<nil> " + log)},
		{Name: "commitIndex", Text: commit},
		{Name: "matchIndex", Slice: true, Items: strings.Fields(match)},
	})
}

// disagree ends the run with two commands applied at an index.
func (r *recording) disagree(index int, first, second string) {
	because := r.add(simnet.Effect, 0, 0, figure2.Applied{Index: index, Command: first})
	at := r.add(simnet.Effect, 1, 0, figure2.Applied{Index: index, Command: second})
	r.Verdict.Violations = []figure2.Finding{{Mistake: figure2.StateMachineSafety, At: at, Because: []int{because}}}
}

func positions(all []write) (at []int) {
	for _, w := range all {
		at = append(at, w.at)
	}
	return at
}

func TestUnsafeWrites(t *testing.T) {
	for _, replicated := range []bool{false, true} {
		var r recording
		for node := range 3 {
			r.set(node, "1:a", "1", "0 0 0")
		}
		r.set(0, "1:a 1:b", "1", "0 0 0")
		if replicated {
			r.set(1, "1:a 1:b", "1", "0 0 0")
		}
		want := []int{r.set(0, "1:a 1:b", "1", "0 2 0"), r.set(0, "1:a 1:b", "2", "0 2 0")}
		if replicated {
			want = []int{r.set(1, "1:a", "1", "0 0 0")}
		}
		r.set(1, "1:a 2:c", "1", "0 0 0")
		r.set(2, "1:a 2:c", "1", "0 0 0")
		r.set(1, "1:a 2:c", "2", "0 0 2")
		r.disagree(2, "b", "c")
		if got := positions(unsafeWrites(&r.Failure)); !slices.Equal(got, want) {
			t.Errorf("replicated %t: events %v are blamed, expected %v", replicated, got, want)
		}
	}
}

// A request that empties the log deletes a committed command. A snapshot that does the same does not.
func TestLogEmptied(t *testing.T) {
	for _, cause := range []any{figure2.AppendEntries{Term: 1}, figure2.InstallSnapshot{Term: 1}} {
		var r recording
		for node := range 3 {
			r.set(node, "1:a", "0", "0 0 0")
		}
		r.set(0, "1:a", "1", "0 1 1")
		r.add(simnet.Delivered, 1, 1, cause)
		want := []int{r.set(1, "", "0", "0 0 0")}
		if _, ok := cause.(figure2.InstallSnapshot); ok {
			want = nil
		}
		r.disagree(1, "a", "c")
		if got := positions(unsafeWrites(&r.Failure)); !slices.Equal(got, want) {
			t.Errorf("%T: events %v are blamed, expected %v", cause, got, want)
		}
	}
}

// The trace does not describe the entries of a request that was only partly understood.
func TestPlaceholderEntries(t *testing.T) {
	var r recording
	q := figure2.AppendEntries{Term: 1, Entries: []figure2.Entry{{Term: -1, Command: "placeholder"}}, TermOnly: true}
	r.add(simnet.Sent, 0, 1, q)
	r.add(simnet.ReplySent, 1, 1, figure2.AppendEntriesReply{Term: 1, Success: true})
	r.disagree(1, "a", "c")
	story, _ := Story(3, r.Run, r.Verdict)
	for _, step := range story.Trace {
		if text := fmt.Sprint(step); strings.Contains(text, "stores") {
			t.Errorf("the trace has the step %s", text)
		}
	}
}

// The faulty step is the request that cuts the log, not the vote that reveals it.
func TestTraceBack(t *testing.T) {
	for _, left := range []string{"1:a", "1:a 1:b"} {
		var r recording
		request := func(call int, log string, entries ...figure2.Entry) int {
			q := figure2.AppendEntries{Term: 1, Entries: entries}
			r.add(simnet.Sent, 0, call, q)
			r.add(simnet.Delivered, 1, call, q)
			r.set(1, log, "0", "")
			return r.add(simnet.ReplySent, 1, call, figure2.AppendEntriesReply{Term: 1, Success: true})
		}
		a, b := figure2.Entry{Term: 1, Command: "a"}, figure2.Entry{Term: 1, Command: "b"}
		stored, delayed := request(1, "1:a 1:b", a, b), request(2, left, a)
		vote := r.add(simnet.ReplySent, 1, 3, figure2.RequestVoteReply{Term: 2, VoteGranted: true})
		r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.OlderLog, At: vote, Because: []int{stored}}}
		r.disagree(2, "b", "c")
		traceBack(&r.Failure)
		want, at := figure2.OlderLog, vote
		if left == "1:a" {
			want, at = figure2.Truncated, delayed
		}
		if d := r.Verdict.Departures[0]; d.Mistake != want || d.At != at {
			t.Errorf("log %s: got %q at %d, expected %q at %d", left, d.Name, d.At, want.Name, at)
		}
	}
}

// A run without a violation also shows the request that deleted an entry, not the election that reveals it.
func TestTraceBackWithoutViolation(t *testing.T) {
	var r recording
	request := func(call int, log string, entries ...figure2.Entry) int {
		q := figure2.AppendEntries{Term: 1, Entries: entries}
		r.add(simnet.Sent, 0, call, q)
		r.add(simnet.Delivered, 1, call, q)
		r.set(1, log, "0", "")
		return r.add(simnet.ReplySent, 1, call, figure2.AppendEntriesReply{Term: 1, Success: true})
	}
	a, b := figure2.Entry{Term: 1, Command: "a"}, figure2.Entry{Term: 1, Command: "b"}
	stored, delayed := request(1, "1:a 1:b", a, b), request(2, "1:a", a)
	stands := r.add(simnet.Sent, 1, 3, figure2.RequestVote{Term: 2, LastLogIndex: 1, LastLogTerm: 1})
	r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.Truncated, At: stands, Because: []int{stored}}}
	traceBack(&r.Failure)
	if at := r.Verdict.Departures[0].At; at != delayed {
		t.Errorf("the faulty step is event %d, expected %d", at, delayed)
	}
	story, wrong := Story(2, r.Run, r.Verdict)
	if wrong != len(story.Trace)-1 || story.Property != "A rule of Figure 2" {
		t.Errorf("step %d of %d is marked, and the property is %q", wrong, len(story.Trace)-1, story.Property)
	}
}

// A leader that sends an entry which is not in its log has overwritten nothing, and that request is the faulty step.
func TestMisreadLog(t *testing.T) {
	for _, overwrites := range []bool{false, true} {
		var r recording
		send := func(call int, command string) int {
			q := figure2.AppendEntries{Term: 1, Entries: []figure2.Entry{{Term: 1, Command: command}}}
			return r.add(simnet.Sent, 0, call, q)
		}
		r.set(0, map[bool]string{true: "1:a"}[overwrites], "0", "")
		first := send(1, "a")
		r.set(0, "1:b", "0", "")
		r.add(simnet.Effect, 0, 0, figure2.Proposed{Index: 1, Term: 1, Command: "b"})
		second := send(2, "b")
		r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.Overwritten, At: second, Because: []int{first}}}
		misreadLog(&r.Failure)
		at, rule := first, "Log Matching"
		if overwrites {
			at, rule = second, "Leader Append-Only"
		}
		if d := r.Verdict.Departures[0]; d.At != at || !strings.Contains(d.Rule, rule) {
			t.Errorf("overwrites %t: got %q at %d, expected %q at %d", overwrites, d.Rule, d.At, rule, at)
		}
	}
}

// If Make clears a vote that it has read from the disk, that statement is quoted.
func TestQuoteInMake(t *testing.T) {
	slowtest.Skip(t)
	const bug = "rf.votedFor = none // on every start"
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "raft.go"), "", "	go rf.apply()\n", "	"+bug+"\n	go rf.apply()\n")
	})
	o := Options{Workers: 1, Time: 3 * time.Minute, Seed: 1}
	found, err := p.Explore(t.Context(), o)
	if err != nil || found.Failure == nil {
		t.Fatal("expected a failure: ", err)
	}
	f, err := p.Repeat(t.Context(), *found.Failure, o)
	if err != nil || f == nil || len(f.Quotes) != 1 {
		t.Fatal("expected a failure with one quote: ", err)
	}
	if q := f.Quotes[0]; strings.TrimSpace(q.Lines[q.Line-q.First]) != bug {
		t.Errorf("seed %d: %s is quoted", f.Seed, q.Place)
	}
}

func TestStaleCount(t *testing.T) {
	for match, want := range map[string]int{"0 5 0": 1, "0 0 0": 0} {
		var r recording
		set := func(role, commit, match string) int {
			at := r.set(0, "", commit, match)
			r.Run[at].Value = append(r.Run[at].Value.(figure2.Variables), figure2.Variable{Name: "role", Text: role})
			return at
		}
		set("candidate", "1", "0 5 0")
		elected := set("leader", "1", "0 5 0")
		set("leader", "1", match)
		set("leader", "1", "0 5 0")
		commit := writes(r.Run, 0, set("leader", "3", "0 5 0"), named("commit"))[0]
		if got := positions(staleCount(r.Run, commit)); len(got) != want || want > 0 && got[0] != elected {
			t.Errorf("matchIndex %s after the election: events %v are blamed", match, got)
		}
	}
}

// A trace ends with the violation, also if another server changes a variable right after it.
func TestTraceEndsWithViolation(t *testing.T) {
	var r recording
	r.set(2, "", "0", "")
	r.disagree(1, "a", "c")
	r.set(2, "1:a", "1", "")
	story, _ := Story(3, r.Run, r.Verdict)
	if last := story.Trace[len(story.Trace)-1].Label; last != "s1 applies c at index 1" {
		t.Errorf("the last step is %q", last)
	}
}

// After a snapshot up to entry 2, s1 appends a command, and applies another than s0 at index 3.
func TestMisplacedEntry(t *testing.T) {
	for _, c := range []struct{ appends, applies, blamed string }{
		{"a", "d", "append"},   // the snapshot covers a
		{"e", "d", "snapshot"}, // d is entry 4
		{"e", "x", ""},         // x is not known to have another index
	} {
		var r recording
		for i, command := range []string{"a", "b", "c", "d", "e"} {
			r.add(simnet.Effect, 0, 0, figure2.Proposed{Index: i + 1, Term: 1, Command: command})
		}
		r.set(1, "1:a 1:b", "2", "0 0 0")
		r.add(simnet.Effect, 1, 0, figure2.SnapshotTaken{Index: 2})
		want := map[string][]int{"snapshot": {r.set(1, "", "2", "0 0 0")}}
		r.add(simnet.Delivered, 1, 1, figure2.AppendEntries{})
		want["append"] = []int{r.set(1, "1:"+c.appends, "2", "0 0 0")}
		r.disagree(3, "c", c.applies)
		if got := positions(unsafeWrites(&r.Failure)); !slices.Equal(got, want[c.blamed]) {
			t.Errorf("%v: events %v are blamed, expected %v", c, got, want[c.blamed])
		}
	}
}

// A follower is said to store an entry only if its recorded log has it.
func TestStoryChecksStoredEntries(t *testing.T) {
	for log, want := range map[string]string{"1:a": "s1 stores a", "1:x": "s1 acknowledges a"} {
		var r recording
		q := figure2.AppendEntries{Term: 1, Entries: []figure2.Entry{{Term: 1, Command: "a"}}}
		r.add(simnet.Sent, 0, 1, q)
		r.add(simnet.Delivered, 1, 1, q)
		r.set(1, log, "0", "0 0 0")
		r.add(simnet.ReplySent, 1, 1, figure2.AppendEntriesReply{Term: 1, Success: true})
		r.disagree(1, "a", "x")
		if story, _ := Story(r.Servers, r.Run, r.Verdict); !strings.Contains(fmt.Sprint(story.Trace), want) {
			t.Errorf("%q is not in %v", want, story.Trace)
		}
	}
}

// Only a write that counts another server in the term of the commit is blamed for it.
func TestOvercounted(t *testing.T) {
	for _, c := range []struct {
		match, term string
		blamed      int
	}{{"0 1 0", "1", 1}, {"1 0 0", "1", 0}, {"0 1 0", "2", 0}} {
		var r recording
		set := func(term, log, commit, match string) int {
			at := r.set(0, log, commit, match)
			r.Run[at].Value = append(r.Run[at].Value.(figure2.Variables), figure2.Variable{Name: "currentTerm", Text: term})
			return at
		}
		r.set(1, "", "0", "0 0 0")
		set("1", "", "0", "0 0 0")
		set("1", "", "0", c.match)
		commit := writes(r.Run, 0, set(c.term, "1:a", "1", c.match), named("commit"))[0]
		if got := overcounted(&r.Failure, figure2.Applied{Index: 1, Command: "a"}, commit); len(got) != c.blamed {
			t.Errorf("%v: events %v are blamed", c, positions(got))
		}
	}
}

// s1 installs a snapshot, keeps entry 2 and applies it at index 4. The others have that entry in their snapshots, so
// the commit is not to blame, and neither is the earlier snapshot of s1.
func TestCoveredCommandIsNotUncommitted(t *testing.T) {
	var r recording
	for i, command := range []string{"a", "b", "c", "d"} {
		r.add(simnet.Effect, 0, 0, figure2.Proposed{Index: i + 1, Term: 1, Command: command})
	}
	r.add(simnet.Effect, 0, 0, figure2.Applied{Index: 2, Command: "b"})
	r.set(0, "1:d", "4", "0 0 0")
	r.set(2, "1:d", "4", "0 0 0")
	r.set(1, "1:a 1:b", "1", "0 0 0")
	r.add(simnet.Effect, 1, 0, figure2.SnapshotTaken{Index: 1})
	r.set(1, "1:b", "1", "0 0 0")
	r.add(simnet.Effect, 1, 0, figure2.SnapshotApplied{Index: 3})
	r.set(1, "1:b", "4", "0 0 0")
	r.disagree(4, "d", "b")
	if got := unsafeWrites(&r.Failure); len(got) > 0 {
		t.Errorf("event %d is blamed%s", got[0].at, got[0].why)
	}
}
