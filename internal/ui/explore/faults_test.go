package explore_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models"
)

// TestOnwardKeepsFaults uses a coordinator that counts a missing vote. Nothing goes wrong while it is down.
func TestOnwardKeepsFaults(t *testing.T) {
	s := explore.NewService(models.All())
	r := after(t, s, explore.Request{Model: "twopc", Bug: "lost-vote", Stage: true}, "RMPrepare(r1)")
	r.Onward = 1000
	for _, c := range []struct {
		down explore.Outage
		want string
	}{
		{explore.Outage{Node: "TM"}, "No, "},
		{explore.Outage{Node: "TM", Until: new(1)}, "Yes, in "},
		{explore.Outage{Node: "TM", From: 2}, "Yes, in "},
		{explore.Outage{Node: "r2"}, "Yes, in "},
	} {
		r.Down = []explore.Outage{c.down}
		if v := answer(t, s, r); !strings.HasPrefix(v.Answer, c.want) || v.Refuted == (c.want == "No, ") {
			t.Errorf("%+v: got %q, want %s", c.down, v.Answer, c.want)
		}
	}
}

// TestOnwardLimit checks that an answer never has more states than were asked for, with and without a fault.
func TestOnwardLimit(t *testing.T) {
	s := explore.NewService(models.All())
	r := explore.Request{Model: "raft", Stage: true, Onward: 100}
	for _, r.Cut = range [][]explore.Outage{nil, {{Node: "s1"}}} {
		if v := answer(t, s, r); !v.Incomplete || !strings.Contains(v.Answer, " in 100 distinct states") {
			t.Errorf("%+v: got %q", r.Cut, v.Answer)
		}
	}
}

// TestSavedFaults checks that a saved run has the faults up to its last state, and that wrong ones are refused.
func TestSavedFaults(t *testing.T) {
	s := explore.NewService(models.All())
	r := after(t, s, explore.Request{Model: "twopc", Stage: true}, "RMPrepare(r1)")
	r.Save, r.Down = true, []explore.Outage{{Node: "TM", From: 1, Until: new(3)}, {Node: "r1", From: 2}}
	read := func(text string) (explore.Faults, error) {
		saved, err := display.ReadTrace(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		return s.SavedFaults(explore.Request{Model: "twopc"}, saved)
	}
	text := answer(t, s, r).Saved
	if got, err := read(text); err != nil || !slices.Equal(got.Down, []explore.Outage{{Node: "TM", From: 1}}) {
		t.Errorf("got %+v, %v; want TM down from state 1 on", got, err)
	}
	if _, err := read(strings.Replace(text, `"from":1`, `"from":"one"`, 1)); err == nil {
		t.Error("a state that is no number was accepted")
	}
	for edited, want := range map[string]string{
		`"node":"r1","from":0`: "they rule out step 1, RMPrepare(r1)", `"node":"r9","from":1`: `no node "r9"`,
		`"node":"r2","from":0`: "", // it has no part in the run
	} {
		_, err := read(strings.Replace(text, `"node":"TM","from":1`, edited, 1))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("with %s down: got %v, want %q", edited, err, want)
		}
	}
}

func TestBlockedCommitSaysWhy(t *testing.T) {
	constants := map[string]string{"rms": "1", "coordinator-crashes": "1"}
	v := answer(t, explore.NewService(models.All()), explore.Request{Model: "twopc", Constants: constants,
		Find: "Blocked"})
	if !strings.Contains(v.End, "a prepared participant is blocked") {
		t.Errorf("the run ends with %q", v.End)
	}
}
