package checktest_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

type (
	version struct{ N int }
	readers struct{ Current, A, B *version }
)

// publishing lets two readers fetch the current version, which is then replaced.
var publishing = spec.Model[readers]{
	Name: "shared", Init: spec.Only(readers{Current: &version{1}}), AllowDeadlock: true,
	Actions: []spec.Action[readers]{
		spec.Do("Fetch", func(s *readers) bool {
			if s.A != nil {
				return false
			}
			s.A, s.B = s.Current, s.Current
			return true
		}),
		spec.Do("Publish", func(s *readers) bool {
			if s.Current.N > 1 {
				return false
			}
			s.Current = &version{2}
			return true
		}),
	},
	Properties: []spec.Property[readers]{spec.Invariant("Fresh", func(s *readers) error {
		if s.A != nil && s.A.N != s.Current.N {
			return errors.New("A has an old version")
		}
		return nil
	})},
}

func TestStatesAreTyped(t *testing.T) {
	states := checktest.States(t, publishing, checktest.Refute(t, publishing, "Fresh"))
	if len(states) != 3 || states[0].A != nil || states[1].A != states[1].Current {
		t.Fatalf("got %+v, want the initial state, a fetch and a publication", states)
	}
	if last := states[2]; last.Current.N != 2 || last.A.N != 1 || last.A != last.B {
		t.Errorf("the last state is %+v, want readers that share version 1", last)
	}
}

func TestAStepListsNoPointerThatItLeftAlone(t *testing.T) {
	trace := checktest.Refute(t, publishing, "Fresh").Violation().Trace
	for step, want := range map[int][]string{1: {"a: nil -> &current", "b: nil -> &current"}, 2: {"current.n: 1 -> 2"}} {
		got := display.Convert(display.Changes(trace[step-1].State, trace[step].State), display.Change.String)
		if !slices.Equal(got, want) {
			t.Errorf("step %d lists %q, want %q", step, got, want)
		}
	}
	// Tests that users have exported record the changes of every place.
	if stored := display.StoredChanges(trace[1].State, trace[2].State); len(stored) != 3 {
		t.Errorf("the stored changes are %v, want three", stored)
	}
}

func TestLimitsAreOptions(t *testing.T) {
	var o explorer.CheckOptions
	for _, limit := range []checktest.Option{
		checktest.MaxStates(1), checktest.MaxDepth(2), checktest.Timeout(3 * time.Second), checktest.Memory(4),
	} {
		limit(&o)
	}
	if o.MaxStates != 1 || o.MaxDepth != 2 || o.Timeout != 3*time.Second || o.Memory != 4 {
		t.Errorf("got %+v", o.Options)
	}
}

func TestAnObjectThatLosesItsPlaceShowsItsOwnChange(t *testing.T) {
	model := publishing
	model.Actions = []spec.Action[readers]{publishing.Actions[0], spec.Do("Retire", func(s *readers) bool {
		if s.A == nil || s.Current == nil {
			return false
		}
		s.Current.N, s.Current = 0, nil
		return true
	})}
	retired := spec.Reachable("Retired", func(s *readers) bool { return s.Current == nil })
	trace := checktest.Show(t, model, retired).Witness.Trace
	got := display.Convert(display.Changes(trace[1].State, trace[2].State), display.Change.String)
	if want := []string{"current: [n: 1] -> nil", "a.n: 1 -> 0"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
