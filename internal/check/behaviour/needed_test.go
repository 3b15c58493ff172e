package behaviour_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/spec"
)

type meter struct{ Round, Level uint8 }

// metered takes four steps. Each of those in wrong adds 1 to the level, but the level is reset before the third.
func metered(limit uint8, wrong ...uint8) spec.Model[meter] {
	return spec.Model[meter]{
		Name: "meter", Init: spec.Only(meter{}), AllowDeadlock: true,
		Actions: []spec.Action[meter]{spec.Do("Step", func(s *meter) bool {
			s.Round++
			if s.Round == 3 {
				s.Level = 0
			}
			if slices.Contains(wrong, s.Round) {
				s.Level++
			}
			return s.Round <= 4
		})},
		Properties: []spec.Property[meter]{spec.Invariant("Low", func(s *meter) error {
			if s.Round == 4 && s.Level >= limit {
				return errors.New("the level is high")
			}
			return nil
		})},
	}
}

func violationOf(t *testing.T, m spec.Checkable) *explorer.Behaviour {
	t.Helper()
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil || r.Violation() == nil {
		t.Fatalf("got %v, %v; want a violation", r, err)
	}
	return r.Violation()
}

func TestFaultyStepIsNeeded(t *testing.T) {
	for _, c := range []struct {
		limit  uint8
		wrong  []uint8
		at     int
		others []int
	}{
		{1, []uint8{1, 3}, 3, []int{1}},
		{1, []uint8{1, 2, 4}, 4, []int{1, 2}},
		{2, []uint8{1, 3, 4}, 3, []int{1, 4}}, // both of the last two are needed
		{1, []uint8{3}, 3, nil},
	} {
		m := metered(c.limit, c.wrong...)
		d, err := behaviour.FaultyStep(compiled(t, m), compiled(t, metered(c.limit)), violationOf(t, m))
		if err != nil || d == nil || d.At != c.at || !slices.Equal(d.Others, c.others) || d.Right == nil {
			t.Errorf("wrong steps %v: got %+v, %v; want step %d, and %v", c.wrong, d, err, c.at, c.others)
		}
	}
}

func TestBrokenRuleIsThatOfAMatchingBug(t *testing.T) {
	bugs := map[string][]uint8{"third": {3}, "fourth": {4}, "again": {4}}
	from := catalog.Entry{
		Name: "meter",
		Bugs: []catalog.Bug{{Name: "third", Rule: "A"}, {Name: "fourth", Rule: "B"}, {Name: "again", Rule: "C"}},
		New:  func(c catalog.Constants) (spec.Checkable, error) { return metered(1, bugs[c.Bug]...), nil },
	}
	for _, c := range []struct {
		wrong []uint8
		want  string
	}{{[]uint8{3}, "A"}, {[]uint8{4}, ""}, {[]uint8{3, 4}, ""}} {
		m := metered(1, c.wrong...)
		edited := catalog.Single(m)
		edited.Original = &from
		if got := behaviour.BrokenRule(&edited, catalog.Constants{}, violationOf(t, m).Trace); got != c.want {
			t.Errorf("wrong steps %v: got the rule %q, want %q", c.wrong, got, c.want)
		}
	}
}
