package follow_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
)

// TestText: logs of labs' Rafts with a mistake. Two are of examples/lab/src: with the patch old-votes.diff, which elects two
// leaders in term 11, and with previous-term.diff, where S2 commits an entry that is another one than its leader's.
func TestText(t *testing.T) {
	slowtest.Skip(t)
	for _, test := range []struct {
		name string
		line int
		bug  string
	}{
		{"election.log", 13, raft.StaleResponse},
		{"lab.log", 153, raft.StaleResponse},
		{"replication.log", 72, raft.NoPrevLogCheck},
	} {
		t.Run(test.name, func(t *testing.T) {
			log, err := os.Open("testdata/" + test.name)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = log.Close() }()
			a, err := follow.Explain(&raft.Protocol, log, nil, nil, "")
			if err != nil {
				t.Fatal(err)
			}
			if a.First == nil || a.Undecided != "" || a.First.Line.Number != test.line {
				t.Fatalf("%+v, %q, want a refusal of line %d", a.First, a.Undecided, test.line)
			}
			if !slices.ContainsFunc(a.Mistakes, func(m follow.Mistake) bool { return m.Name == test.bug }) {
				t.Errorf("%v, want %s among them", a.Mistakes, test.bug)
			}
		})
	}
}

// TestWords: what a correct Raft may print of its steps, and of what is no step of its own.
func TestWords(t *testing.T) {
	const log = `
		S1 T0 start election timer
		S0 T0 reset election timeout to 312ms
		S0 T0 election timer expired
		S0 T1 starting election
		S0 T1 votes for S0
		S0 T1 requesting vote from S1
		S1 T0 received request vote from S0
		S1 T1 votes for S0
		S1 T1 reset its election timer
		S2 T0 election timeout
		S2 T1 votes for S2
		S1 T1 not granting vote to S2
		S1 T1 won't vote for S2, already voted for S0
		S2 T1 got vote from S1: denied
		S2 T1 vote from S0, granted=false
		S2 T1 failed to become leader
		S0 T1 got vote from S1: true
		S0 T1 became leader
		S1 T1 learned that S0 became leader
		S0 T1 election timeout ignored
		S0 T1 not starting election, I lead`
	a, err := follow.Explain(&raft.Protocol, strings.NewReader(log), nil, nil, "")
	if err != nil {
		t.Fatal(err)
	}
	want := follow.Checked{Elections: 1, Votes: 3}
	if a.First != nil || a.Undecided != "" || a.Evidence.Checked != want {
		t.Errorf("%+v, %q, %+v, want %+v", a.First, a.Undecided, a.Evidence.Checked, want)
	}
}

// TestVoted: a vote may be told as past. One that explains a refusal is no other vote.
func TestVoted(t *testing.T) {
	for line, votes := range map[string]bool{
		"[1] voted for 0 in term 1":                    true,
		"[1] no vote for 2 in term 1, voted for 0":     false,
		"[1] rejects 2, as it has voted for 0":         false,
		"[1] rejects 2, voted for 0":                   false,
		"[1] already voted for 0 in term 1":            false,
		"[1] got request from 2, but I've voted for 0": false,
	} {
		a, err := follow.Explain(&raft.Protocol, strings.NewReader("[0] starting election T:1\n"+line+"\n"), nil, nil, "")
		if err != nil {
			t.Fatal(err)
		}
		read := a.Evidence.Checked.Votes == 1
		if read != votes || a.First != nil {
			t.Errorf("%s: a vote %t, refused %+v, want %t", line, read, a.First, votes)
		}
	}
}

// TestRuns: the servers of one test are others than those of the one before it.
func TestRuns(t *testing.T) {
	one := "S0 starting election T:1\nS1 granting vote to S0 T1\nS0 <- S1 got vote\nS0 becomes leader\n"
	a, err := follow.Explain(&raft.Protocol, strings.NewReader(one+"Test (3A): election after network failure ...\n"+one), nil, nil, "")
	if err != nil {
		t.Fatal(err)
	}
	if a.Refusal != nil || a.Undecided != "" || a.Evidence.Checked.Elections != 2 {
		t.Errorf("%q, %+v, want two elections", a.Undecided, a.Evidence.Checked)
	}
	if a, err = follow.Explain(&raft.Protocol, strings.NewReader(one+one), nil, nil, ""); err != nil {
		t.Fatal(err)
	}
	if a.Undecided == "" {
		t.Error("a leader starts an election for its own term, and the log is accepted")
	}
}

