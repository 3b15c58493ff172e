package question_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/models/crdt"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// outcome returns the error of a goal, or else its verdict.
func outcome(t *testing.T, e *catalog.Entry, at sizes, goal string, method asking.Method) string {
	r, err := ask(t, e, at, asking.Question{Reach: []string{goal}, Method: method}, true)
	if err != nil {
		return err.Error()
	}
	return "verdict " + string(r.Verdict)
}

func TestGoalsAreReadAsTyped(t *testing.T) {
	const yes, no = "verdict " + string(explorer.Shown), "verdict " + string(explorer.NotShown)
	for _, c := range []struct {
		entry *catalog.Entry
		at    sizes
		goals map[string]string
	}{
		{&raft.Protocol, sizes{"nodes": 1, "terms": 1, "log": 1}, map[string]string{
			"Terms(s1)[0] = 1":  "begin at 1",
			"Terms(s1)[-1] = 1": "begin at 1",
			"len(server[s1].log) > 0 && server[s1].log[len(server[s1].log)-1].term == 1": "begin at 1",
			"server[s1].log[Len(server[s1].log)].term = 1":                               yes,
			"Terms(s1)[2] = 1":                     no,
			`1 \in Terms(s1)`:                      yes,
			"Head(server[s1].log) = 1":             "does not match",
			"SubSeq(server[s1].log, 1, 1) = <<1>>": "does not match",
			"Terms(s1) = <<1, leader>>":            "does not match leader",
			"<<server[s1].role, server[s1].currentTerm>> = <<leader, 1>>": yes,
			"server[s1].votesGranted = {s1, 2}":                           "does not match number",
			"(IF TRUE THEN 1 ELSE 2) = leader":                            "does not match leader",
			"(IF FALSE THEN 1 ELSE server[s1].role) = leader":             yes,
			"s1.role = leader":                                            "did you mean server[s1].role?",
			`\E i \in Server : i.role = leader`:                           "did you mean server[i].role?",
		}},
		{&twopc.Protocol, sizes{"rms": 1}, map[string]string{
			"tmDown":                     "--coordinator-crashes",
			"r1.rmState = working":       "did you mean rmState[r1]?",
			"msgs.commit AND msgs.abort": `write "and"`,
			"NOT(msgs.commit)":           `write "not"`,
			"msgs.commit, msgs.abort":    "comma",
			"two commits":                "at commits: expected an operator; a condition is a formula such as '",
			"tmState = “init”":           "typographic",
			"'tmState=init'":             "cmd.exe",
		}},
		{&crdt.Protocol, sizes{"type": 0, "replicas": 2, "updates": 2}, map[string]string{ // a grow-only counter
			"replica[r1].payload = <<1, 1>>":              "whose index is r1 | r2",
			"replica[r1].payload = 2":                     "does not match",
			"replica[r1].payload[r2] = r1":                "does not match",
			"replica[r1].seen = {r1}":                     "does not match",
			`replica[r1].payload = [r \in Replica |-> 1]`: yes,
			"replica[r1].payload[r2] = 2":                 yes,
			"replica[r1].payload[r2] = 3":                 no,
			"replica[r1] # replica[r2]":                   yes,
		}},
	} {
		for goal, want := range c.goals {
			if got := outcome(t, c.entry, c.at, goal, asking.Checked); !strings.Contains(got, want) {
				t.Errorf("%s: got %q, want %q", goal, got, want)
			}
		}
	}
}

func TestStoredGoalsKeepTheirMeaning(t *testing.T) {
	for _, goal := range []string{"Terms(s1)[0] = 1", "Terms(s1)[-1] = 1", "Terms(s1) = <<1, leader>>"} {
		got := outcome(t, &raft.Protocol, sizes{"nodes": 1, "terms": 1, "log": 1}, goal, asking.Assigned)
		if got != "verdict "+string(explorer.NotShown) {
			t.Errorf("%s: got %q", goal, got)
		}
	}
}
