package gate_test

import (
	"os/exec"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/internal/check/reuse"
	"github.com/mcheck/mcheck/internal/dev/ballot"
	"github.com/mcheck/mcheck/internal/mirror/gate"
	"github.com/mcheck/mcheck/internal/model/builtin"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/tla"
)

func TestOnlyASuccessfulProofIsReused(t *testing.T) {
	if _, err := exec.LookPath("z3"); err != nil {
		t.Skip("z3 is not installed")
	}
	for inductive, module := range map[bool][]string{true: nil, false: {` /\ Backed`, ""}} {
		e := builtin.Mark(ballot.Entry(ballot.Edit{Module: module}))
		var memory sync.Map
		var session *reuse.Session
		for range 2 {
			session = &reuse.Session{Memory: &memory, Entry: &e, Reads: true}
			req := gate.Request{Load: tla.Load, Proofs: allsizes.Declared(&e)}
			g, err := gate.Prove(reuse.With(t.Context(), session), &e, req)
			if err != nil || (answer(g) == proved) != inductive {
				t.Fatalf("inductive %t: got %+v, %v", inductive, g.Solved(), err)
			}
		}
		if reused := session.Reused()[reuse.Proofs] > 0; reused != inductive {
			t.Errorf("inductive %t: reused %t", inductive, reused)
		}
	}
}
