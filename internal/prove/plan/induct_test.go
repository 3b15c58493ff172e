package plan_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/plan"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/internal/ui/render"
	"github.com/mcheck/mcheck/spec"
)

// subject makes the model of an entry, with the constants that a user has given.
func subject(t *testing.T, e catalog.Entry, given map[string]int, bug string) plan.Subject {
	t.Helper()
	constants, err := e.Constants(given, bug)
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(constants)
	if err != nil {
		t.Fatal(err)
	}
	return plan.Subject{Entry: &e, Constants: constants, Model: model.Untyped(), Given: slices.Collect(maps.Keys(given))}
}

func runInduct(t *testing.T, e catalog.Entry, class outcome.Class, bug string, wanted ...string) string {
	t.Helper()
	r, err := plan.Induct(t.Context(), subject(t, e, nil, bug), induct.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := render.InductionText(&out, render.Induction{Result: r.Result, Bug: bug, Size: r.Notes}); err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range wanted {
		if got := r.Outcome().Class; got != class || !strings.Contains(text, want) {
			t.Errorf("bug %q: %v; expected %v and %q in:\n%s", bug, got, class, want, &out)
		}
	}
	return text
}

func TestUnlistedVerdictsAreInvalid(t *testing.T) {
	for k, o := range []outcome.Outcome{
		(&plan.Induction{Result: &induct.Result{}}).Outcome(), plan.OfFound(&found.Report{}),
		plan.OfProof(&proof.Result{}),
	} {
		if o.Class != outcome.Invalid {
			t.Errorf("result %d has no verdict, but the class %v", k, o.Class)
		}
	}
}

func TestInductSaysWhatAProofLeavesOut(t *testing.T) {
	type state struct{ N int }
	e := catalog.Entry{Name: "count", Doc: "a counter",
		Bugs: []catalog.Bug{{Name: "far", Doc: "it counts further", Violates: "Small"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			return spec.Model[state]{
				Name: "count", Init: spec.Only(state{}),
				Actions: []spec.Action[state]{
					spec.Do("Inc", func(s *state) bool { s.N++; return true }).
						Bound("limit", func(s *state) bool { return s.N < 3 || c.Bug != "" && s.N < 9 }),
					spec.Do("Idle", func(*state) bool { return false }),
				},
				Properties: []spec.Property[state]{
					spec.Invariant("Small", func(s *state) error {
						if s.N > 3 {
							return errors.New("large")
						}
						return nil
					}),
					spec.StepInvariant("Falls", func(_, _ *state, _ spec.Step) error { return errors.New("it grows") }),
				},
			}, nil
		}}
	text := runInduct(t, e, outcome.Success, "",
		"not checked 1 step beyond the bound of an action, Falls", "never taken Idle")
	if strings.Contains(text, "no step leaves") {
		t.Errorf("the refused step leaves the range: %s", text)
	}
	runInduct(t, e, outcome.Safety, "far", "REACHABLE in 3 steps", "Small is false in a reachable state (#1)")
}

func TestInductLowersADeclaredSizeToOne(t *testing.T) {
	type state struct{ Bits [24]bool }
	e := catalog.Entry{Name: "wide", Doc: "many bits",
		Params: []catalog.Param{{Name: "rounds", Doc: "rounds", Min: 1, Max: 2, Default: 2}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			n := &spec.Induction[state]{Lemmas: []spec.Lemma[state]{spec.NewLemma("Any", func(*state) error { return nil })}}
			for k := range 22*c.Int("rounds") - 20 { // 4 states, or 16 million
				n.States = append(n.States,
					spec.Choose(fmt.Sprint("bit", k), spec.Only(false, true), func(s *state, b bool) { s.Bits[k] = b }))
			}
			flip := spec.Do("Flip", func(s *state) bool { s.Bits[0] = !s.Bits[0]; return true })
			return spec.Model[state]{
				Name: "wide", Init: spec.Only(state{}), Actions: []spec.Action[state]{flip}, Induction: n,
			}, nil
		}}
	runInduct(t, e, outcome.Success, "",
		"PROVED", "chose --rounds 1", "use --rounds 2 for a full check", "a sample of the states")
}

// A write-up starts at a smaller size only if induct would report that size.
func TestSizeAgreesWithInduct(t *testing.T) {
	slowtest.Skip(t)
	type state struct{ Bits [24]bool }
	for _, c := range []struct {
		falseAt int  // the value of rounds at which the lemma is false
		assumes bool // the model refuses one round
		want    error
	}{
		{0, false, nil}, {1, false, proof.ErrUndecided}, {2, false, proof.ErrNotInductive},
		{1, true, proof.ErrUndecided}, // only the size with 16 million states remains
	} {
		e := catalog.Entry{Name: "wide", Params: []catalog.Param{{Name: "rounds", Min: 1, Max: 2, Default: 2}},
			New: func(constants catalog.Constants) (spec.Checkable, error) {
				rounds, n := constants.Int("rounds"), &spec.Induction[state]{}
				refuse := func(bad bool) error { return map[bool]error{true: errors.New("no")}[bad] }
				n.Lemmas = append(n.Lemmas,
					spec.NewLemma("Off", func(s *state) error { return refuse(rounds == c.falseAt && s.Bits[0]) }))
				for k := range 22*rounds - 20 {
					n.States = append(n.States,
						spec.Choose(fmt.Sprint("bit", k), spec.Only(false, true), func(s *state, b bool) { s.Bits[k] = b }))
				}
				flip := spec.Do("Flip", func(s *state) bool { s.Bits[0] = !s.Bits[0]; return true })
				return spec.Model[state]{
					Name: "wide", Init: spec.Only(state{}), Actions: []spec.Action[state]{flip}, Induction: n,
					Assume: func() error { return refuse(c.assumes && rounds == 1) },
				}, nil
			}}
		constants, _, err := plan.Size(t.Context(), subject(t, e, nil, ""))
		rounds := constants.Int("rounds")
		if !errors.Is(err, c.want) || err == nil && rounds != 1 || c.assumes && rounds != 2 {
			t.Errorf("%+v: got %v, %v", c, constants, err)
		}
	}
}
