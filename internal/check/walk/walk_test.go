package walk

import (
	"errors"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

type lock struct {
	Turned int8 // how many digits of the code were entered
	Noise  int8
}

// safe returns a model that opens after the given digits. A wrong digit changes nothing.
func safe(code ...int) *machine.Model {
	shut := func(digits int) func(*lock) error {
		return func(s *lock) error {
			if int(s.Turned) >= digits {
				return errors.New("too many digits are right")
			}
			return nil
		}
	}
	return spec.Model[lock]{
		Name: "safe", Init: spec.Only(lock{}), AllowDeadlock: true,
		Actions: []spec.Action[lock]{
			spec.ForAll("Turn", spec.Range(0, 9), func(s *lock, digit int) bool {
				if int(s.Turned) < len(code) && code[s.Turned] == digit {
					s.Turned++
				}
				return true
			}),
			spec.Do("Jiggle", func(s *lock) bool {
				s.Noise = (s.Noise + 1) % 7
				return true
			}),
		},
		Properties: []spec.Property[lock]{spec.Invariant("Shut", shut(len(code))), spec.Invariant("Untouched", shut(1))},
	}.Untyped()
}

func TestARunIsShortenedToTheStepsThatItNeeds(t *testing.T) {
	model := safe(4, 7, 1, 1)
	w, err := New(model, []string{"Shut"}, []string{"Untouched"})
	if err != nil {
		t.Fatal(err)
	}
	harm, ok := w.Walk()
	if harm == nil || !ok || harm.Property != "Shut" || w.FalseLemma == nil || w.FalseLemma.Property != "Untouched" {
		t.Fatalf("got %+v after the lemma %+v; want a violation of Shut after one of Untouched", harm, w.FalseLemma)
	}
	if harm.Shorten(t.Context(), safe(4, 7, 1, 2)) != nil || !slices.Contains(harm.Labels, "Jiggle") {
		t.Errorf("another code has the run %v, or that has no step to drop", harm.Labels)
	}
	want := []string{"Turn(4)", "Turn(7)", "Turn(1)", "Turn(1)"}
	if trace := harm.Shorten(t.Context(), model); len(trace) != len(want)+1 || !slices.Equal(harm.Labels, want) {
		t.Errorf("got %v; want %v", harm.Labels, want)
	}
}

func TestAPanicEndsAWalk(t *testing.T) {
	model := spec.Model[lock]{
		Name: "safe", Init: spec.Only(lock{}),
		Actions:    []spec.Action[lock]{spec.Do("Break", func(*lock) bool { panic("broken") })},
		Properties: []spec.Property[lock]{spec.Invariant("Shut", func(*lock) error { return nil })},
	}
	w, err := New(model.Untyped(), []string{"Shut"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if harm, ok := w.Walk(); harm != nil || ok {
		t.Errorf("got %+v, %t; want a walk that has failed", harm, ok)
	}
}

func TestTheWalksOfASmallModelGoStale(t *testing.T) {
	model := spec.Model[lock]{
		Name: "safe", Init: spec.Only(lock{}),
		Actions: []spec.Action[lock]{spec.Do("Jiggle", func(s *lock) bool {
			s.Noise = (s.Noise + 1) % 7
			return true
		})},
		Properties: []spec.Property[lock]{spec.Invariant("Shut", func(*lock) error { return nil })},
	}
	w, err := New(model.Untyped(), []string{"Shut"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	// The first seven steps reach all states, and every walk has its full length.
	for walks := 1; walks <= staleWork/length+1; walks++ {
		w.Walk()
		if want := walks*length-7 > staleWork; w.Stale() != want {
			t.Errorf("after %d walks, Stale is %t", walks, w.Stale())
		}
	}
}
