package lab

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// Each step shows the roles that the messages up to it imply. Here s1 votes twice, and term 1 gets two leaders.
func TestPictureRoles(t *testing.T) {
	var run []simnet.Event
	add := func(kind simnet.Kind, node, peer, call int, value any) {
		at := time.Duration(len(run)) * time.Millisecond
		run = append(run, simnet.Event{At: at, Kind: kind, Node: node, Peer: peer, Call: call, Value: value})
	}
	for _, node := range []int{0, 2} {
		ask, vote := figure2.RequestVote{Term: 1}, figure2.RequestVoteReply{Term: 1, VoteGranted: true}
		add(simnet.Sent, node, 1, node+1, ask)
		add(simnet.Delivered, 1, node, node+1, ask)
		add(simnet.ReplySent, 1, node, node+1, vote)
		add(simnet.ReplyDelivered, node, 1, node+1, vote)
		add(simnet.Sent, node, 1, node+2, figure2.AppendEntries{Term: 1})
	}
	story, _ := Story(3, run, figure2.Judge(3, run))
	var got []string
	for _, step := range story.Trace {
		var roles []string
		for _, row := range step.Picture.Rows {
			roles = append(roles, row.Role)
		}
		got = append(got, strings.Join(roles, " "))
	}
	want := []string{
		"follower follower follower",
		"candidate follower follower", "candidate follower follower", "leader follower follower",
		"leader follower candidate", "leader follower candidate", "leader follower leader",
	}
	if !slices.Equal(got, want) {
		t.Errorf("roles are %q, expected %q", got, want)
	}
}
