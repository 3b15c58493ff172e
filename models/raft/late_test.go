package raft

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

func withLate(c Config) Config {
	c.Late = true
	return c
}

func TestLateReply(t *testing.T) {
	m, err := withLate(failing(3, 1, 1, 1, "")).FailoverModel().Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	delayed := slices.Concat([]string{"Timeout(s1)"}, roundTrips(1, 3, false),
		[]string{"BecomeLeader(s1)", "ClientRequest(s1)", "AppendEntries(s1, s2)", "Receive(s2, s1)", "Delay"})
	const exchange = "AppendEntries(s1, s2); Receive(s2, s1)"
	const arrives = "s1 receives s2's delayed acknowledgement"
	for steps, want := range map[string]string{ // the last sentence, or "" if that step is not enabled
		"Settle; ReceiveLate(s1)":                                    arrives + ", and sets nextIndex to 2",
		"Settle; " + exchange + "; Receive(s1, s2); ReceiveLate(s1)": arrives,
		"Settle; " + exchange + "; ReceiveLate(s1)":                  "",
		"Settle; ReceiveLate(s1); " + exchange + "; Delay":           "",
		"Settle; ReceiveLate(s1); ReceiveLate(s1)":                   "",
		"Settle; ReceiveLate(s3)":                                    "",
		"Stop(s1); Settle; ReceiveLate(s1)":                          "",
	} {
		g, labels := behaviour.NewGuide(m), slices.Concat(delayed, strings.Split(steps, "; "))
		if _, _, err := g.Follow(labels[:len(labels)-1], nil, nil); err != nil {
			t.Fatal(err)
		}
		got := ""
		if path, _, err := g.Follow(labels, nil, nil); err == nil {
			trace, err := g.Trace(path)
			if err != nil {
				t.Fatal(err)
			}
			got = trace[len(trace)-1].Sentence
		}
		if got != want {
			t.Errorf("%s: %q, want %q", steps, got, want)
		}
	}
}

func TestLateReplyHasItsOwnArrow(t *testing.T) {
	f, s, servers := elected()
	reply := Message{Type: AppendEntriesResponse, From: servers[1], Term: 1}
	s.Exchange.Add(reply)
	reply.To = servers[0]
	s.Exchange.Add(reply)
	received := slices.Concat(f.deliveredLate(s, reply.To), f.delivered(s, reply.To, reply.From))
	if sent := f.mail(s); !slices.Equal(sent, received) || sent[0] == sent[1] {
		t.Errorf("sent %v and received %v, want the same two distinct envelopes", sent, received)
	}
}
