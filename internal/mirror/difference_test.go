package mirror_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/mirror"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// Each initial state of the model differs from all of the module's in the first step, but only Drop is wrong.
func TestSeveralInitialStatesBlameTheChangedAction(t *testing.T) {
	type token struct{ Owner, Phase int }
	to := func(phase int) func(*token, int) bool {
		return func(s *token, k int) bool {
			enabled := s.Phase == 0 && s.Owner == k
			if enabled {
				s.Phase = phase
			}
			return enabled
		}
	}
	const text = `---- MODULE M ----
VARIABLES owner, phase
Init == owner \in {1, 2} /\ phase = 0
Use(k) == phase = 0 /\ owner = k /\ phase' = 1 /\ UNCHANGED owner
Drop(k) == phase = 0 /\ phase' = 2 /\ UNCHANGED owner
Next == \E k \in {1, 2} : Use(k) \/ Drop(k)
====`
	module, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
		"M.tla": {Data: []byte(text)}, "M.cfg": {Data: []byte("INIT Init NEXT Next")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	for _, initial := range [][]token{{{Owner: 1}, {Owner: 2}}, {{Owner: 2}, {Owner: 1}}} {
		model := spec.Model[token]{Name: "token", Init: slices.Values(initial), Actions: []spec.Action[token]{
			spec.ForAll("Use", spec.Range(1, 2), to(1)), spec.ForAll("Drop", spec.Range(1, 2), to(2)),
		}}
		d := compare(t, model, module, mirror.Options{}).Difference
		if d == nil || d.Side != mirror.Module || d.Step != "Drop(1)" && d.Step != "Drop(2)" {
			t.Errorf("from %v: got %+v", initial, d)
		}
	}
}

func TestDifferentNumbersOfInitialStatesAreStated(t *testing.T) {
	got := text(t, compare(t, counting(), module(t, "Init == n = 0", `Init == n \in {0, 4}`), mirror.Options{}))
	if !strings.Contains(got, "The model has 1 initial state, and the module has 2.") {
		t.Errorf("got\n%s", got)
	}
}
