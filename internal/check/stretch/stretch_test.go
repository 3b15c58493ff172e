package stretch

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/models/pbft"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

func build(t *testing.T, e *catalog.Entry, bug string, values map[string]int) spec.Checkable {
	t.Helper()
	c, err := e.Constants(values, bug)
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c)
	if err != nil {
		t.Fatal(err)
	}
	return model
}

func violation(t *testing.T, model spec.Checkable, from ...string) *explorer.Behaviour {
	t.Helper()
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{Options: explorer.Options{From: from}})
	if err != nil || r.Violation() == nil {
		t.Fatalf("no violation: %v", err)
	}
	return r.Violation()
}

func always() bool { return true }

func TestSpareServersFillTheQuorums(t *testing.T) {
	e := &raft.Protocol
	small := violation(t, build(t, e, raft.DoubleVote, nil))
	for _, nodes := range []int{3, 5, 7} {
		// Each further voter learns the term, votes twice, and is counted twice.
		want := len(small.Trace) + 5*(nodes-3)/2
		if got := Run(build(t, e, raft.DoubleVote, map[string]int{"nodes": nodes}), small, always); len(got) != want {
			t.Errorf("%d servers: got %d states; want %d", nodes, len(got), want)
		}
	}
	if Run(build(t, e, "", map[string]int{"nodes": 4, "terms": 1, "log": 0}), small, always) != nil {
		t.Error("the correct protocol has two leaders")
	}
	if Run(build(t, e, raft.DoubleVote, nil), small, func() bool { return false }) != nil {
		t.Error("it has continued without permission")
	}
}

// Until r4 takes a step, a run in which it is faulty is a renaming of one in which a spare replica is.
func TestInitialStatesAreNotMerged(t *testing.T) {
	const steps = "ClientRequest(x1);ClientRequest(x2);Prepare(r3, 1, x1);Prepare(r2, 1, x1);Commit(r3, 1, x1);" +
		"ViewChange(r2);Commit(r2, 1, x1);Execute(r2, x1);ViewChange(r4);NewView(r2, <<>>);PrePrepare(r2, x2)"
	e := &pbft.Protocol
	small := violation(t, build(t, e, pbft.VoteAfterViewChange, nil), strings.Split(steps, ";")...)
	if Run(build(t, e, pbft.VoteAfterViewChange, map[string]int{"faults": 2}), small, always) == nil {
		t.Error("no run of seven replicas")
	}
}
