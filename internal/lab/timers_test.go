package lab

import (
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// The same messages have different causes, which the record of the timer tells apart.
func TestConfirmTimer(t *testing.T) {
	const open = "never stands; possible causes: it does not run; rejected vote requests reset the timer"
	for _, c := range []struct {
		stops, resets, unknown bool
		want                   string
	}{
		{stops: true, want: "s0 stops timer and never sets it again"},
		{resets: true, want: "these requests reset its election timer"},
		{want: "possible causes: it does not run"},
		{stops: true, unknown: true, want: open},
	} {
		var f Failure
		now := time.Duration(0)
		add := func(kind simnet.Kind, node int, value any) int {
			f.Run = append(f.Run, simnet.Event{At: now, Kind: kind, Node: node, Value: value})
			return len(f.Run) - 1
		}
		set := figure2.TimerSet{Name: "timer"}
		add(simnet.Delivered, 1, figure2.AppendEntries{})
		add(simnet.Effect, 1, set)
		add(simnet.Effect, 0, figure2.TimerSet{Name: "timer", Stopped: c.stops})
		f.Verdict.Stall = &figure2.Finding{Mistake: figure2.NoTimer, Text: open}
		for i := range 3 {
			now += time.Second
			if c.unknown && i == 1 {
				add(simnet.Effect, simnet.NoNode, set)
			}
			add(simnet.Delivered, 0, figure2.RequestVote{})
			if c.resets {
				add(simnet.Effect, 0, set)
			}
			f.Verdict.Stall.Because = append(f.Verdict.Stall.Because, add(simnet.ReplySent, 0, figure2.RequestVoteReply{}))
		}
		add(simnet.Effect, 0, figure2.TimerSet{Name: "timer", Stopped: true}) // by Kill
		new(Program).confirmTimer(&f)
		if s := f.Verdict.Stall; !strings.HasSuffix(s.Text, c.want) || (s.Mistake == figure2.ExtraReset) != c.resets {
			t.Errorf("%+v: %s: %s", c, s.Name, s.Text)
		}
	}
}
