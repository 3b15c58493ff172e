package spec_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

func TestSlicesAsDomains(t *testing.T) {
	type state struct {
		Left []int
		X    int
	}
	// The action deletes in place from the slice that is its domain.
	take := func(s *state, n int) bool {
		s.Left = slices.DeleteFunc(s.Left, func(e int) bool { return e == n })
		return true
	}
	set := func(s *state, n int) bool { s.X = n; return true }
	multiply := func(s *state, a, b int) bool { s.X = a * b; return true }
	for _, tt := range []struct {
		name   string
		action spec.Action[state]
		states uint64
	}{
		{"elements", spec.ForAllIn("Set", []int{4, 5}, set), 1 + 2},
		{"no elements", spec.ForAllIn("Set", nil, set), 1},
		{"pairs", spec.ForAllIn2("Multiply", []int{2, 3}, []int{5, 7, 11}, multiply), 1 + 2*3},
		{"subsets", spec.ForEachIn("Take", func(s *state) []int { return s.Left }, take), 1 << 3},
	} {
		model := spec.Model[state]{
			Name: "slices", Init: spec.Only(state{Left: []int{1, 2, 3}}), AllowDeadlock: true,
			Actions: []spec.Action[state]{tt.action},
		}
		result, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
		if err != nil {
			t.Fatalf("%s: %v", tt.name, err)
		}
		if result.Distinct != tt.states {
			t.Errorf("%s: %d states, expected %d", tt.name, result.Distinct, tt.states)
		}
	}
}
