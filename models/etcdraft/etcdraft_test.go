package etcdraft_test

import (
	_ "embed"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/models/etcdraft"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func config() spec.Model[etcdraft.State] {
	return etcdraft.Config{Servers: spec.NewDomain[etcdraft.Server](2), Members: 1, MaxTerm: 1, MaxLog: 1}.Model()
}

func TestTable(t *testing.T) { modeltest.Table(t, config(), "EtcdRaft.tla") }

func TestSpaces(t *testing.T) { modeltest.Spaces(t, &etcdraft.Protocol) }

func TestLaws(t *testing.T) { spectest.Check(t, config()) }

// TestBugs gives the first steps for vote-by-length: s1 commits its own removal, and keeps a further entry to itself.
func TestBugs(t *testing.T) {
	const request = "(RequestVoteRequest s1->%s term=1 lastLogTerm=0 lastLogIndex=0)"
	modeltest.Bugs(t, &etcdraft.Protocol, map[string][]string{etcdraft.VoteByLength: {
		"Timeout(s1)", "RequestVote(s1)", fmt.Sprintf("HandleRequestVoteRequest"+request, "s1"),
		fmt.Sprintf("UpdateTerm"+request, "s2"), fmt.Sprintf("HandleRequestVoteRequest"+request, "s2"),
		"HandleRequestVoteResponse(RequestVoteResponse s1->s1 term=1 granted=true)",
		"HandleRequestVoteResponse(RequestVoteResponse s2->s1 term=1 granted=true)",
		"BecomeLeader(s1)", "ChangeConfig(s1, server=s1 member=false)",
		"AppendEntries(s1, 1..1)", "AcknowledgeOwn(s1)", "ClientRequest(s1)",
		"HandleAppendEntriesRequest(AppendEntriesRequest s1->s2 term=1 prevLogIndex=0 prevLogTerm=0 entries=1 " +
			"new=<<1-s1>> leaderCommit=0)",
		"HandleAppendEntriesResponse(AppendEntriesResponse s1->s1 term=1 success=true index=1)",
		"HandleAppendEntriesResponse(AppendEntriesResponse s2->s1 term=1 success=true index=1)",
		"AdvanceCommitIndex(s1)", "Heartbeat(s1)", "HandleHeartbeat(Heartbeat s1->s2 term=1 leaderCommit=1)",
		"ApplyConfChange(s2)", "Timeout(s2)", "RequestVote(s2)",
		"HandleRequestVoteRequest(RequestVoteRequest s2->s2 term=2 lastLogTerm=1 lastLogIndex=1)",
		"HandleRequestVoteResponse(RequestVoteResponse s2->s2 term=2 granted=true)", "BecomeLeader(s2)",
	}})
}

func TestTLABugs(t *testing.T) { modeltest.TLABugs(t, &etcdraft.Protocol, "EtcdRaft.tla") }

// TestEveryPropertyFails: the bug no-match-check violates StateMachineSafety, too, later: see spaces.txt.
func TestEveryPropertyFails(t *testing.T) {
	modeltest.EveryPropertyFails(t, &etcdraft.Protocol, "StateMachineSafety")
}

func TestStateMachineSafety(t *testing.T) {
	modeltest.SomeBugsViolate(t, &etcdraft.Protocol, "StateMachineSafety", etcdraft.NoMatchCheck)
}

// TestReducedAsUnreduced leaves out vote-by-length, whose 28 steps are out of reach without reductions.
func TestReducedAsUnreduced(t *testing.T) {
	entry := etcdraft.Protocol
	entry.Bugs = slices.DeleteFunc(slices.Clone(entry.Bugs), func(b catalog.Bug) bool {
		large := b.Name == etcdraft.NoLogCheck || b.Name == etcdraft.OldSnapshot
		return b.Name == etcdraft.VoteByLength || large && os.Getenv("MCHECK_FULL") == ""
	})
	modeltest.ReducedAsUnreduced(t, &entry, nil, map[string]int{"members": 2, "log": 0})
}

// trace is what etcd's Raft 3.7.0 writes, with the tag with_tla, of three servers: two stand for election in one term, the
// third gets a snapshot, and one is removed.
//
//go:embed testdata/trace.ndjson
var trace string

// TestTrace: the trace is explained, and a line is refused if a value in it is another one.
func TestTrace(t *testing.T) {
	for _, test := range []struct {
		name     string
		line     int // from 1; 0 if nothing is changed
		old, new string
	}{
		{name: "as it is"},
		{"a vote is given twice", 57, `"reject":true`, `"reject":false`},
		{"more is acknowledged than there is", 103, `"index":5`, `"index":6`},
		{"less is committed than a majority stores", 109, `"commit":5`, `"commit":4`},
		{"another server is removed", 154, `["1","3"]`, `["1","2"]`},
	} {
		lines := strings.Split(trace, "\n")
		if test.line > 0 {
			lines[test.line-1] = strings.Replace(lines[test.line-1], test.old, test.new, 1)
		}
		a, err := follow.Explain(&etcdraft.Protocol, strings.NewReader(strings.Join(lines, "\n")), nil, nil, "")
		if err != nil {
			t.Fatal(err)
		}
		refused, why := 0, a.Undecided
		if a.Refusal != nil {
			refused, why = a.Refusal.Line.Number, a.Refusal.Why
		}
		if refused != test.line || a.Undecided != "" {
			t.Errorf("%s: line %d is refused, want %d (0 is none): %s", test.name, refused, test.line, why)
		}
	}
}

// TestNoEffect: to add a server that is a member changes nothing, and is no removal.
func TestNoEffect(t *testing.T) {
	lines := strings.Split(strings.Replace(trace, `"RemoveServer"`, `"AddNewServer"`, 1), "\n")
	for _, test := range []struct{ lines, refused int }{{153, 0}, {len(lines), 154}} {
		a, err := follow.Explain(&etcdraft.Protocol, strings.NewReader(strings.Join(lines[:test.lines], "\n")), nil, nil, "")
		if err != nil {
			t.Fatal(err)
		}
		if a.Undecided != "" || (a.Refusal == nil) != (test.refused == 0) || a.Refusal != nil && a.Refusal.Line.Number != test.refused {
			t.Errorf("%d lines: %+v, want a refusal of line %d (0 is none)", test.lines, a.Refusal, test.refused)
		}
	}
}
