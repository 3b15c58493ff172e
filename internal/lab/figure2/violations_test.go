package figure2

import (
	"testing"

	"github.com/mcheck/mcheck/simnet"
)

func TestViolations(t *testing.T) {
	var r run
	r.elect(1)
	r.entries(0, 1, 1, none, 1, 0)
	r.call(2, 1, InstallSnapshot{Term: 1}, InstallSnapshotReply{Term: 1})
	r.effect(0, Applied{Index: 1, Command: "a"})
	r.restart(0)
	r.effect(0, Applied{Index: 1, Command: "b"})
	v := Judge(3, r.events)
	if len(v.Violations) != 2 || v.Violations[0].Text != "s0 and s2 both lead term 1" || v.Violations[1].Text != "s0 applies b at index 1, where s0 has applied a" {
		t.Errorf("%+v", v.Violations)
	}
}

// A leader that has committed too early may apply that before it sends anything.
func TestViolationIsExplained(t *testing.T) {
	var r run
	r.elect(1)
	r.calls++
	r.event(simnet.Sent, 0, 1, entries(1, none, 0, 0))
	r.vote(2, 1, 2, none)
	r.effect(2, Proposed{Index: 1, Term: 2, Command: "a"})
	r.entries(2, 1, 2, none, 1, 0)
	r.entries(2, 1, 2, position{1, 2}, 0, 1)
	r.effect(1, Applied{Index: 1, Command: "a"})
	r.effect(0, Applied{Index: 1, Command: "z"})
	v := Judge(3, r.events)
	if len(v.Violations) != 1 || len(v.Departures) != 1 || v.Departures[0].Name != Unacknowledged.Name {
		t.Errorf("%+v", v)
	}
}
