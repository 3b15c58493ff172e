package tla_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/statespace"
	"github.com/mcheck/mcheck/internal/tla"
)

func proofOf(t *testing.T, body, cfg string, opts statespace.Options) (*machine.Inductive, error) {
	t.Helper()
	text := "---- MODULE M ----\nEXTENDS Naturals, Sequences, FiniteSets\nCONSTANT N\n" + body + "\n===="
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(text)}}, "M",
		tla.Options{ConfigText: "CONSTANT N = {a, b}\nINIT Init\nNEXT Next\n" + cfg})
	if err != nil {
		t.Fatal(err)
	}
	return statespace.Compile(t.Context(), m.Untyped(), opts)
}

func induction(t *testing.T, body, cfg string, lemmas ...string) *induct.Result {
	t.Helper()
	n, err := proofOf(t, body, cfg, statespace.Options{Lemmas: lemmas, MaxReachable: 50})
	if err != nil {
		t.Fatal(err)
	}
	r, err := induct.Check(t.Context(), n, induct.Options{MaxReachable: 100})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestStatesOfATypeInvariant(t *testing.T) {
	for _, c := range []struct {
		typeOK, init string
		states       uint64
		exact        bool
	}{
		{`x \in 0..4`, `0`, 5, true},
		{`x \subseteq N \X N`, `{}`, 16, true},
		{`x \in [N -> SUBSET N]`, `[n \in N |-> {}]`, 16, true},
		{`x \in [p : BOOLEAN, q : N \cup {"none"}]`, `[p |-> TRUE, q |-> "none"]`, 6, true},
		{`x \in SUBSET ([t : {"u"}, n : N] \cup [t : {"v"}])`, `{}`, 8, true},
		{`\A n \in N : x[n] \in 1..3`, `[n \in N |-> 1]`, 9, true},
		{`\A e \in x : e \in N`, `{}`, 4, true},
		{`x \in SUBSET N /\ Cardinality(x) < 2`, `{}`, 3, true},
		{`x \in [N -> Nat]`, `[n \in N |-> IF n = CHOOSE m \in N : TRUE THEN 0 ELSE 2]`, 9, false},
		{`x \in Seq(BOOLEAN)`, `<<TRUE, TRUE>>`, 7, false},
		{`x \subseteq [n : N, k : Nat]`, `{[n |-> CHOOSE m \in N : TRUE, k |-> 4]}`, 4, false},
	} {
		r := induction(t, "VARIABLE x\nMTypeInv == "+c.typeOK+"\nInit == x = "+c.init+"\nNext == x' = x", "")
		if r.Verdict != induct.Proved || r.Satisfying != c.states || r.Coverage[0].Seen == c.exact {
			t.Errorf("%s: %s on %d states; expected %d: %+v", c.typeOK, r.Verdict, r.Satisfying, c.states, r.Coverage)
		}
	}
}

const lock = `VARIABLES held, free
TypeOK == held \subseteq N /\ free \in BOOLEAN
Init == held = {} /\ free = TRUE
Take(n) == free /\ free' = FALSE /\ held' = held \cup {n}
Give(n) == n \in held /\ free' = TRUE /\ held' = held \ {n}
Next == \E n \in N : Take(n) \/ Give(n)
Mutex == Cardinality(held) <= 1
Free == free => held = {}
Inv == TypeOK /\ Mutex /\ Free`

func TestLemmasOfAModule(t *testing.T) {
	r := induction(t, lock, "INVARIANT Mutex")
	if x := r.Counterexamples; r.Verdict != induct.Refuted || len(x) != 1 || x[0].Label != "Take(a)" ||
		x[0].From.String() != "[held: {b}, free: TRUE]" || x[0].Reachable != induct.Unreachable {
		t.Errorf("Mutex alone: %s, %+v", r.Verdict, x[0])
	}
	r = induction(t, lock, "INVARIANT Mutex", "Inv")
	if r.Verdict != induct.Proved || r.Satisfying != 4 || !slices.Equal(r.Lemmas, []string{"TypeOK", "Mutex", "Free"}) {
		t.Errorf("Inv: %s, %d states, lemmas %v", r.Verdict, r.Satisfying, r.Lemmas)
	}
	for name, message := range map[string]string{"Frei": "Free", "Take": "has parameters", "Next": "state predicate"} {
		_, err := proofOf(t, lock, "", statespace.Options{Lemmas: []string{name}})
		if err == nil || !strings.Contains(err.Error(), message) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSuccessorsOutsideTheTypesOfAModule(t *testing.T) {
	const counter = "VARIABLE x\nInit == x = 0\nNext == x' = x + 1\nSmall == x < 4\n"
	if r := induction(t, counter+`TypeOK == x \in 0..3`, ""); r.Verdict != induct.Refuted ||
		r.Counterexamples[0].Row != "TypeOK" || r.Counterexamples[0].Reachable != induct.Reachable {
		t.Errorf("a false TypeOK: %s, %+v", r.Verdict, r.Counterexamples)
	}
	if r := induction(t, counter+`TypeOK == x \in Nat`, ""); r.Verdict != induct.Incomplete ||
		r.Counterexamples[0].Field != "x" {
		t.Errorf("Nat: %s, %+v", r.Verdict, r.Counterexamples)
	}
	if r := induction(t, counter+`TypeOK == x \in Nat`, "CONSTRAINT Small"); r.Verdict != induct.Proved || r.Made != 4 {
		t.Errorf("Nat with a constraint: %s on %d states", r.Verdict, r.Made)
	}
}

func TestTypeThatLeavesADomainOpenIsNotCoveredInFull(t *testing.T) {
	for typeOK, limited := range map[string]bool{
		`\A i \in 1..2 : x[i] \in 0..1`: true, // <<0, 0, 0>> satisfies it too
		`x \in [1..2 -> 0..1]`:          false,
	} {
		r := induction(t, "VARIABLE x\nTypeOK == "+typeOK+"\nInit == x = <<0, 0>>\nNext == x' = x", "")
		if slices.ContainsFunc(r.Coverage, func(c machine.Coverage) bool { return c.Seen }) != limited {
			t.Errorf("%s: %+v; expected limited = %v", typeOK, r.Coverage, limited)
		}
	}
}
