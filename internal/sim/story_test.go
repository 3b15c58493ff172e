package sim

import (
	"fmt"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

func TestStoryAbridgesLosses(t *testing.T) {
	r := &Run{Problem: &Problem{Message: "wrong"}, Events: []simnet.Event{{Kind: simnet.Crashed}}}
	for i := range 100 {
		r.Events = append(r.Events, simnet.Event{Kind: simnet.DiskLost, Text: fmt.Sprint(i)})
	}
	var got []string
	for _, l := range new(Target).Story(r).Lines {
		got = append(got, l.Text)
	}
	want := []string{
		"s0 crashes", "s0 loses 0", "s0 loses 1", "s0 loses 2", "s0 loses 94 more unsynced changes",
		"s0 loses 97", "s0 loses 98", "s0 loses 99", "failure: wrong",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestDiagramHasArrowFromTest(t *testing.T) {
	r := &Run{Problem: &Problem{Message: "wrong"}, Events: []simnet.Event{
		{Kind: simnet.Sent, Node: simnet.NoNode, Peer: 0, Call: 1, Text: "2 bytes"},
	}}
	for range 2 * kept[traffic] { // the sending is shown although it is old
		r.Events = append(r.Events, simnet.Event{Kind: simnet.Logged})
	}
	r.Events = append(r.Events, simnet.Event{Kind: simnet.Delivered, Node: 0, Peer: simnet.NoNode, Call: 1})
	steps := new(Target).Story(r).Behaviour(r.Problem).Trace
	if got := steps[len(steps)-2].Received; len(got) != 1 || got[0].From != steps[1].Node || got[0].To != "s0" {
		t.Errorf("received %+v from the lane %q", got, steps[1].Node)
	}
}

func TestRequestsDoNotDisplaceTheLastProgress(t *testing.T) {
	r := &Run{Problem: &Problem{Message: "no progress"}, Events: []simnet.Event{{Kind: simnet.Effect, Text: "breaks"}}}
	for range 100 {
		r.Events = append(r.Events, simnet.Event{Kind: simnet.Kind(simnet.Request)})
	}
	if got := new(Target).Story(r).Lines[0].Text; got != "s0 breaks" {
		t.Errorf("the story begins with %q", got)
	}
}
