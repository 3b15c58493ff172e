package question_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/models/raft"
)

func TestPastedSteps(t *testing.T) {
	const forbidden = "verdict " + string(explorer.NotShown)
	for step, want := range map[string]string{
		"  6  s1 becomes leader of term 1  [BecomeLeader(s1)]":        forbidden,
		"s1 becomes leader of term 1  [BecomeLeader(s1)]  (Figure 2)": forbidden,
		"BecomeLeader(s1)  (Figure 2)":                                forbidden,
		"BecomeLeader(s2)  (Figure 2)":                                "verdict " + string(explorer.Shown),

		"s1 becomes leader of term 1":                         "such as 'BecomeLeader(s1)'",
		"  3  s2 learns of term 1 from s1  [UpdateTerm(...)]": "such as 'UpdateTerm(RequestVoteRequest s1->s2 term=1",
		"s2 becomes leader of term 7":                         `'BecomeLeader(s1)' for "s1 becomes leader of term 1"`,
		"s1 wins":                                             "the actions are ",
	} {
		q := reach("server[s1].role = leader")
		q.Never = []string{step}
		var got string
		if r, err := ask(t, &raft.Protocol, sizes{"nodes": 2, "terms": 1, "log": 0}, q, false); err != nil {
			got = err.Error()
		} else {
			got = "verdict " + string(r.Verdict)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", step, got, want)
		}
	}
}
