package unbounded

import (
	"errors"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/allsizes"
	"github.com/mcheck/mcheck/internal/slowtest"
	"github.com/mcheck/mcheck/internal/tla"
)

const growing = `---- MODULE M ----
EXTENDS Naturals
CONSTANTS A, B
VARIABLE x
Pool == A
TypeOK == x \subseteq A
Init == x = {}
Next == \E a \in Pool : x' = x \cup {a}
Apart == x \cap B = {}
Some == A # {}
NoZero == 0 \notin x
Endless == \A n \in Nat : n >= 0 \/ x = B
====`

func TestConfiguredInstanceCanWithdrawAProof(t *testing.T) {
	slowtest.Skip(t)
	for _, c := range []struct{ invariant, constants, violated string }{
		{"Apart", "A = {a, b} B = {c}", ""},
		{"Apart", "A = {a, b} B = {b, c}", "Apart"},
		{"Apart", "A = {a} B = {b} Pool <- B", "Apart"},
		{"Some", "A = {} B = {b}", "Some"},
		{"NoZero", "A = {0, 1} B = {2}", "NoZero"},
		{"Endless", "A = {a} B = {b}", ""}, // it cannot be evaluated
	} {
		config := "INIT Init NEXT Next INVARIANT " + c.invariant + " CONSTANTS " + c.constants
		m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(growing)}}, "M", tla.Options{ConfigText: config})
		if err != nil {
			t.Fatal(err)
		}
		r, err := Prove(t.Context(), m, allsizes.Request{})
		if errors.Is(err, allsizes.ErrNoSolver) {
			t.Skip(err)
		} else if err != nil {
			t.Fatal(err)
		}
		if r.Violated != c.violated || (r.Verdict == allsizes.Proved) != (c.violated == "") {
			t.Errorf("%s: %s, violated %q; expected violated %q", config, r.Verdict, r.Violated, c.violated)
		}
	}
}

func TestSearchOfTheConfiguredInstanceEndsWithinAStep(t *testing.T) {
	slowtest.Skip(t)
	const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == \E a, b, c \in 1..10000 : x' = a
Small == x < 5
====`
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(text)}}, "M",
		tla.Options{ConfigText: "INIT Init NEXT Next INVARIANT Small"})
	if err != nil {
		t.Fatal(err)
	}
	// The first 100,000 of the 10^12 successors all have x = 1.
	r := &allsizes.Result{Verdict: allsizes.Proved}
	if err := confront(t.Context(), m, r); err != nil || r.Verdict != allsizes.Proved {
		t.Errorf("got %s and %v; expected the proof to stand", r.Verdict, err)
	}
}