// TestMistakeOfAllRuns: a known mistake explains the refusal only if the runs before it can have it, too.
func TestMistakeOfAllRuns(t *testing.T) {
	const vote = `{"event":"Timeout","node":0}
{"event":"HandleRequestVoteRequest","node":1,"from":0,"term":1,"granted":true}
{"event":"Timeout","node":2}
{"event":"Timeout","node":2}
{"event":"HandleRequestVoteRequest","node":1,"from":2,"term":2,`
	const program, granted = `{"program":"lab"}` + "\n", `"granted":true}` + "\n"
	// The voter's log is empty, so a longer log cannot be why it denies the vote.
	const kept = `"granted":false,"currentTerm":2,"votedFor":0,"log":[]}` + "\n"
	for log, want := range map[string]int{program + vote + kept: 1, program + vote + granted + program + vote + kept: 0} {
		a, err := follow.Explain(&raft.Protocol, strings.NewReader(log), nil, map[string]int{"log": 0}, "")
		if err != nil {
			t.Fatal(err)
		}
		if a.Refusal == nil || a.Undecided != "" || len(a.Mistakes) != want {
			t.Errorf("refused %+v, %q, with %d mistakes, want %d, of\n%s", a.Refusal, a.Undecided, len(a.Mistakes), want, log)
		}
	}
}

// TestForms: the same three steps in forms that logs have.
func TestForms(t *testing.T) {
	const elected = `{"event": "Timeout", "node": 0}
{"event": "HandleRequestVoteRequest", "node": 1, "from": 0, "granted": true}
{"event": "BecomeLeader", "node": 0}`
	for _, log := range []string{
		elected, "\uFEFF" + elected, strings.ReplaceAll(elected, "\n", "\r\n"), "\traft_test.go:3: " + strings.ReplaceAll(elected, "\n", "\n\traft_test.go:3: "),
		"raft 0: starting election\nraft 1: voting for 0\nraft 0: became leader",
		"rf.me=0 term=1 start election\nrf.me=1 term=1 vote for 0\nrf.me=0 term=1 become leader",
		"\x1b[1;31mS0\x1b[0m starting election\n\x1b[32mS1\x1b[0m voting for S0\n\x1b[1;31mS0\x1b[0m became leader",
		"S11 starting election\nS102 voting for S11\nS11 became leader",
	} {
		a, err := follow.Explain(&raft.Protocol, strings.NewReader(log), nil, nil, "")
		if err != nil || a.Refusal != nil || a.Undecided != "" || a.Lines+a.Evidence.StatedOnly != 3 {
			t.Errorf("%+v, %v, want three lines that are explained, of\n%s", a, err, log)
		}
	}
}

// TestFollowersCommit: a follower tells its commit index after the request that has raised it, which had several entries.
func TestFollowersCommit(t *testing.T) {
	const log = `
		S2 T1 starting election
		S0 T1 votes for S2
		S2 T1 became leader
		S1 T1 received AppendEntries prevLogIndex=0 prevLogTerm=0 entries=1 leaderCommit=0
		S2 T1 commit index now 1
		S0 T1 received AppendEntries prevLogIndex=0 prevLogTerm=0 entries=2 leaderCommit=1
		S0 T1 commit index now 1
		S2 T1 commit index now 2
		S1 T1 received AppendEntries prevLogIndex=1 prevLogTerm=1 entries=2 leaderCommit=2
		S1 T1 commit index now 2`
	patterns, err := follow.ParsePatterns(`(?<node>S\d) T(?<currentTerm>\d)
		prevLogIndex=(?<prevLogIndex>\d) prevLogTerm=(?<prevLogTerm>\d)
		entries=(?<entries>\d) leaderCommit=(?<leaderCommit>\d)
		starting election => Timeout
		votes for (?<from>S\d) => HandleRequestVoteRequest granted=true
		became leader => BecomeLeader
		received AppendEntries => HandleAppendEntriesRequest
		commit index now (?<commitIndex>\d) => AdvanceCommitIndex | after HandleAppendEntriesRequest`)
	if err != nil {
		t.Fatal(err)
	}
	a, err := follow.Explain(&raft.Protocol, strings.NewReader(log), patterns, nil, "")
	if err != nil || a.Refusal != nil || a.Undecided != "" || a.LeftOut > 0 {
		t.Errorf("%+v, %v, want that all is explained", a, err)
	}
	if a.Explained != 10 {
		t.Errorf("%d lines are explained, want 10", a.Explained)
	}
}

// TestNames: a node that the log does not name has no other's name.
func TestNames(t *testing.T) {
	const log = `{"event": "Timeout", "node": "ann"}` + "\n" + `{"event": "HandleRequestVoteRequest", "node": "bob", "from": "ann"}`
	a, err := follow.Explain(&raft.Protocol, strings.NewReader(log), nil, nil, "")
	if err != nil {
		t.Fatal(err)
	}
	if got, want := a.Names.All(), map[string]string{"s1": "ann", "s2": "bob", "s3": "s3"}; !maps.Equal(got, want) {
		t.Errorf("nodes %v, want %v", got, want)
	}
}
