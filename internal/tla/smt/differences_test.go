package smt_test

import (
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// The modules end before the body of Inv. In each, n is meant to count a set.
const (
	room = `CONSTANT Node VARIABLES pc, n
Init == pc = [p \in Node |-> "out"] /\ n = 0
Inside == {p \in Node : pc[p] = "in"}
Enter(p) == pc[p] = "out" /\ pc' = [pc EXCEPT ![p] = "in"] /\ n' = n + 1
Leave(p) == pc[p] = "in" /\ pc' = [pc EXCEPT ![p] = "out"] /\ n' = n - 1
Next == \E p \in Node : Enter(p) \/ Leave(p)
Inv == `
	ballots = `CONSTANT Node VARIABLES votes, n
Init == votes = [c \in Node |-> {}] /\ n = [c \in Node |-> 0]
Vote(c, p) == p \notin votes[c] /\ votes' = [votes EXCEPT ![c] = @ \cup {p}] /\ n' = [n EXCEPT ![c] = @ + 1]
Next == \E c, p \in Node : Vote(c, p)
Inv == `
	counted     = `n = Cardinality(Inside)`
	eachCounted = `\A c \in Node : n[c] = Cardinality(votes[c])`
)

// numbered returns a module whose nodes are numbers.
func numbered(module string) string {
	return strings.Replace(module, "CONSTANT Node", `CONSTANT N ASSUME N \in Nat Node == 1..N`, 1)
}

func TestACountedSetChangesByOneElement(t *testing.T) {
	slowtest.Skip(t)
	for _, body := range []string{room + counted, numbered(room) + counted, ballots + eachCounted} {
		if r := proveUntyped(t, body, 0); !r.Proved() {
			t.Errorf("%s\n%q, %+v", body, failures(r), r.Evaluations)
		}
	}
}

// Each edit makes the count wrong, most of them only with more nodes than a finite instance has.
func TestMiscountsAreNotProved(t *testing.T) {
	slowtest.Skip(t)
	const two = `\E q \in Node : pc[q] = "out" /\ (n > 5 \/ q = p) /\ pc' = [pc EXCEPT ![p] = "in", ![q] = "in"]`
	const swap = `\E q \in Inside \cup {p} : (n > 5 \/ q = p) /\ pc' = [pc EXCEPT ![q] = "out", ![p] = "in"]`
	for _, c := range [][3]string{
		{room + counted, `pc[p] = "out" /\`, `(pc[p] = "out" \/ n > 5) /\`},
		{room + counted, `n' = n - 1`, `n' = IF n > 5 THEN n + 1 ELSE n - 1`},
		{room + counted, `n' = n + 1`, `n' = IF n > 5 THEN n ELSE n + 1`},
		{room + counted, `pc' = [pc EXCEPT ![p] = "in"]`, "(" + two + ")"},
		{room + counted, `pc' = [pc EXCEPT ![p] = "in"]`, "(" + swap + ")"},
		{room + counted, `Inv == `, `Inv == n < 7 /\ `},
		{ballots + eachCounted, `p \notin votes[c]`, `(p \notin votes[c] \/ n[c] > 5)`},
		{ballots + eachCounted, `n EXCEPT ![c]`, `n EXCEPT ![IF n[c] > 5 THEN p ELSE c]`},
	} {
		body := strings.Replace(c[0], c[1], c[2], 1)
		for _, body := range []string{body, numbered(body)} {
			if r := proveUntyped(t, body, 250*time.Millisecond); len(failures(r)) == 0 {
				t.Errorf("proved:\n%s", body)
			}
		}
	}
}

// A finite instance cannot count these numbers, but TLA+ can.
func TestALargeCountIsNotCalledUnspecified(t *testing.T) {
	slowtest.Skip(t)
	r := proveUntyped(t, anySeq+`Cardinality(Where(Len(q))) < 9`, 100*time.Millisecond)
	for _, o := range r.Obligations {
		if r.Proved() || strings.Contains(o.Reason, "unspecified") {
			t.Errorf("got %+v", o)
		}
	}
}
