package play_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/play"
	"github.com/mcheck/mcheck/models"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// lastWords returns the error of a story, why it cannot happen, or the sentence of its last step.
func lastWords(e *catalog.Entry, q asking.Question) string {
	a, err := replay(e, q)
	switch {
	case err != nil:
		return "error: " + err.Error()
	case a.Outcome.Impossible != "":
		return "impossible: " + a.Outcome.Impossible
	}
	return a.Script.ToUser(a.Traces[0][len(a.Traces[0])-1].Sentence)
}

func TestPhrases(t *testing.T) {
	const crashed = elected + "s1 crashes\n"
	for text, want := range map[string]string{
		"s1 times out\ns1 -> s2":                                   "s2 votes for s1",
		"Leader crashes\n1. B Times Out.\nB -> A":                  "A votes for B",
		"timeout S0\nS0 -> S1":                                     "S1 votes for S0",
		elected + "crash s1":                                       "s1 crashes, and keeps only",
		elected + "s1 restarts":                                    "s1 crashes and restarts",
		crashed + "restart s1":                                     "s1 restarts",
		crashed + "s1 recovers":                                    "s1 restarts",
		crashed + "Restart(s1)":                                    "s1 restarts",
		crashed + "s1 restarts\ns1 times out\ns1 -> s3":            "s3 votes for s1 in term 2",
		crashed + "s1 -> s3: vote":                                 "s3 votes for s1 in term 1",
		crashed + "s2 times out\ns2 -> s1":                         "s1 is down, and does not receive",
		"s1 times out\ns1 -> s2\ncrash s1\ns2 times out\ns2 -> s1": "s1 is down, and does not receive RequestVoteRequest",

		crashed + "s1 times out":                         "impossible: line 5: s1 has crashed",
		crashed + "s1 crashes":                           "impossible: line 5: s1 has crashed",
		crashed + "ClientRequest(s1)":                    "impossible: line 5: s1 has crashed",
		crashed + "s2 times out\nUpdateTerm(* s2->s1 *)": "impossible: line 6: s1 has crashed",
		crashed + "s1 -> s2":                             "error: line 5: s1 has no undelivered message for s2, and is down",
		elected + "s1 times out":                         "impossible: line 4: Timeout(s1) cannot happen: s1 is the leader",
		"Alice times out\nAlice -> Bob":                  `error: line 1: "Alice times out" may be a title`,
		elected + "the leader crashes":                   "error: line 4: no node leader",
		elected + "s1 crashes and s2 times out":          "error: line 4: cannot read",
		elected + "s1 -> s3: vote\ns3 -> s1":             "s1 ignores RequestVoteResponse",
	} {
		if got := lastWords(&raft.Protocol, asking.Question{Story: text}); !strings.HasPrefix(got, want) {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestStoriesOfOtherModels(t *testing.T) {
	for _, c := range []struct {
		entry              *catalog.Entry
		story, reach, want string
	}{
		{&twopc.Protocol, "RMPrepare(r1)\nr1 times out", "", "r1 times out, but only a participant that has not voted"},
		{&twopc.Protocol, "r1 crashes\nr1 times out", "", "impossible: line 2"},
		{&twopc.Protocol, "RMPrepare(r1)\nThe coordinator crashes.", "", "the coordinator crashes"},
		{&twopc.Protocol, "The coordinator crashes\nRMPrepare(r1)\nr1 -> TM", "", "the coordinator counts r1"},
		{&twopc.Protocol, "TMAbort\nTM -> r1\nTM crashes\nTM restarts\nTM -> r1", "", "r1 aborts"},
		{&twopc.Protocol, "r1 votes yes\nr1 -> Coordinator", "", "the coordinator counts r1"},
		{&twopc.Protocol, "r1 votes yes\nr1 -> TM\nEveryone votes yes", "", "the coordinator counts r1"},
		{&twopc.Protocol, "TMAbort\nr1 gives up", "", `error: line 2: cannot read "r1 gives up": expected "NODE times`},
		{
			&crdt.Protocol, "Update(A, add x)\nA adds y\nA -> B", "",
			`error: line 2: cannot read "A adds y": expected a step such as Update(r1, add e1)`,
		},
		{&crdt.Protocol, "Update(A, add x)\nUpdate(B, add X)", "", "error: line 2: the elements x and X differ only"},
		{&crdt.Protocol, "Update(A, add B)\nA -> B", "", "error: line 1: B is the name of both a node and an element"},
		{&crdt.Protocol, "r1 crashes", "", `error: line 1: model crdt has no step for "r1 crashes"`},
		{&crdt.Protocol, "Update(A, add 1)\nA -> B", "Cardinality(Read(B)) = 1", "error: line 1: in the question, 1 may be"},
		{&crdt.Protocol, "Update(A, add w) Update(A, add x) Update(A, add y) Update(A, add z)", "", "error: line 1: no room"},
		{
			&crdt.Protocol, "Update(A, add w)\nUpdate(A, add x)\nUpdate(A, add y)\nUpdate(A, add z)", "",
			"error: line 4: no room for the element z: the story has 4, but these constants allow 3; " +
				"the model allows at most 3 set elements",
		},
	} {
		q := asking.Question{Story: c.story, Reach: []string{c.reach}}
		if got := lastWords(c.entry, q); !strings.HasPrefix(got, c.want) {
			t.Errorf("%q: got %s, want %s", c.story, got, c.want)
		}
	}
}

func TestConstantsFitTheStory(t *testing.T) {
	const two = "RMPrepare(r1)\nRMPrepare(r2)\n"
	for _, c := range []struct {
		story, reach string
		given        map[string]int
		want         string // rms, coordinator-crashes, participant-crashes and log-recovery, or an error
	}{
		{two, "", nil, "2 0 0 0"},
		{two, "", map[string]int{"rms": 3}, "3 0 0 0"},
		{two, "rmState[r3] = aborted", nil, "3 0 0 0"},
		{two + "TMCommit\nRMPrepare(r3)", "", nil, "3 0 0 0"},
		{"Commit with four participants\n" + two, "", nil, "4 0 0 0"},
		{two + "partition TM r1 | others", "", nil, "3 0 0 0"},
		{"RMPrepare(r1)", "", nil, "3 0 0 0"},
		{two + "TMCrash\nr1 crashes\nRMRestart(r1)", "", nil, "2 1 1 1"},
		{two + "TMCrash", "", nil, "2 1 0 1"},
		{two + "The coordinator crashes.", "", nil, "2 1 0 1"},
		{two + "RMCrash(r1)", "", map[string]int{"log-recovery": 0}, "2 0 1 0"},
		{two + "r1 crashes\nr1 restarts", "", nil, "2 0 1 1"},
		{two + "r1 crashes\nr1 restarts", "", map[string]int{"log-recovery": 0}, "2 0 1 0"},
		{two + "r1 crashes\nr1 restarts", "", map[string]int{"recovery": 1}, "2 0 1 0"},
		{two + "TM crashes\nTMRestart\nTM crashes", "", nil, "2 2 0 1"},
		{"TM restarts", "", map[string]int{"recovery": 1}, "line 1: TMRestart needs --log-recovery; --log-recovery restarts"},
		{"TM crashes\nTM restarts", "", map[string]int{"log-recovery": 0}, "line 2: TMRestart needs --log-recovery"},
	} {
		q := asking.Question{Story: c.story, Reach: []string{c.reach}}
		v, err := play.Fit(&twopc.Protocol, q, c.given, "", builder(&twopc.Protocol))
		got := fmt.Sprint(v["rms"], v["coordinator-crashes"], v["participant-crashes"], v["log-recovery"])
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%q, %q, %v: got %s, want %s", c.story, c.reach, c.given, got, c.want)
		}
	}
}

func TestARoleInAnArrowIsAParaphrase(t *testing.T) {
	for end, want := range map[string]bool{"TM": false, "coordinator": true} {
		a, err := replay(&twopc.Protocol, asking.Question{Story: "RMPrepare(r1)\nr1 -> " + end})
		if err != nil || a.Script.Paraphrased != want {
			t.Errorf("%s: got %v, %v", end, a, err)
		}
	}
}

func TestOnlyNeededConventionsAreListed(t *testing.T) {
	for text, want := range map[string]int{
		"s1 restarts":                           0,
		elected:                                 1,
		elected + "ClientRequest(s1)\ns1 -> s2": 3,
		elected + "ClientRequest(s1)\ns1 -> s2 s3": 4,
	} {
		a, err := replay(&raft.Protocol, asking.Question{Story: text})
		if err != nil {
			t.Fatal(err)
		}
		all := a.Outcome.Conventions
		if len(all) != want || strings.Contains(strings.Join(all, " "), "AdvanceCommitIndex") {
			t.Errorf("%q: got %q, want %d conventions, and none about commits", text, all, want)
		}
	}
}

// The reason for the correct rules may be false of a bug.
func TestABugHasNoDeclaredObstacle(t *testing.T) {
	e := &twopc.Protocol
	c, err := e.Constants(nil, twopc.LostVote)
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c)
	if err != nil {
		t.Fatal(err)
	}
	a, err := play.Replay(e, c, model, asking.Question{Story: "TMCommit"})
	if err != nil || !strings.HasSuffix(a.Outcome.Impossible, "the step is not enabled") {
		t.Errorf("got %v, %v", a, err)
	}
}

func TestDeclaredPhrasesNameActions(t *testing.T) {
	for _, e := range models.All() {
		if e.Questions == nil || e.Questions.Stories == nil {
			continue
		}
		c, err := e.Constants(nil, "")
		if err != nil {
			t.Fatal(err)
		}
		model, err := e.New(c)
		if err != nil {
			t.Fatal(err)
		}
		var actions []string
		for _, a := range model.Untyped().Actions {
			actions = append(actions, a.Name)
		}
		for _, p := range e.Questions.Stories.Phrases {
			action, _, _ := strings.Cut(p.Step, "(")
			if action != "" && !slices.Contains(actions, action) && e.Questions.Stories.Needs[action] == "" {
				t.Errorf("%s: %q stands for the unknown action %s", e.Name, p.Text, action)
			}
		}
	}
}

func TestAStoryBeyondALimitNamesIt(t *testing.T) {
	for text, want := range map[string]string{
		strings.Repeat("s1 restarts\n", 4):                                       "allows at most --crashes 3",
		strings.Repeat("s1 times out\n", 8) + strings.Repeat("s1 restarts\n", 4): "allows at most --crashes 3",
		strings.Repeat("s1 restarts\n", 3) + strings.Repeat("s1 times out\n", 9): "--terms 8 at these constants",
	} {
		if got := lastWords(&raft.Protocol, asking.Question{Story: text}); !strings.HasSuffix(got, want) {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}
