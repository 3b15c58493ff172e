package mirror_test

import (
	"slices"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

type bank struct {
	Account [1]uint8 // a function in the model, and a number in the module
	Till    struct{ Balance uint8 }
	Paid    bool
}

func TestValues(t *testing.T) {
	module, err := tla.Model("Bank.tla", tla.Options{FS: fstest.MapFS{
		"Bank.cfg": {Data: []byte("INIT Init NEXT Pay")},
		"Bank.tla": {Data: []byte(`---- MODULE Bank ----
EXTENDS Integers
VARIABLES account, balance, paid
Init == account = 7 /\ balance = 3 /\ paid = FALSE
Pay == ~paid /\ paid' = TRUE /\ balance' = balance - 2 /\ UNCHANGED account
====`)},
	}})
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		initial, price uint8
		states         int // of the behaviour that shows the difference
	}{{3, 2, 0}, {30, 2, 1}, {3, 1, 2}} {
		var start bank
		start.Till.Balance = test.initial
		model := spec.Model[bank]{Name: "bank", Init: spec.Only(start), Actions: []spec.Action[bank]{
			spec.Do("Pay", func(s *bank) bool {
				if s.Paid {
					return false
				}
				s.Paid, s.Till.Balance = true, s.Till.Balance-test.price
				return true
			}),
		}}
		for _, strict := range []bool{false, true} {
			r, err := mirror.Compare(t.Context(), model, module, mirror.Options{Values: true, Strict: strict})
			if err != nil {
				t.Fatal(err)
			}
			states := 0
			for _, d := range r.Values.Differences {
				states += len(d.Behaviour)
			}
			if states != test.states || (r.Verdict == mirror.Differ) != (states > 0) ||
				!slices.Contains(r.Values.Equal, "paid") || len(r.Values.Uncompared) != 2 {
				t.Errorf("%+v, strict = %v: %s, %+v", test, strict, r.Verdict, r.Values)
			}

			// Naming one variable excuses no other, and a strict comparison excuses none.
			for name, excuses := range map[string]bool{"till.balance": !strict, "Balance": !strict, "paid": false} {
				opts := mirror.Options{Values: true, Strict: strict, IgnoreValues: []string{name}}
				r, err := mirror.Compare(t.Context(), model, module, opts)
				if err != nil || (r.Verdict == mirror.Differ) != (states > 0 && !excuses) {
					t.Errorf("%+v, %+v: %+v, %v", test, opts, r, err)
				}
			}
		}
	}
}

func TestStrictNeedsAVariable(t *testing.T) {
	module, err := tla.Model("Lamp.tla", tla.Options{FS: fstest.MapFS{
		"Lamp.cfg": {Data: []byte("INIT Init NEXT Flip")},
		"Lamp.tla": {Data: []byte("---- MODULE Lamp ----\nVARIABLE lit\nInit == lit = FALSE\nFlip == lit' = ~lit\n====")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	model := spec.Model[bank]{Name: "bank", Init: spec.Only(bank{}), Actions: []spec.Action[bank]{
		spec.Do("Flip", func(s *bank) bool {
			s.Paid = !s.Paid
			return true
		}),
	}}
	for strict, want := range map[bool]mirror.Verdict{false: mirror.Agree, true: mirror.Incomplete} {
		r, err := mirror.Compare(t.Context(), model, module, mirror.Options{Values: true, Strict: strict})
		if err != nil || r.Verdict != want {
			t.Errorf("strict = %v: %+v, %v; want %s", strict, r, err, want)
		}
	}
}

// Under an ALIAS, the field shown may change although the variable of its name does not.
func TestAliasedValuesAreHashedInEveryState(t *testing.T) {
	type state struct{ N, Shown int }
	module, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
		"M.cfg": {Data: []byte("INIT Init NEXT Up ALIAS Alias")},
		"M.tla": {Data: []byte(`---- MODULE M ----
EXTENDS Integers
VARIABLES n, shown
Init == n = 0 /\ shown = 0
Up == n < 2 /\ n' = n + 1 /\ shown' = shown
Alias == [n |-> n, shown |-> n]
====`)},
	}})
	if err != nil {
		t.Fatal(err)
	}
	for step, want := range []mirror.Verdict{mirror.Differ, mirror.Agree} {
		model := spec.Model[state]{Name: "m", Init: spec.Only(state{}), Actions: []spec.Action[state]{
			spec.Do("Up", func(s *state) bool {
				if s.N == 2 {
					return false
				}
				s.N, s.Shown = s.N+1, s.Shown+step
				return true
			}),
		}}
		r, err := mirror.Compare(t.Context(), model, module, mirror.Options{Values: true})
		if err != nil || r.Verdict != want {
			t.Errorf("shown grows by %d: got %+v, %v; want %s", step, r, err, want)
		}
	}
}

// derived shows a value of Shown that depends on N.
type derived struct{ N, Shown int }

func (d derived) Display() any { return struct{ N, Shown int }{d.N, d.N} }

func TestDisplayedValuesAreHashedInEveryState(t *testing.T) {
	model := spec.Model[derived]{Name: "m", Init: spec.Only(derived{}), Actions: []spec.Action[derived]{
		spec.Do("Up", func(s *derived) bool { s.N = (s.N + 1) % 3; return true }),
	}}
	for shown, want := range map[string]mirror.Verdict{"n'": mirror.Agree, "0": mirror.Differ} {
		module, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
			"M.cfg": {Data: []byte("INIT Init NEXT Up")},
			"M.tla": {Data: []byte(`---- MODULE M ----
EXTENDS Integers
VARIABLES n, shown
Init == n = 0 /\ shown = 0
Up == n' = (n + 1) % 3 /\ shown' = ` + shown + "\n====")},
		}})
		if err != nil {
			t.Fatal(err)
		}
		r, err := mirror.Compare(t.Context(), model, module, mirror.Options{Values: true})
		if err != nil || r.Verdict != want {
			t.Errorf("shown' = %s: got %+v, %v; want %s", shown, r, err, want)
		}
	}
}
