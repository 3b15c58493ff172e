package tla_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
)

// failover lets a backup take over after a delay, although it may lack the write. Pick says which one.
const failover = `CONSTANT P, First, Last, Delay, Pick(_) VARIABLES time, has, primary
Init == time = 0 /\ has = {} /\ primary = {}
Wait == time < Delay /\ time' = time + 1 /\ UNCHANGED <<has, primary>>
Copy(b) == time = Delay /\ primary = {} /\ has' = has \cup {b} /\ UNCHANGED <<time, primary>>
TakeOver == Cardinality(P \ has) = 1 /\ primary = {} /\ primary' = {Pick(P)} /\ UNCHANGED <<time, has>>
Next == Wait \/ TakeOver \/ \E b \in P : Copy(b)
Durable == primary \subseteq has
Some(S) == CHOOSE b \in S : TRUE
Holder(S) == CHOOSE b \in S : b \in has
Named(S) == First
NamedLast(S) == Last
Perms == Permutations(P)
Sizes == <<time, Cardinality(has), Cardinality(primary)>>`

func TestWrongSymmetryAndViewHideNothing(t *testing.T) {
	for _, backups := range []string{"{a, z}", "{a, b, z}", "{a, b, c, d, z}"} {
		for pick, want := range map[string]explorer.Verdict{
			"Some": explorer.Violated, "Named": explorer.Violated, "NamedLast": explorer.Violated, "Holder": explorer.Holds,
		} {
			for _, reduction := range []string{"SYMMETRY Perms", "VIEW Sizes", "SYMMETRY Perms VIEW Sizes"} {
				config := "CONSTANT First = a Last = z Delay = 30 P = " + backups + " Pick <- " + pick +
					" INIT Init NEXT Next INVARIANT Durable CHECK_DEADLOCK FALSE " + reduction
				r := check(t, failover, config, explorer.Options{})
				if r.Verdict != want {
					t.Errorf("%s, %s, %s: got %s, want %s", backups, pick, reduction, r.Verdict, want)
				}
				dropped := strings.Contains(strings.Join(r.Ledger.Notes.Texts(), ""), "searched without")
				if want == explorer.Holds && dropped {
					t.Errorf("%s, %s: a true reduction was dropped: %q", backups, reduction, r.Ledger.Notes.Texts())
				}
			}
		}
	}
}

// With two of seven backups behind, a state has 21 images, of which two are tested.
func TestChooseAmongManyImages(t *testing.T) {
	body := strings.Replace(failover, "has) = 1", "has) = 2", 1)
	config := "CONSTANT First = a Last = a Delay = 1 P = {a, b, c, d, e, f, g} Pick <- Some INIT Init NEXT Next " +
		"INVARIANT Durable CHECK_DEADLOCK FALSE SYMMETRY Perms"
	if r := check(t, body, config, explorer.Options{}); r.Verdict != explorer.Violated {
		t.Errorf("got %s, want a violation", counts(r))
	}
}

func TestWhatMayBreakASymmetry(t *testing.T) {
	const body = `CONSTANT P, A, B, Nil VARIABLE x
Both == {A, B}
Init == x \in {A, CHOOSE p \in P : TRUE}
Even == \E p \in P \cup Both : x' = (CHOOSE q \in P : q = p) \/ x' = Nil
Picks == x' = CHOOSE q \in P : q # Nil
Names == x' = A
Spells == \E p \in P : x' = IF ToString(p) = "a" THEN p ELSE Nil
Perms == Permutations(P)`
	for next, want := range map[string]bool{"Even": false, "Picks": true, "Names": true, "Spells": true} {
		m := mustLoad(t, body, "CONSTANT P = {a, b} A = a B = b Nil = Nil INIT Init SYMMETRY Perms NEXT "+next)
		if _, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err != nil {
			t.Fatal(err)
		}
		if got := m.Untyped().Interpreted.MayBeAsymmetric(); got != want {
			t.Errorf("%s: got %t, want %t", next, got, want)
		}
	}
}

func TestViewOfAnEndlessModuleIsAssumed(t *testing.T) {
	const body = `VARIABLES x, steps
Init == x = 0 /\ steps = 0
Next == x' = 1 - x /\ steps' = steps + 1
Short == steps < 100
X == x`
	if r := check(t, body, "INIT Init NEXT Next VIEW X", explorer.Options{}); counts(r) != "holds 2 3" ||
		r.Ledger.ViewAssumed != "VIEW X" {
		t.Errorf("got %s, assuming %q", counts(r), r.Ledger.ViewAssumed)
	}
	if r := check(t, body, "INIT Init NEXT Next VIEW X INVARIANT Short", explorer.Options{}); r.Violation() == nil {
		t.Errorf("got %s, want a violation", counts(r))
	}
}

func TestOnlyUnevenActionsAreCompared(t *testing.T) {
	const body = `CONSTANT P, A VARIABLE x
Init == x \in P
Go(p) == x' = p
Stay == x' = x
Pick == x' = CHOOSE p \in P : TRUE
Even == Stay \/ \E p \in P : Go(p)
Picks == Stay \/ Pick
Passes == Stay \/ Go(A)
Ranges == Stay \/ \E p \in P \ {A} : Go(p)
Some == (CHOOSE p \in P : TRUE) \in P
Within == x \in P
Perms == Permutations(P)`
	for config, want := range map[string][2]bool{
		"Even INVARIANT Some": {false, false}, "Even INVARIANT Some CONSTRAINT Within": {true, true},
		"Picks": {false, true}, "Passes": {true, true}, "Ranges": {true, true},
	} {
		m := mustLoad(t, body, "CONSTANT P = {a, b} A = a INIT Init SYMMETRY Perms NEXT "+config)
		if _, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err != nil {
			t.Fatal(err)
		}
		isUneven := m.Untyped().Interpreted.HasUnevenSteps
		if got := [2]bool{isUneven(0), isUneven(1)}; got != want {
			t.Errorf("%s: got %v, want %v", config, got, want)
		}
	}
}

// Elect singles out a value, but TakeOver has all of its steps. The two variables are equal or differ.
func TestUnevenActionThatAnotherCovers(t *testing.T) {
	const body = `CONSTANT P VARIABLES leader, x
Init == leader \in P /\ x \in P
Elect == leader' = (CHOOSE p \in P : TRUE) /\ UNCHANGED x
TakeOver(p) == leader' = p /\ UNCHANGED x
Next == Elect \/ \E p \in P : TakeOver(p)
Perms == Permutations(P)`
	if r := check(t, body, "CONSTANT P = {a, b} INIT Init NEXT Next SYMMETRY Perms", explorer.Options{}); r.Distinct != 2 {
		t.Errorf("got %s, want 2 states", counts(r))
	}
}
