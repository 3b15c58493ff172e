package lab

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// later adds an event in a new moment.
func (r *recording) later(kind simnet.Kind, node, peer, call int, value any) int {
	at := r.add(kind, node, call, value)
	r.Run[at].Peer, r.Run[at].At = peer, time.Duration(at)*time.Second
	return at
}

// record adds variables of s0 to the present moment. Each is NAME=VALUE, or NAME=ITEM,ITEM for a slice.
func (r *recording) record(variables ...string) int {
	var all figure2.Variables
	for _, text := range variables {
		name, value, _ := strings.Cut(text, "=")
		v := figure2.Variable{Name: name, Text: value}
		if strings.Contains(value, ",") {
			v = figure2.Variable{Name: name, Slice: true, Items: strings.Split(value, ",")}
		}
		all = append(all, v)
	}
	at := r.add(simnet.Effect, 0, 0, all)
	r.Run[at].At = r.Run[max(at-1, 0)].At
	return at
}

// expect confirms a departure, and checks its new mistake and whether it lists possible causes.
func (r *recording) expect(t *testing.T, d figure2.Finding, want figure2.Mistake, open bool) []int {
	t.Helper()
	r.Verdict.Departures = []figure2.Finding{d}
	culprits := confirm(&r.Failure)
	if got := r.Verdict.Departures[0]; got.Name != want.Name || strings.Contains(got.Text, "possible causes") != open {
		t.Errorf("got %q (%s), expected %q", got.Name, got.Text, want.Name)
	}
	return positions(culprits)
}

// The messages are the same in each case: s0 acknowledges an entry, and later rejects a request that follows it.
func TestConfirmLoss(t *testing.T) {
	for _, c := range []struct {
		kind     simnet.Kind
		value    any
		variable string
		after    string
		want     figure2.Mistake
	}{
		{simnet.Delivered, figure2.AppendEntries{}, "log", "0:,1:a", figure2.Truncated},
		{simnet.Delivered, figure2.InstallSnapshot{}, "log", "0:,1:a", figure2.Discarded},
		{simnet.Delivered, figure2.RequestVote{}, "log", "0:,1:a", figure2.LostEntries},
		{simnet.Started, nil, "log", "0:,1:a", figure2.NotStored},
		{simnet.Delivered, figure2.InstallSnapshot{}, "log", "1:a,1:b", figure2.Overlooked},
		{simnet.Delivered, figure2.AppendEntries{}, "unknown", "0:,1:a", figure2.LostEntries},
	} {
		var r recording
		r.later(simnet.Sent, 1, 0, 1, figure2.AppendEntries{Entries: []figure2.Entry{{Term: 1, Command: "b"}}})
		r.record(c.variable + "=0:,1:a,1:b")
		acknowledged := r.later(simnet.ReplySent, 0, 1, 1, figure2.AppendEntriesReply{Success: true})
		r.later(c.kind, 0, 1, 2, c.value)
		r.record(c.variable + "=" + c.after)
		at := r.later(simnet.ReplySent, 0, 1, 3, figure2.AppendEntriesReply{})
		d := figure2.Finding{Mistake: figure2.Discarded, At: at, Because: []int{acknowledged}}
		r.expect(t, d, c.want, c.variable == "unknown")
	}
}

// s0 leads term 3 and applies entry 2, which s1 has acknowledged only for a request of term 1.
func TestConfirmCommit(t *testing.T) {
	for _, want := range []figure2.Mistake{
		figure2.OldReply, figure2.LateReply, figure2.Unacknowledged, figure2.Uncommitted,
	} {
		var r recording
		match, culprit := "0,0,0", 0
		set := func(term, commit string) int {
			return r.record("term="+term, "role="+term, "commitIndex="+commit, "matchIndex="+match)
		}
		counts := func(m figure2.Mistake, term string, call int) {
			if m == want {
				r.later(simnet.ReplyDelivered, 0, 1, call, figure2.AppendEntriesReply{Success: true})
				match = "0,2,0"
				culprit = set(term, "0")
			}
		}
		set("1", "0")
		r.later(simnet.Sent, 0, 1, 1, figure2.AppendEntries{Term: 1, Entries: make([]figure2.Entry, 2)})
		counts(figure2.OldReply, "1", 1)
		r.later(simnet.Sent, 0, 1, 2, figure2.AppendEntries{Term: 3})
		if elected := set("3", "0"); want == figure2.OldReply {
			culprit = elected
		}
		counts(figure2.LateReply, "3", 1)
		counts(figure2.Unacknowledged, "3", 2)
		var writes []int
		if want != figure2.Uncommitted {
			writes = []int{culprit, set("3", "2")}
		}
		at := r.later(simnet.Effect, 0, 0, 0, figure2.Applied{Index: 2})
		if got := r.expect(t, figure2.Finding{Mistake: figure2.OldReply, At: at}, want, false); !slices.Equal(got, writes) {
			t.Errorf("%s: events %v are blamed, expected %v", want.Name, got, writes)
		}
	}
}

