package follow_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// Each argument of cutoff.go settles a rejection, and does not apply to a similar log that is valid only with more
// terms or entries than it states.
func TestCutoff(t *testing.T) {
	slowtest.Skip(t)
	const (
		vote    = "HandleRequestVoteRequest granted=true "
		deny    = "HandleRequestVoteRequest granted=false "
		elected = "Timeout node=0 currentTerm=1;" + vote + "node=1 from=0 term=1;BecomeLeader node=0 currentTerm=1;"
		others  = "Timeout node=1 currentTerm=2;Timeout node=2 currentTerm=1;"
	)
	elections := strings.Repeat(vote+"node=1 from=0;BecomeLeader node=0;"+vote+"node=0 from=1;BecomeLeader node=1;", 2)
	var growing string // in each term, the voter has a longer log than the candidate
	for term := 2; term <= 5; term++ {
		growing += fmt.Sprintf("Timeout node=1;%snode=0 from=1 term=%d;", deny, term)
	}
	for _, test := range []struct {
		name, log string
		invalid   bool
	}{
		{"stated term", elected + "Timeout node=1 currentTerm=2;BecomeLeader node=1 currentTerm=1", true},
		{"term stated later", "Timeout node=0;" + vote + "node=1 from=0;Timeout node=1;BecomeLeader node=1;" +
			"RequestVote node=1 term=2", true},
		{"unstated terms", strings.TrimSuffix(elections, ";"), false},
		{"term before adoption", vote + "node=1 from=0 term=1;" + vote + "node=1 from=2 currentTerm=1", false},
		{"no candidacy", "Timeout node=0;BecomeLeader node=1", true},
		{"unlogged candidacy", "BecomeLeader node=0;BecomeLeader node=1", false},
		{"denial for an unlogged entry", elected + growing + "Timeout node=2", false},
		{"commits of unlogged entries", elected + strings.Repeat("AdvanceCommitIndex node=0;", 6) + "Timeout node=2", false},
		{"batches of unlogged entries", elected + "HandleAppendEntriesRequest node=1 entries=7 success=true", false},
		{"entry of no leader", elected + others +
			"HandleAppendEntriesRequest node=2 term=1 prevLogIndex=1 prevLogTerm=2 entries=0 success=true", true},
		{"long list of entries", elected + "Timeout node=1 log=[{},{},{},{},{},{}]", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if a, got := validate(t, events(test.log), ""); (got == refused) != test.invalid {
				t.Errorf("%s (%q, %+v); expected a rejection: %t", got, a.Undecided, a.Refusal, test.invalid)
			}
		})
	}
}
