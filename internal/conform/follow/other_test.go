package follow_test

import (
	"math/rand/v2"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/afs"
	"github.com/mcheck/mcheck/models/consumergroup"
	"github.com/mcheck/mcheck/models/delivery"
	"github.com/mcheck/mcheck/models/membership"
	"github.com/mcheck/mcheck/models/multipaxos"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/twopc"
)

// TestOthers: logs of protocols whose nodes see more than messages, without any patterns.
func TestOthers(t *testing.T) {
	for _, e := range []*catalog.Entry{&twopc.Protocol, &paxos.Protocol, &multipaxos.Protocol} {
		t.Run(e.Name, func(t *testing.T) {
			for seed := range uint64(5) {
				trace := walk(t, e, nil, "", rand.New(rand.NewPCG(seed, 3)), 40)
				a := explain(t, e, actions.lines(trace), nil)
				if a.Refusal != nil {
					t.Errorf("seed %d: line %d of %d is refused: %s", seed, a.Refusal.Line.Number, a.Lines, a.Refusal.Why)
				}
			}
		})
	}
}

// TestOthersLate: there, too, lines of different nodes may be late.
func TestOthersLate(t *testing.T) {
	slowtest.Skip(t)
	for _, e := range []*catalog.Entry{&twopc.Protocol, &paxos.Protocol, &multipaxos.Protocol} {
		t.Run(e.Name, func(t *testing.T) {
			for seed := range uint64(20) {
				random := rand.New(rand.NewPCG(seed, 5))
				a := explain(t, e, late(actions.lines(walk(t, e, nil, "", random, 40)), random), nil)
				if a.Refusal != nil || a.Explained != a.Lines {
					t.Errorf("seed %d: %d of %d lines are explained, %+v", seed, a.Explained, a.Lines, a.Refusal)
				}
			}
		})
	}
}

// TestNotLate: what no order explains is refused, and so is what only another order of one node's lines does.
func TestNotLate(t *testing.T) {
	const abort, told, prepare = `{"event":"TMAbort","node":"TM"}`, `{"event":"RMRcvAbortMsg","node":"r1"}`, `{"event":"RMPrepare","node":"r1"}`
	for _, test := range []struct {
		lines []string
		line  int // that is refused, or 0
	}{
		{[]string{told, abort}, 0},
		{[]string{told, prepare, abort}, 2},
		{[]string{told, abort, `{"event":"RMRcvCommitMsg","node":"r2"}`}, 3},
	} {
		a := explain(t, &twopc.Protocol, test.lines, nil)
		switch {
		case test.line == 0 && a.Refusal != nil:
			t.Errorf("%v: line %d is refused", test.lines, a.Refusal.Line.Number)
		case test.line > 0 && (a.Refusal == nil || a.Refusal.Line.Number != test.line || !a.Sure || a.Late > 0 || a.Explained != test.line-1):
			t.Errorf("%v: %+v, %+v, want that line %d is refused for sure", test.lines, a.Result, a.Refusal, test.line)
		}
	}
}

// TestData: nodes are those whose names the log has, and not the first elements that the model has, which are messages.
func TestData(t *testing.T) {
	a := explain(t, &delivery.Protocol, []string{`{"event":"Send","node":"producer"}`, `{"event":"Take","node":"w2"}`}, nil)
	if a.Refusal != nil {
		t.Errorf("%+v, want that all is explained", a.Refusal)
	}
}

// TestNothingToReceive: a log is looked at anew where one assumption does not explain it. Why it does not is asked of all steps,
// those of acceptors too that receive proposals for slots which have none.
func TestNothingToReceive(t *testing.T) {
	a := explain(t, &multipaxos.Protocol, []string{
		`{"event":"Phase1a","node":"leader of 2"}`,
		`{"event":"Phase1a","node":"leader of 1"}`,
		`{"event":"Phase1b","from":"leader of 2","node":"a2"}`,
		`{"event":"Phase1b","from":"leader of 2","node":"a3"}`,
		`{"event":"Phase2b","from":"leader of 2","node":"a1"}`,
		`{"event":"Propose","node":"leader of 2"}`,
	}, nil)
	if a.Refusal != nil {
		t.Errorf("%+v, want that all is explained", a.Refusal)
	}
}

// TestOwnNames: a log may call a node as the model does, also one that is not among the numbered ones. It may be longer than what
// searches of the model can hold.
func TestOwnNames(t *testing.T) {
	for _, tt := range []struct {
		entry *catalog.Entry
		lines []string
	}{
		{&afs.Protocol, []string{`{"event":"Commit","node":"server"}`}},
		{&consumergroup.Protocol, []string{`{"event":"Assign","node":"coordinator"}`}},
		{&membership.Protocol, []string{
			`{"event":"BecomeLeader","node":"s2"}`, `{"event":"BecomeLeader","node":"s3"}`, `{"event":"BecomeLeader","node":"s4"}`, `{"event":"BecomeLeader","node":"s1"}`,
		}},
	} {
		if a := explain(t, tt.entry, tt.lines, nil); a.Refusal != nil {
			t.Errorf("%s: %q is refused", tt.entry.Name, tt.lines)
		}
	}
}
