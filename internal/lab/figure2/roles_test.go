package figure2

import (
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

func TestRole(t *testing.T) {
	var r Role
	for i, c := range []struct {
		kind  simnet.Kind
		value any
		want  string
	}{
		{simnet.Started, nil, "follower"},
		{simnet.Sent, RequestVote{Term: 1}, "candidate"},
		{simnet.Delivered, RequestVote{Term: 1}, "candidate"},
		{simnet.Delivered, AppendEntries{Term: 1}, "follower"},
		{simnet.Sent, RequestVote{Term: 1}, "follower"}, // delayed
		{simnet.Sent, RequestVote{Term: 2}, "candidate"},
		{simnet.Delivered, AppendEntries{Term: 1}, "candidate"},
		{simnet.Sent, AppendEntries{Term: 2}, "leader"},
		{simnet.Sent, RequestVote{Term: 2}, "leader"},        // delayed
		{simnet.Delivered, AppendEntries{Term: 2}, "leader"}, // its own
		{simnet.ReplyDelivered, AppendEntriesReply{Term: 3}, "follower"},
		{simnet.Sent, InstallSnapshot{Term: 2}, "leader"}, // it has not stepped down after all
		{simnet.Delivered, RequestVote{Term: 4}, "follower"},
		{simnet.ReplySent, RequestVoteReply{Term: 4}, "follower"},
		{simnet.Sent, AppendEntries{Term: 2}, "follower"}, // delayed
		{simnet.Sent, RequestVote{Term: 5}, "candidate"},
		{simnet.Crashed, nil, "follower"},
		{simnet.Started, nil, "follower"},
	} {
		r.See(simnet.Event{Kind: c.kind, Value: c.value})
		if r.String() != c.want || r.Down != (c.kind == simnet.Crashed) {
			t.Errorf("after event %d: %v, down %v; expected %s", i, r, r.Down, c.want)
		}
	}
}
