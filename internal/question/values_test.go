package question

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/models/raft"
)

// Only s1 starts an election, so each condition first holds in a known state.
func TestValuesThatDecideAQuestion(t *testing.T) {
	for _, c := range []struct{ condition, want string }{
		{`server[s2].role = leader || server[s1].currentTerm > 0`, `server[s1].currentTerm = 1`},
		{`\E i, j \in Server : server[i].votedFor = j /\ i # j`, `server[s2].votedFor = s1`},
		{`\A i \in Server : server[i].currentTerm > 0`, `server[s1].currentTerm = 1; server[s2].currentTerm = 1`},
		{`server'[s1].role # server[s1].role`, `server'[s1].role = candidate; server[s1].role = follower`},
		{`\E m \in messages : m.granted /\ m.term > 0`, `m.granted = TRUE; m.term = 1`},
		{`LET t == server[s1].currentTerm IN t + t > 1`, `t = 1`},
		{`server[s1].log[1].term = 1`, `server[s1].log[1].term = 1`},
		{`~(server[s1].log[1].term = 1)`, `DOMAIN server[s1].log = {}`},
		{`~(server[s1].role = leader => Len(server[s1].log) > 0)`, `server[s1].role = leader; Len(server[s1].log) = 0`},
		{`IsQuorum({i \in Server : server[i].votedFor = s1})`, `{i \in Server : server[i].votedFor = s1} = {s1, s2}`},
		{`leaderOf[1] = s1`, `leaderOf[1] = s1`},
		{`TRUE`, ``},
	} {
		negation := "~(" + c.condition + ")"
		for _, q := range []asking.Question{{Reach: []string{c.condition}}, {Invariants: []string{negation}}} {
			q.Method, q.Only = asking.Latest, []string{"Timeout(s1)"}
			e := must(Ask(&raft.Protocol, q))
			at := must(e.Constants(map[string]int{"nodes": 2, "terms": 1, "log": 1}, ""))
			opts := explorer.CheckOptions{Options: explorer.Options{Workers: 1}}
			if q.HasOneGoal() {
				opts.Show = asking.Goal
			}
			run := must(search.Once(t.Context(), e, at, opts)).Behaviours()[0]
			got, err := must(answeringAt(e, at)).Values(run)
			if got = strings.ReplaceAll(got, "\n", "; "); err != nil || got != c.want {
				t.Errorf("%s%s: got %q, %v; want %q", q.Reach, q.Invariants, got, err, c.want)
			}
		}
	}
}
