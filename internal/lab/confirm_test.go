package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

func (r *recording) state(term, vote, role string) {
	r.add(simnet.Effect, 0, 0, figure2.Variables{
		{Name: "currentTerm", Text: term}, {Name: "votedFor", Text: vote}, {Name: "role", Text: role},
	})
}

func TestConfirmVote(t *testing.T) {
	for restored, want := range map[string]figure2.Mistake{"1": figure2.SecondVote, "-1": figure2.ForgottenVote} {
		var r recording
		r.state("1", "1", "0")
		first := r.add(simnet.ReplySent, 0, 1, nil)
		r.Run[first].Peer = 1
		r.add(simnet.Started, 0, 0, nil)
		r.state("1", restored, "0")
		r.state("1", "2", "0")
		second := r.add(simnet.ReplySent, 0, 2, nil)
		r.Run[second-1].At, r.Run[second].At = time.Second, time.Second
		r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.ForgottenVote, At: second, Because: []int{first}}}
		confirm(&r.Failure)
		if got := r.Verdict.Departures[0]; got.Mistake != want {
			t.Errorf("vote %s restored: got %q, expected %q", restored, got.Name, want.Name)
		}
	}
}

// A leader that cleared its own vote before it crashed has not restored that vote.
func TestConfirmOwnVote(t *testing.T) {
	for vote, restored := range map[string]bool{"0": true, "-1": false} {
		var r recording
		r.state("1", "0", "1")
		r.state("1", vote, "2")
		first := r.add(simnet.Sent, 0, 1, figure2.AppendEntries{Term: 1})
		r.add(simnet.Started, 0, 0, nil)
		r.state("1", vote, "0")
		r.state("1", "2", "0")
		second := r.add(simnet.ReplySent, 0, 2, nil)
		r.Run[second-1].At, r.Run[second].At = time.Second, time.Second
		r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.ForgottenVote, At: second, Because: []int{first}}}
		confirm(&r.Failure)
		got := r.Verdict.Departures[0]
		if got.Mistake != figure2.SecondVote || strings.Contains(got.Text, "did restore") != restored {
			t.Errorf("vote %s: got %q, %q", vote, got.Name, got.Text)
		}
	}
}

func TestConfirmSender(t *testing.T) {
	for role, want := range map[string]figure2.Mistake{"0": figure2.NotLeader, "2": figure2.NoElection} {
		var r recording
		r.state("1", "0", "2")
		r.add(simnet.Sent, 0, 1, figure2.AppendEntries{Term: 1})
		r.state("2", "-1", role)
		at := r.add(simnet.Sent, 0, 2, figure2.AppendEntries{Term: 2})
		r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.NoElection, At: at}}
		confirm(&r.Failure)
		if got := r.Verdict.Departures[0]; got.Mistake != want {
			t.Errorf("role %s: got %q, expected %q", role, got.Name, want.Name)
		}
	}
}

func TestQuoteBlockedHandler(t *testing.T) {
	p := &Program{module: t.TempDir()}
	if err := os.WriteFile(filepath.Join(p.module, "raft.go"), []byte("call\nhandler\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var r recording
	sent, delivered := r.add(simnet.Sent, 1, 1, nil), r.add(simnet.Delivered, 0, 1, nil)
	r.Run[sent].Site, r.Run[delivered].Site = "raft.go:1", "raft.go:2"
	r.Verdict.Stall = &figure2.Finding{Mistake: figure2.NoReply, Because: []int{sent, delivered}}
	if got := p.quoteStall(&r.Failure); len(got) != 1 || got[0].Place != "raft.go:2" {
		t.Errorf("the quotes are %+v, expected the handler", got)
	}
}

// The follower that sends a leader's request is not drawn as a leader, and its request has an arrow.
func TestStoryOfLateSender(t *testing.T) {
	var r recording
	r.state("1", "0", "2")
	r.add(simnet.Sent, 0, 1, figure2.AppendEntries{Term: 1})
	r.add(simnet.ReplyDelivered, 0, 1, figure2.AppendEntriesReply{Term: 2})
	r.add(simnet.Sent, 0, 3, figure2.AppendEntries{Term: 1}) // of a goroutine that was delayed
	r.state("2", "-1", "0")
	at := r.add(simnet.Sent, 0, 2, figure2.AppendEntries{Term: 2})
	r.Run[at].Name, r.Run[at].Peer = "Raft.AppendEntries", 1
	r.Verdict.Departures = []figure2.Finding{{Mistake: figure2.NotLeader, At: at}}
	story, wrong := Story(r.Servers, r.Run, r.Verdict)
	step := story.Trace[wrong]
	if role := step.Picture.Rows[0].Role; role != "follower" || !strings.Contains(step.Label, "which is not leader") ||
		len(step.InFlight) != 1 || step.InFlight[0].From != "s0" || step.InFlight[0].To != "s1" {
		t.Errorf("%s: a %s, %+v", step.Label, role, step.InFlight)
	}
}

// A leader that retries at once without lowering nextIndex is stopped at its call.
func TestStorm(t *testing.T) {
	slowtest.Skip(t)
	if os.Getenv("MCHECK_FULL") == "" {
		t.Skip("takes some seconds; MCHECK_FULL=1 runs it")
	}
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "replication.go"), "",
			"rf.nextIndex[peer] = max(reply.Retry, rf.matchIndex[peer]+1)", "")
	})
	found, err := p.Explore(t.Context(), Options{Workers: 1, Time: time.Minute, Seed: 5})
	if err != nil || found.Trouble == nil || !strings.Contains(found.Trouble.Error(), "RPC storm") {
		t.Fatalf("%+v, %v", found, err)
	}
	if place := found.Trouble.Where[0].Place; place != "raft1/replication.go:46" {
		t.Errorf("the storm is at %s", place)
	}
}
