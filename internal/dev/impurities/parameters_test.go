package impurities

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// Process a flips the flag of b forever, and b can always finish. Named by its contents, b would seem not to stay
// enabled, and a could starve it.
func TestFairNeedsNamesForPointers(t *testing.T) {
	type process struct {
		Name       string
		Flag, Done bool
	}
	type state struct{ All []*process }
	step := func(s *state, p *process) bool {
		if p.Name == "a" {
			s.All[1].Flag = !s.All[1].Flag
		} else {
			p.Done = true
		}
		return true
	}
	action := spec.ForEachIn("Step", func(s *state) []*process { return s.All }, step)
	m := spec.Model[state]{
		Name: "flags", Init: spec.Only(state{[]*process{{Name: "a"}, {Name: "b"}}}),
		Actions: []spec.Action[state]{action}, Fairness: []spec.Fairness{spec.Fair()},
		Properties: []spec.Property[state]{spec.Eventually("Done", func(s *state) bool { return s.All[1].Done })},
	}
	o := explorer.CheckOptions{Liveness: true}
	if r, err := explorer.Check(t.Context(), m, o); err == nil {
		t.Errorf("%s, expected an error", r.Verdict)
	} else if !strings.Contains(err.Error(), "By method") {
		t.Error(err)
	}
	m.Actions[0] = action.By(func(_ *state, p *process) string { return p.Name })
	if r := search(t, m, o); r.Verdict != explorer.Holds {
		t.Errorf("%s with named processes", r.Verdict)
	}
}

func TestLabelsOfInterfaceParameters(t *testing.T) {
	type abort struct{ Why *string }
	type state struct {
		Net  []any
		Done bool
	}
	receive := func(s *state, _ any) bool { s.Done = true; return true }
	r := search(t, spec.Model[state]{
		Name: "labels", Init: spec.Only(state{Net: []any{abort{new("late")}}}),
		Actions: []spec.Action[state]{spec.ForEachIn("Receive", func(s *state) []any { return s.Net }, receive)},
		Properties: []spec.Property[state]{spec.Invariant("NotDone", func(s *state) error {
			if s.Done {
				return errors.New("done")
			}
			return nil
		})},
	}, explorer.CheckOptions{})
	step := r.Violations[0].Trace[1]
	if step.Label != "Receive(abort{&late})" || !slices.Equal(step.Args, []string{"{&late}"}) {
		t.Errorf("label %q, arguments %q", step.Label, step.Args)
	}
}
