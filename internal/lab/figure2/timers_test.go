package figure2

import (
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

func reject(r *run, from, to, term int) {
	r.call(from, to, RequestVote{Term: term}, RequestVoteReply{Term: term})
}

// After each beginning, s0 asks s1 for its vote ten times, and s1 only ever rejects.
func TestPassiveServer(t *testing.T) {
	for _, c := range []struct {
		name  string
		want  Mistake
		text  string
		begin func(r *run)
	}{
		{"no timer expires after a higher term", NoTimer, "does not run after it sees a higher term;", func(*run) {}},
		{"the timer of s0 does", NoTimer, "did expire", func(r *run) { reject(r, 2, 0, 1) }},
		{"s0 restarts with an empty disk, s1 with state", NoTimer, "does not run after a restart;", func(r *run) {
			r.restart(0)
			reject(r, 2, 0, 1)
			reject(r, 2, 1, 1)
			r.restart(1)
		}},
		{"both restart with state", NoTimer, "did expire", func(r *run) {
			reject(r, 2, 0, 1)
			reject(r, 2, 1, 1)
			r.restart(0)
			r.restart(1)
			reject(r, 2, 0, 2)
		}},
		{"only s1 has led", NoTimer, "does not run after it was leader;", func(r *run) {
			reject(r, 1, 0, 1)
			r.entries(1, 2, 1, none, 0, 0)
		}},
		{"the votes cannot be read", NoWinner, "no candidate sends", nil},
	} {
		f := stalled(func(r *run, i int) {
			if i == 0 && c.begin != nil {
				c.begin(r)
			}
			r.call(0, 1, RequestVote{Term: i + 3}, RequestVoteReply{Term: i + 3, TermOnly: c.begin == nil})
		})
		if f == nil || f.Name != c.want.Name || !strings.Contains(f.Text, c.text) {
			t.Errorf("%s: got %+v, expected %q with %q", c.name, f, c.want.Name, c.text)
		}
	}
}

// A server that has waited little longer than others may only have drawn a longer timeout.
func TestLongTimeout(t *testing.T) {
	expiries := []expiry{{wait: time.Second}}
	if got := (timer{}).doubts(1500*time.Millisecond, expiries); len(got) != 1 || !strings.Contains(got[0], "longer") {
		t.Errorf("after 1.5s: %q", got)
	}
	if got := (timer{}).doubts(15*time.Second, expiries); len(got) != 0 {
		t.Errorf("after 15s: %q", got)
	}
}

// Elections 30ms after AppendEntries show a missing reset only if the timeout is longer than that.
func TestShortTimeout(t *testing.T) {
	for timeout, want := range map[time.Duration]Mistake{30: RareHeartbeats, 300: MissingReset} {
		var r run
		var now time.Duration
		after := func(ms time.Duration, do func()) {
			from := len(r.events)
			now += ms * time.Millisecond
			do()
			for k := from; k < len(r.events); k++ {
				r.events[k].At = now
			}
		}
		for node := range 3 {
			r.event(simnet.Started, node, 0, nil)
		}
		for term := 1; term < 30; term += 3 {
			after(500, func() { r.entries(0, 1, term, none, 0, 0) })
			after(30, func() { reject(&r, 1, 2, term+1) })
			after(timeout, func() { reject(&r, 1, 2, term+2) })
		}
		after(0, func() { r.effect(simnet.NoNode, Expired{Test: true}) })
		if f := stall(3, r.events, nil); f == nil || f.Name != want.Name {
			t.Errorf("timeout of %d ms: got %+v, expected %q", timeout, f, want.Name)
		}
	}
}
