package figure2

import (
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

func stalledAt(at, length time.Duration) simnet.Event {
	return simnet.Event{At: at, Kind: simnet.Stalled, Value: simnet.Step{Do: simnet.Stall, For: length}}
}

// After a stall a departure only explains a violation.
func TestDeparturesAfterStalls(t *testing.T) {
	sends := func(node, call int, message any) simnet.Event {
		return simnet.Event{Kind: simnet.Sent, Node: node, Peer: 2, Call: call, Value: message}
	}
	stands, stall := sends(0, 1, RequestVote{Term: 1}), stalledAt(0, time.Second)
	leads, rival := sends(0, 2, AppendEntries{Term: 1}), sends(1, 3, AppendEntries{Term: 1})
	for name, c := range map[string]struct {
		run     []simnet.Event
		departs bool
	}{
		"stall afterwards": {[]simnet.Event{stands, leads, stall}, true},
		"stall before":     {[]simnet.Event{stands, stall, leads}, false},
		"violation":        {[]simnet.Event{stands, stall, leads, rival}, true},
	} {
		if v := Judge(3, c.run); len(v.Departures) > 0 != c.departs || v.Doubtful == c.departs {
			t.Errorf("%s: %+v", name, v)
		}
	}
}

// An election that starts after a stall may be that of a timer which expired before the server heard from a leader.
func TestStalledTimerProvesNothing(t *testing.T) {
	run := []simnet.Event{
		{At: time.Second, Kind: simnet.Delivered, Value: AppendEntries{}},
		{At: 2 * time.Second, Kind: simnet.Sent, Value: RequestVote{Term: 1}},
	}
	for doubts, run := range [][]simnet.Event{run, slices.Insert(slices.Clone(run), 0, stalledAt(0, 2*time.Second))} {
		_, expiries := timers(1, run)
		if got := (timer{since: afterFollowing}).doubts(time.Minute, expiries); len(got) != doubts {
			t.Errorf("got %q, expected %d doubts", got, doubts)
		}
	}
}
