package lab

import (
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// The write of lastApplied is blamed for a wrong order, unless a quoted stall of the same server comes before the send.
func TestBlameForTheOrderOfCommands(t *testing.T) {
	lastApplied := func(at time.Duration, text string) simnet.Event {
		variables := figure2.Variables{{Name: "lastApplied", Text: text}}
		return simnet.Event{At: at, Kind: simnet.Effect, Node: 1, Value: variables}
	}
	stall := func(node int, at time.Duration) simnet.Event {
		return simnet.Event{At: at, Kind: simnet.Stalled, Node: node}
	}
	for name, c := range map[string]struct {
		before, after []simnet.Event
		writes        int
	}{
		"no stall":          {writes: 1},
		"its own stall":     {before: []simnet.Event{stall(1, 0)}},
		"another's stall":   {before: []simnet.Event{stall(2, 0)}, writes: 1},
		"a later stall":     {after: []simnet.Event{stall(1, time.Minute)}, writes: 1},
		"too many to quote": {before: []simnet.Event{stall(1, 0), stall(1, 0), stall(1, 0)}, writes: 1},
	} {
		run := append(c.before, lastApplied(0, "8"), lastApplied(time.Second, "10"),
			simnet.Event{At: time.Second, Kind: simnet.Effect, Node: 1, Value: figure2.Applied{Index: 10}})
		d := figure2.Finding{Mistake: figure2.OutOfOrder, At: len(run) - 1}
		if got := harmful(append(run, c.after...), d); len(got) != c.writes {
			t.Errorf("%s: got %+v, want %d writes", name, got, c.writes)
		}
	}
}
