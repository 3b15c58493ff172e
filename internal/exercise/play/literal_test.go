package play_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/models/twopc"
)

const (
	inventedCommit = bothVote + "TM crashes\nr1 times out\nr1 commits"
	oneVote        = "s1 times out\ns2 votes for s1\n"
	oldReply       = elected + "ClientRequest(s1)\ns1 -> s2\ns1 crashes\ns2 times out\ns2 -> s3\ns3 -> s2\n" +
		"s1 restarts\ns2 -> s1"
)

func TestNothingIsAddedToAStory(t *testing.T) {
	two, three, r := &twopc.Protocol, &threepc.Protocol, &raft.Protocol
	for _, c := range []struct {
		entry       *catalog.Entry
		story, want string
	}{
		// No decision is put before a crash, a partition or a timeout.
		{three, inventedCommit, "impossible: line 5"},
		{three, bothVote + "partition TM | r1 r2\nr1 times out\nr1 commits", "impossible: line 5"},
		{three, bothVote + "TM crashes\nr1 precommits", "impossible: line 4"},
		{three, bothVote + "TM precommits\nr1 precommits\nr2 precommits\nTM crashes\nr1 crashes\nr2 aborts", "impossible"},
		{ // the takeover needs an added step, but not a precommit
			three, bothVote + "partition TM | r1 r2\nr2 takes over\nTM crashes\npartition TM r1 | r2\nr1 precommits",
			"impossible: line 7",
		},
		{three, bothVote + "TM commits\npartition TM r1 | r2\nTM crashes\nr2 crashes\nr1 aborts", "impossible: line 7"},
		// Nor is an arrival that the story could have named.
		{
			three, bothVote + "TM precommits\npartition TM | r1 r2\nr1 times out\nr1 commits",
			`error: line 6: this needs a message that arrived earlier; add the line "r1 precommits" before line 4`,
		},
		// A vote has no words for its arrival, which may precede the fault.
		{two, bothVote + "partition TM r1 | r2\nTM commits", "counts r2 as prepared; the network splits"},
		{two, bothVote + "r2 crashes\nTM commits", "counts r2 as prepared; r2 crashes"},

		// The message of a crashed node is the last resort.
		{
			three, "r3 votes yes\n" + bothVote + "TM precommits\nr1 precommits\nTM crashes\nr2 takes over\nr2 precommits\n" +
				"r3 precommits\nr2 commits\nr1 commits\nr3 commits",
			"and sends precommit; r2 becomes precommitted on a message from coordinator c2 (r2); r3 becomes precommitted " +
				"on a message from coordinator c2",
		},
		{r, "s1 times out\ns1 crashes\ns2 votes for s1", "s2 needs the RequestVoteRequest that s1 sent before its crash"},

		// Only the vote that cannot arrive is blamed.
		{two, "partition TM r1 | r2\n" + bothVote + "TM commits", "a yes vote from r2; r2 cannot reach TM during"},
		{two, "r2 votes yes\npartition TM | r1 r2\nr1 votes yes\nTM commits", "a yes vote from r1; r1 cannot reach TM"},

		// A label can say that a node refuses.
		{two, "TM -> r1 r2: prepare\nr1 -> TM: yes\nr2 -> TM: no\nTM -> r1: abort\nr1 -> TM: ack", "acknowledgement from r1"},
		{three, "r1 -> TM: yes\nr2 -> TM: no\nTM -> r1: abort", "a no vote from r2; the coordinator decides to abort; r1"},
		{two, "TM aborts\nr1 -> TM: ack", "error: line 2"},
		{two, "TM -> r1: last", "error: line 1"},

		// A story that only lacks a line is not called impossible.
		{two, bothVote + "r1 commits", `error: line 3: this needs a step that the story does not have; add the line "TM c`},
		{two, bothCounted + "r1 commits", `add the line "TM commits"`},
		{three, "r1 votes yes\nr2 votes no\nr1 aborts", `add the line "TM aborts"`},
		{two, bothVote + "TM crashes\nr1 commits", "impossible: line 4"},
		{two, "r1 votes yes\nr2 votes no\nr1 commits", "impossible: line 3"},
		{two, bothVote + "r1 times out\nr1 aborts", "impossible: line 4"},

		// Raft in words.
		{r, oneVote + "s1 becomes leader\ns1 crashes\ns2 times out", "possible: "},
		{r, "A times out\nA votes for itself\nB votes for A\nA wins the election\nA appends an entry", "possible: "},
		{r, elected + "s2 votes for s1\ns1 becomes leader\nClientRequest(s1)\ns1 -> s2\ns2 -> s1", "commits"},
		{r, oneVote + "s3 times out\ns2 votes for s3", `cannot happen: s2 refuses, because it has voted for s1`},
		{r, "s1 times out\ns2 times out\ns2 times out\ns2 votes for s1", "because it is already in term 2"},
		{r, oneVote, "possible: s1 times out and starts an election for term 1; s1 asks the others for votes; s2 learns"},
		{r, "s1 times out\npartition s1 | s2 s3\ns2 votes for s1", "impossible: line 3: s1 cannot reach s2"},
		{r, "s1 times out\ns2 crashes\ns2 votes for s1", "impossible: line 3: s2 has crashed"},
		{r, oneVote + "s1 crashes\ns1 restarts\ns1 becomes leader", "impossible: line 5"},
		{r, oneVote + "partition s1 s2 | s3 s4 s5\ns1 becomes leader", "impossible: line 4"},
		{r, "s1 becomes leader", `add the lines "s1 times out" and "s2 votes for s1" before it`},
		{r, "s2 votes for s1", `add the line "s1 times out" before it`},

		{r, oldReply, "s1 accepts"},
	} {
		if got := transcript(c.entry, c.story, asking.Latest); !strings.Contains(got, c.want) {
			t.Errorf("%s, %q:\n got %s\nwant %s", c.entry.Name, c.story, got, c.want)
		}
	}
}

// A stored report is verified with the reading that it was written with.
func TestTheMethodTextbookKeepsItsReading(t *testing.T) {
	for _, c := range []struct {
		entry       *catalog.Entry
		story, want string
	}{
		{&threepc.Protocol, inventedCommit, "decides to commit; the coordinator crashes"},
		{&twopc.Protocol, bothVote + "r1 commits", "impossible: line 3"},
		{&twopc.Protocol, "partition TM -> r1 r2 | r1 -> TM", "possible: "},
	} {
		if got := transcript(c.entry, c.story, asking.Textbook); !strings.Contains(got, c.want) {
			t.Errorf("%s, %q:\n got %s\nwant %s", c.entry.Name, c.story, got, c.want)
		}
	}
}
