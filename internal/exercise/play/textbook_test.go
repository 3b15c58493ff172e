package play_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/models/twopc"
)

const (
	bothVote    = "r1 votes yes\nr2 votes yes\n"
	bothCounted = bothVote + "r1 r2 -> TM\n"
	oneKnows    = bothCounted + "TM commits\nTM -> r2\nTM crashes\n"
)

// transcript returns the error of a story, why it cannot happen, or else its steps, notes and ignored lines.
func transcript(e *catalog.Entry, text string, method asking.Method) string {
	a, err := replay(e, asking.Question{Story: text, Method: method})
	switch {
	case err != nil:
		return "error: " + err.Error()
	case a.Outcome.Impossible != "":
		return "impossible: " + a.Outcome.Impossible
	}
	var steps []string
	for _, step := range a.Traces[0][1:] {
		steps = append(steps, step.Sentence)
	}
	return "possible: " + strings.Join(steps, "; ") + " | " + strings.Join(a.Script.Notes, "; ") + " | " + a.Ignored
}

func TestTextbookStories(t *testing.T) {
	two, three := &twopc.Protocol, &threepc.Protocol
	for _, c := range []struct {
		entry       *catalog.Entry
		story, want string
	}{
		// In words, messages arrive when they are needed, and not before.
		{two, bothVote + "TM commits", "decides to commit | the story has no arrows"},
		{two, bothVote + "TM aborts", "votes yes; the coordinator decides to abort |  |"},
		{
			two, "r1 votes yes\nr2 votes no\nTM commits",
			`"TM commits" cannot happen: the coordinator has not received a yes vote from r2`,
		},
		{two, bothVote + "r1 aborts", `add the line "TM aborts" before it (as it stands, r1 may not abort without`},
		{three, bothVote + "TM commits\nr1 commits", "r1 becomes committed"},
		{three, bothVote + "TM precommits\nr1 precommits\nTM crashes\nr2 commits", "the coordinator crashes; r"},
		{three, bothVote + "TM precommits\nr1 precommits\nTM crashes\nr1 aborts", "impossible: line 6"},
		{three, bothVote + "TM precommits\nTM crashes\nr1 times out", "r1 takes over"},

		// With arrows or actions, the answer names the missing lines.
		{
			two, "RMPrepare(r1)\nRMPrepare(r2)\nr2 -> TM\nTMCommit",
			`error: line 4: this needs a message that has not arrived; add the line "r1 -> TM" before it`,
		},
		{three, bothVote + "r1 -> TM\nTM -> r1", `add the line "r2 -> TM" before it`},
		{three, bothCounted + "TM -> r1 r2\nr1 r2 -> TM\nr1 commits", `add the line "Commit(c1)" before it`},
		{
			&raft.Protocol, "s1 times out\ns1 -> s2\nClientRequest(s1)",
			`add the line "s2 -> s1" before it (as it stands, s1 is a candidate`,
		},
		{&raft.Protocol, "s1 times out\npartition s1 | s2 s3\nClientRequest(s1)", "impossible: line 3"},

		// The messages that the models leave out.
		{two, "TM -> r1 r2: prepare\n" + bothVote, "r2 receives the request to prepare from TM"},
		{two, "TM -> r1 r2: VOTE_REQUEST\n" + bothVote, "r2 receives the request to prepare from TM"},
		{two, bothVote + "r1 -> TM: VOTE_COMMIT", "the coordinator counts r1 as prepared"},
		{two, "r1 votes yes\nr2 votes no\nr1 r2 -> TM", "TM receives a no vote from r2 | these messages have no effect"},
		{two, bothCounted + "TM commits\nTM -> r1 r2\nr1 r2 -> TM", "TM receives an acknowledgement from r2"},
		{two, bothVote + "r1 -> TM: yes\nr2 -> TM: no", "error: line 4: no message matches"},
		{two, "r1 -> TM: yes\nr2 -> TM: no", "TM receives a no vote from r2"},
		{two, oneKnows + "r1 -> r2", "| 'r1 -> r2' in line 7"},
		{two, oneKnows + "LoseDecision\nr1 -> r2\nr1 commits", "error: line 9: this may depend on 'r1 -> r2' in line 8"},
		{three, "TM -> r1 r2\nr1 votes yes\nr2 votes no\nr1 r2 -> TM", "a yes vote from r1; TM receives a no vote from r2"},
		{three, bothCounted + "TM -> r1 r2\nr1 r2 -> TM\nTM -> r1\nr1 -> TM: ack", "an acknowledgement of the decision"},
		{three, bothCounted + "TM precommits\nTM -> r1: commit", "error: line 5"},
		{three, bothVote + "r1 crashes\nr1 restarts", "| 'r1 restarts' in line 4"},
		{three, bothVote + "r1 restarts", "impossible: line 3: r1 has not crashed"},

		// Votes that have arrived do not force the coordinator's hand.
		{three, bothCounted + "TMPreCommit", "a yes vote from r2; the coordinator sends precommit |"},
		{three, bothCounted + "TM aborts", "a yes vote from r2; the coordinator decides to abort |"},
		{three, bothVote + "TM crashes\nr1 takes over\nr1 -> r2\nr2 -> r1\nr1 -> r2", "r2 becomes aborted"},

		// A line may name what has just happened.
		{
			three, bothCounted + "TM -> r1\nTMPreCommit\nr1 precommits",
			"r1 becomes precommitted on a message from the coordinator |",
		},
		{two, bothCounted + "TM crashes\nTM restarts\nTM aborts", "and sends Abort |"},
		{two, bothCounted + "TM commits\nTM crashes\nTMCommit", "impossible: line 6"},
		{&raft.Protocol, "s1 times out\ns1 -> s2\nUpdateTerm(* s1->s2 *)", "s2 votes for s1 in term 1 |"},

		// A line in the form of a step is never skipped.
		{two, "P votes yes\nQ votes yes\nTM commits", "the coordinator decides to commit"},
		{two, "A votes yes\nB votes no\nTM crashes", "r2 aborts"},
		{three, "coordinator -> p1 p2\np1 votes yes\np2 votes yes\ncoordinator crashes", "the coordinator crashes"},
		{two, "P votes yes\nQ votes yes\nC commits", "error: line 3: cannot tell who C is"},
		{two, "p1 votes yes\np2 votes yes\np0 commits", "error: line 3: cannot tell who p0 is"},
		{two, "r1 votes yes\nQ votes yes", "error: line 2: cannot tell who Q is"},
		{two, "Alice votes yes\nTM commits", "error: line 1"},
		{three, "Participant 1 votes commit\nTM aborts", "error: line 1"},
		{&raft.Protocol, "Server one crashes\ns2 times out", "error: line 1"},
		{&paxos.Protocol, "Alice crashes\nA: p1\nB: p1", "error: line 1"},

		{two, bothCounted + "The coordinator commits.", "the coordinator decides to commit |  | "},
		{two, "p1 votes yes\np2 votes yes\npartition coordinator p1 | p2", "splits into {TM, r1} | {r2}"},
		{three, bothVote + "partition r2 | the Coordinator, r1", "{TM, r1}"},
		{two, "RMPrepare(r1).\nr2 votes yes.\nr1 r2 -> TM.", "counts r2 as prepared"},
	} {
		if got := transcript(c.entry, c.story, asking.Latest); !strings.Contains(got, c.want) {
			t.Errorf("%s, %q:\n got %s\nwant %s", c.entry.Name, c.story, got, c.want)
		}
	}
}

