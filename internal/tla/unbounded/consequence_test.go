package unbounded

import (
	"errors"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla"
)

// Each invariant is false after a step from a state with five nodes, where no short search for a counterexample looks.
const late = `---- MODULE M ----
EXTENDS Naturals, FiniteSets
CONSTANT Node
VARIABLE n
TypeOK == n \in Nat
Init == n = 0
Next == Cardinality(Node) > 4 /\ n' = n + 1
Safe == n = 0
Same == n < 1
Other == n < 2
====`

func TestConsequencesOfUnprovedLemmasAreNotProved(t *testing.T) {
	for _, invariants := range []string{"Safe", "Safe Same"} {
		m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(late)}}, "M",
			tla.Options{ConfigText: "INIT Init NEXT Next CONSTANT Node = {a} INVARIANTS " + invariants})
		if err != nil {
			t.Fatal(err)
		}
		r, err := Prove(t.Context(), m, allsizes.Request{Lemmas: []string{"Safe", "Same", "Other"}})
		if errors.Is(err, allsizes.ErrNoSolver) {
			t.Skip(err)
		} else if err != nil {
			t.Fatal(err)
		}
		for _, o := range r.Obligations {
			if o.Kind == allsizes.Preserved && (o.Status == allsizes.Proved) == (o.Lemma == "Safe" || o.Lemma == "Same") {
				t.Errorf("with %s: %s is %s", invariants, o.Statement(), o.Status)
			}
		}
	}
}
