package checktest_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/trace"
)

// TestFollow: what package trace writes is followed; servers are numbered as a lab numbers them.
func TestFollow(t *testing.T) {
	var log strings.Builder
	trace.To(&log)
	defer trace.To(nil)
	trace.Event("Timeout", "node", 0, "currentTerm", 1)
	trace.Event("HandleRequestVoteRequest", "node", 1, "from", 0, "term", 1, "granted", true)
	trace.Event("HandleRequestVoteResponse", "node", 0, "from", 1, "granted", true)
	trace.Event("BecomeLeader", "node", 0, "votes", []int{0, 1})
	trace.Event("ClientRequest", "node", 0)
	trace.Event("ClientRequest", "node", 0)
	trace.Event("HandleAppendEntriesRequest", "node", 2, "from", 0, "prevLogIndex", 0, "entries", []string{"x", "y"}, "success", true)
	trace.Event("HandleAppendEntriesResponse", "node", 0, "from", 2, "success", true)
	trace.Event("AdvanceCommitIndex", "node", 0, "commitIndex", 2)
	checktest.Follow(t, raft.Protocol, log.String())

	trace.Event("HandleRequestVoteRequest", "node", 2, "from", 1, "term", 1, "granted", true)
	check(t, &recorder{TB: t}, func(t testing.TB) { checktest.Follow(t, raft.Protocol, log.String()) }, true,
		[]string{"REFUSED: line 11 of the log is not a valid step of raft", "from is s0 in the model but s1 in the log"})
}