// A stored report is verified with the reading that it was written with.
func TestAnEarlierMethodKeepsItsReading(t *testing.T) {
	for _, c := range []struct {
		entry       *catalog.Entry
		story, want string
	}{
		{&twopc.Protocol, bothCounted + "The coordinator commits.", "| 'The coordinator commits.' in line 4"},
		{&twopc.Protocol, bothVote + "TM commits", "impossible: line 3"},
		{&twopc.Protocol, "P votes yes\nTMAbort", "possible: the coordinator decides to abort"},
		{&twopc.Protocol, "TMAbort\nTMAbort", "impossible: line 2"},
		{&threepc.Protocol, "RMPrepare(r1)\nRMPrepare(r2)\nr1 r2 -> TM", "the coordinator sends precommit |"},
		{&raft.Protocol, "s1 times out\ns1 -> s2\nClientRequest(s1)", "impossible: line 3"},
	} {
		if got := transcript(c.entry, c.story, asking.Faithful); !strings.Contains(got, c.want) {
			t.Errorf("%s, %q:\n got %s\nwant %s", c.entry.Name, c.story, got, c.want)
		}
	}
}

func TestTheLegendNeedsAnEntry(t *testing.T) {
	for text, want := range map[string]bool{elected: false, elected + "ClientRequest(s1)": true} {
		if a := must(replay(&raft.Protocol, asking.Question{Story: text})); (a.Legend != "") != want {
			t.Errorf("%q: got the legend %q", text, a.Legend)
		}
	}
}
