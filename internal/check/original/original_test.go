package original_test

import (
	"errors"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/spec"
)

// door returns a model in which nobody may enter, because Unlock needs a key that does not exist.
func door[S any](parts func(*S) (unlocked, inside *bool), needsKey bool) *catalog.Entry {
	e := catalog.Single(spec.Model[S]{
		Name: "door", Init: spec.Only(*new(S)), AllowDeadlock: true,
		Actions: []spec.Action[S]{
			spec.Do("Unlock", func(s *S) bool {
				unlocked, _ := parts(s)
				*unlocked = !needsKey
				return true
			}),
			spec.Do("Enter", func(s *S) bool {
				unlocked, inside := parts(s)
				*inside = *inside || *unlocked
				return true
			}),
		},
		Properties: []spec.Property[S]{spec.Invariant("Empty", func(s *S) error {
			if _, inside := parts(s); *inside {
				return errors.New("somebody is inside")
			}
			return nil
		})},
	})
	e.Params = []catalog.Param{{Name: "n", Min: 1, Max: 2, Default: 1}}
	return &e
}

type (
	first struct {
		Door struct{ Unlocked, Inside bool }
	}
	second first
	wider  struct {
		Door struct{ Unlocked, Inside, Added bool }
	}
)

func TestFaultyStepOfACopy(t *testing.T) {
	from := door(func(s *first) (_, _ *bool) { return &s.Door.Unlocked, &s.Door.Inside }, true)
	same := door(func(s *second) (_, _ *bool) { return &s.Door.Unlocked, &s.Door.Inside }, false)
	other := door(func(s *wider) (_, _ *bool) { return &s.Door.Unlocked, &s.Door.Inside }, false)
	same.Original, other.Original = from, from
	for name, test := range map[string]struct {
		entry    *catalog.Entry
		values   map[string]int
		compared bool
	}{
		"edited action":    {same, map[string]int{"n": 1}, true},
		"added constant":   {same, map[string]int{"n": 1, "m": 5}, true},
		"raised maximum":   {same, map[string]int{"n": 3}, false},
		"removed constant": {same, nil, false},
		"added variable":   {other, map[string]int{"n": 1}, false},
	} {
		c := catalog.Constants{Values: test.values}
		model, err := test.entry.New(c)
		if err != nil {
			t.Fatal(err)
		}
		r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
		if err != nil || len(r.Violations) != 1 {
			t.Fatalf("%s: %+v, %v; want a violation", name, r, err)
		}
		found, err := behaviour.Divergences(test.entry, c, r.Violations)
		if err != nil {
			t.Fatal(err)
		}
		d, reason := found[r.Violations[0]], original.Incomparable(test.entry, c)
		if test.compared != (d != nil) || test.compared != (reason == nil) || d != nil && d.Step.Action != "Unlock" {
			t.Errorf("%s: faulty step %+v, reason %v", name, d, reason)
		}
	}
}