// s0 takes the reply to a heartbeat for an acknowledgement of entry 1. The story has an arrow for that reply.
func TestReplyBehindCommit(t *testing.T) {
	var r recording
	r.record("term=1", "commitIndex=0", "matchIndex=0,0,0")
	r.later(simnet.Sent, 0, 1, 7, figure2.AppendEntries{Term: 1})
	r.later(simnet.ReplySent, 1, 0, 7, figure2.AppendEntriesReply{Term: 1, Success: true})
	r.later(simnet.ReplyDelivered, 0, 1, 7, figure2.AppendEntriesReply{Term: 1, Success: true})
	r.record("term=1", "commitIndex=1", "matchIndex=0,1,0")
	at := r.later(simnet.Effect, 0, 0, 0, figure2.Applied{Index: 1, Command: "a"})
	r.expect(t, figure2.Finding{Mistake: figure2.Unacknowledged, At: at}, figure2.Unacknowledged, false)
	story, _ := Story(3, r.Run, r.Verdict)
	var got []string
	for _, m := range behaviour.Messages(story.Trace) {
		if len(m.Received) == 1 && !m.Unsent {
			got = append(got, m.From+" "+m.To+" "+m.Text)
		}
	}
	if !slices.Contains(got, "s1 s0 reply 7") {
		t.Errorf("the delivered messages are %q", got)
	}
}

// s0 votes for s1, restarts and votes for s2. Each case has the states after the first vote, up to the restart.
func TestConfirmForgottenVote(t *testing.T) {
	for _, c := range []struct {
		want   figure2.Mistake
		states []string
	}{
		{figure2.ForgottenVote, []string{"term=2 votedFor=1"}},
		{figure2.UnrecordedVote, []string{"term=2 votedFor=-1"}},
		{figure2.SecondVote, []string{"term=2 votedFor=1", "term=2 votedFor=-1"}},
		{figure2.LoweredTerm, []string{"term=2 votedFor=1", "term=1 votedFor=1"}},
		{figure2.SecondVote, []string{"term=2"}},
	} {
		var r recording
		r.record("term=0", "votedFor=-1")
		r.later(simnet.Delivered, 0, 1, 1, figure2.RequestVote{Term: 2})
		r.record(strings.Fields(c.states[0])...)
		first := r.later(simnet.ReplySent, 0, 1, 1, nil)
		for _, state := range c.states[1:] {
			r.record(strings.Fields(state)...)
		}
		r.later(simnet.Started, 0, 0, 0, nil)
		r.record("term=2", "votedFor=-1")
		at := r.later(simnet.ReplySent, 0, 2, 2, nil)
		d := figure2.Finding{Mistake: figure2.ForgottenVote, At: at, Because: []int{first}}
		r.expect(t, d, c.want, c.states[0] == "term=2")
	}
}

func TestConfirmStall(t *testing.T) {
	for _, c := range []struct {
		seen, want figure2.Mistake
		second     string // the variable at the second request
		sets       int    // the number of handlers that set a timer
	}{
		{figure2.StuckFollower, figure2.StuckFollower, "nextIndex=1,5", 0},
		{figure2.StuckFollower, figure2.Lagging, "nextIndex=1,4", 0},
		{figure2.StuckFollower, figure2.Lagging, "other=1,5", 0},
		{figure2.MissingReset, figure2.EarlyElection, "", 0},
		{figure2.MissingReset, figure2.MissingReset, "", 1},
		{figure2.MissingReset, figure2.EarlyElection, "", 2},
	} {
		var r recording
		var because []int
		for i, variable := range []string{"nextIndex=1,5", c.second} {
			r.record(variable)
			because = append(because, r.later(simnet.Sent, 0, 1, i+1, figure2.AppendEntries{}))
			if at := r.later(simnet.ReplySent, 1, 0, i+1, nil); i == 1 {
				because = append(because, at)
			}
			if i < c.sets {
				at := r.add(simnet.Effect, 1, 0, figure2.TimerSet{Name: "timer"})
				r.Run[at].At = r.Run[at-1].At
			}
		}
		r.Verdict.Stall = &figure2.Finding{Mistake: c.seen, Because: because}
		if confirmStall(&r.Failure); r.Verdict.Stall.Name != c.want.Name {
			t.Errorf("%+v: got %q", c, r.Verdict.Stall.Name)
		}
	}
}

func TestKeptConflict(t *testing.T) {
	for term, blamed := range map[int]int{1: 0, 2: 1} {
		var r recording
		r.record("log=0:,1:a,1:b")
		r.later(simnet.Delivered, 0, 1, 1, figure2.InstallSnapshot{LastIncludedIndex: 1, LastIncludedTerm: term})
		at := r.record("log=0:,1:b")
		if got := keptConflict(r.Run, figure2.Applied{Index: 2, Command: "b"}, write{at: at}); len(got) != blamed {
			t.Errorf("a snapshot of term %d: %+v", term, got)
		}
	}
}
