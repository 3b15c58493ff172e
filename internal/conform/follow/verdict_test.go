package follow_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/raft"
)

const (
	explained = "explained"
	refused   = "refused"
	undecided = "undecided"
)

// validate validates a log whose lines are separated by semicolons.
func validate(t *testing.T, log, mapFile string) (*follow.Answer, string) {
	t.Helper()
	patterns, err := follow.ParsePatterns(mapFile)
	if err != nil {
		t.Fatal(err)
	}
	a, err := follow.Explain(&raft.Protocol, strings.NewReader(strings.ReplaceAll(log, ";", "\n")), patterns, nil, "")
	switch {
	case err != nil:
		t.Fatal(err)
	case a.Undecided != "":
		return a, undecided
	case a.Refusal != nil:
		return a, refused
	}
	return a, explained
}

func TestVerdicts(t *testing.T) {
	slowtest.Skip(t)
	const (
		first, second = "S0 became leader in term 1", "S1 became leader in term 1"
		timeout       = `{"event":"Timeout","node":0,"currentTerm":1};{"event":"BecomeLeader","node":0}`
		hashicorp     = `raft: entering candidate state: node="Node at a [Candidate]" term=2;` +
			`raft: entering leader state: leader="Node at a [Leader]";` +
			`raft: entering candidate state: node="Node at b [Candidate]" term=%d;` +
			`raft: entering leader state: leader="Node at b [Leader]"`
		cast = "INFO: a1 [logterm: 1, index: 3, vote: 0] cast MsgVote for b2 [logterm: 1, index: 3] at term 2;"
	)
	for _, test := range []struct{ name, log, mapFile, want string }{
		{"two leaders", first + ";" + second, "", refused},
		{"two terms", first + ";S1 became leader in term 2", "", explained},
		{"high terms", "S0 became leader in term 900;S1 became leader in term 900", "", refused},
		{"two tests", first + ";=== RUN TestB;" + second, "", explained},
		{"parallel tests", "=== CONT TestB;" + first + ";" + second, "", undecided},
		{"tests without a header", first + ";S1 became leader in term 2;" + second, "", undecided},
		{"two groups", "[gid 1] " + first + ";[gid 2] " + second, "", explained},
		{"one group", "[gid 1] " + first + ";[gid 1] " + second, "", refused},
		{"unnamed groups", "joining gid 101;" + first + ";" + second, "", undecided},
		{"unknown prefix", "red " + first + ";blue " + second, "", undecided},
		{"double vote", "S1 voted for S0 in term 1;S1 voted for S2 in term 1", "", refused},
		{"repeated vote", "S1 voted for S0 in term 1;S1 voted for S0 in term 1", "", explained},
		{"unread vote", first + ";S1 became leader in term 2;grant: 1 => 2", "", undecided},
		{"applied", "S0 applied 7 at index 1;S1 applied 8 at index 1", "", refused},
		{"applied by value", "S0 applied 7 at index 1;S1 applied 7.0 at index 1", "", explained},
		{"too little", "S0 starting election", "", undecided},
		{"map adds", first + ";" + second, `became leader in term (?<currentTerm>\d+) => BecomeLeader`, refused},
		{"map overrides", first + ";" + second + ";S2 became leader in term 2", "S1 became =>", explained},
		{"float", `{"event":"Timeout","node":0.0,"currentTerm":1.0};{"event":"BecomeLeader","node":0}`, "", explained},
		{"broken JSON", `{"event":"Timeout","node":1;` + timeout, "", undecided},
		{"truncated JSON", timeout + `;{"event":"Time`, "", explained},
		{"broken last line", timeout + `;{"event":"Timeout",}`, "", undecided},
		{"misspelt event", timeout + `;{"event":"BecomeLeadr","node":0}`, "", undecided},
		{"own event", timeout + `;{"event":"Flush","node":0}`, "", explained},
		{"hashicorp", fmt.Sprintf(hashicorp, 3), "", explained},
		{"hashicorp, two leaders", fmt.Sprintf(hashicorp, 2), "", refused},
		{"etcd", cast + "INFO: b2 became leader at term 2", "", explained},
		{"etcd, candidate votes", "INFO: a1 became candidate at term 2;INFO: b2 became candidate at term 2;" + cast +
			"INFO: b2 became leader at term 2", "", undecided},
		{"etcd, double vote", cast + "INFO: c3 received MsgVoteResp from a1 at term 2", "", refused},
	} {
		t.Run(test.name, func(t *testing.T) {
			if a, got := validate(t, test.log, test.mapFile); got != test.want {
				t.Errorf("%s (%q, %+v); expected %s", got, a.Undecided, a.Refusal, test.want)
			}
		})
	}
}

// The suggested map lines turn a contradiction that depends on guesses into a rejection.
func TestConfirmGuesses(t *testing.T) {
	slowtest.Skip(t)
	for _, log := range []string{
		"S0 T4 turns into leader;S2 T4 turns into leader",
		"[1] term=4: I vote for 0, hooray;[1] term=4: I vote for 2, hooray",
	} {
		a, got := validate(t, log, "")
		if got != undecided || len(a.Guesses) == 0 {
			t.Fatalf("%s: %s with guesses %v; expected undecided with guesses", log, got, a.Guesses)
		}
		var mapFile string
		for _, g := range a.Guesses {
			mapFile += g.Map + "\n"
		}
		if a, got = validate(t, log, mapFile); got != refused {
			t.Errorf("%s: %s (%s) with\n%s", log, got, a.Undecided, mapFile)
		}
	}
}

func TestStarterMap(t *testing.T) {
	const log = "12:00:01 p0 campaigns => round 1;12:00:02 p1 campaigns => round 2"
	a, got := validate(t, log, "")
	if got != undecided || len(a.Starter) == 0 {
		t.Fatalf("%s with starter map %q", got, a.Starter)
	}
	completed := strings.Replace(strings.Join(a.Starter, "\n"), `p\d+`, `p(?<node>\d+)`, 1) + " => Timeout"
	if a, got = validate(t, log, completed); got != explained || a.Evidence.Steps["Timeout"] != 2 {
		t.Errorf("%s with %+v; expected two timeouts with\n%s", got, a.Evidence, completed)
	}
}

func TestZeroBased(t *testing.T) {
	const log = `{"event":"BecomeLeader","node":0};{"event":"Timeout","node":2};{"event":"ClientRequest","node":0};` +
		`{"event":"HandleAppendEntriesRequest","node":1,"prevLogIndex":-1,"prevLogTerm":-1,"entries":1,"success":true};` +
		`{"event":"HandleAppendEntriesRequest","node":1,"prevLogIndex":0,"prevLogTerm":1,"entries":0,"success":true}`
	if a, got := validate(t, log, ""); got != explained || !a.Log.ZeroBased {
		t.Errorf("%s (%+v); expected a valid log that counts from 0", got, a.Refusal)
	}
}
