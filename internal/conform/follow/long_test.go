package follow_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
)

// steady writes the log of three servers that elect a leader in each term, who sends commands, one at a time, or
// heartbeats if there are none.
func steady(terms, commands int) (lines []string) {
	add := func(event, node string, fields string, values ...any) {
		lines = append(lines, fmt.Sprintf(`{"event":%q,"node":%q%s}`, event, node, fmt.Sprintf(fields, values...)))
	}
	index, last := 0, 0
	for term := 1; term <= terms; term++ {
		leader := fmt.Sprint("s", 1+term%3)
		others := []string{fmt.Sprint("s", 1+(term+1)%3), fmt.Sprint("s", 1+(term+2)%3)}
		add("Timeout", leader, `,"currentTerm":%d`, term)
		for _, o := range others {
			add("HandleRequestVoteRequest", o, `,"from":%q,"term":%d,"lastLogIndex":%d,"granted":true`, leader, term, index)
		}
		add("HandleRequestVoteResponse", leader, `,"from":%q,"term":%d`, others[0], term)
		add("BecomeLeader", leader, ``)
		for range commands {
			add("ClientRequest", leader, ``)
			for _, o := range others {
				add("HandleAppendEntriesRequest", o, `,"from":%q,"term":%d,"prevLogIndex":%d,"prevLogTerm":%d,"success":true`, leader, term, index, last)
				add("HandleAppendEntriesResponse", leader, `,"from":%q,"term":%d,"index":%d`, o, term, index+1)
			}
			add("AdvanceCommitIndex", leader, `,"commitIndex":%d`, index+1)
			index, last = index+1, term
		}
		if commands == 0 {
			for range 30 {
				for _, o := range others {
					add("HandleAppendEntriesRequest", o, `,"from":%q,"term":%d,"success":true`, leader, term)
				}
			}
		}
	}
	return lines
}

// TestLong: logs and terms are as long as the system's, and where they are longer than the model can hold that is
// what is said.
func TestLong(t *testing.T) {
	slowtest.Skip(t)
	if a := explain(t, &raft.Protocol, steady(10, 8), nil); a.Refusal != nil {
		t.Errorf("80 entries: line %d is refused: %s", a.Refusal.Line.Number, a.Refusal.Why)
	}
	if a := explain(t, &raft.Protocol, steady(1, 256), nil); a.Undecided == "" {
		t.Errorf("256 entries: %d of %d lines are explained, want that it is not decided", a.Explained, a.Lines)
	}
}

// TestSentAtOnce: the entries of one request were sent with one commit index. S2 has heard that index 1 is committed before there
// were two more entries, which no request with both of them and an older commit index can have brought.
func TestSentAtOnce(t *testing.T) {
	lines := append(steady(1, 1),
		`{"event":"HandleAppendEntriesRequest","node":"s3","from":"s2","term":1,"prevLogIndex":1,"entries":0,"commitIndex":1}`,
		`{"event":"ClientRequest","node":"s2"}`,
		`{"event":"ClientRequest","node":"s2"}`,
		`{"event":"HandleAppendEntriesRequest","node":"s3","from":"s2","term":1,"prevLogIndex":1,"entries":2,"commitIndex":1}`)
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(line, "AdvanceCommitIndex") })
	if a := explain(t, &raft.Protocol, lines, nil); a.Refusal != nil || a.Undecided != "" {
		t.Errorf("%d of %d lines are explained, %q, %+v", a.Explained, a.Lines, a.Undecided, a.Refusal)
	}
}

// BenchmarkLong explains some 10,000 lines.
func BenchmarkLong(b *testing.B) {
	lines := steady(150, 0)
	for b.Loop() {
		explain(b, &raft.Protocol, lines, nil)
	}
}
