package induct_test

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/statespace"
	"github.com/mcheck/mcheck/spec"
)

// pair counts X up to 3, and Y along with it.
type pair struct{ X, Y int }

func claim(name string, holds func(*pair) bool) spec.Property[pair] {
	return spec.Invariant(name, func(s *pair) error {
		if !holds(s) {
			return errors.New("false")
		}
		return nil
	})
}

var (
	yIsSmall = claim("Small", func(s *pair) bool { return s.Y <= 3 })
	areEqual = claim("Equal", func(s *pair) bool { return s.X == s.Y })
	anything = claim("Anything", func(*pair) bool { return true })
)

func counting(s *pair) bool {
	if s.X >= 3 {
		return false
	}
	s.X, s.Y = s.X+1, s.Y+1
	return true
}

func pairs(step func(*pair) bool, properties ...spec.Property[pair]) spec.Model[pair] {
	return spec.Model[pair]{
		Name: "pair", Init: spec.Only(pair{}), Actions: []spec.Action[pair]{spec.Do("Step", step)}, Properties: properties,
	}
}

func checkDerived(t *testing.T, m spec.Checkable, opts induct.Options) *induct.Result {
	t.Helper()
	n, err := statespace.Compile(t.Context(), m.Untyped(), statespace.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := induct.Check(t.Context(), n, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestInvariantsAreTheLemmasOfADerivedSpace(t *testing.T) {
	r := checkDerived(t, pairs(counting, yIsSmall), induct.Options{})
	if r.Verdict != induct.Refuted || r.Made != 16 || r.Counterexamples[0].From.String() != "[x: 0, y: 3]" ||
		r.Counterexamples[0].Reachable != induct.Unreachable {
		t.Errorf("Small alone: %s on %d states, %+v", r.Verdict, r.Made, r.Counterexamples)
	}
	if r = checkDerived(t, pairs(counting, yIsSmall, areEqual), induct.Options{}); r.Verdict != induct.Proved ||
		r.Satisfying != 4 || !r.Coverage[0].Seen || r.Coverage[0].Values != "in 0..3" {
		t.Errorf("with Equal: %s, %d states, %+v", r.Verdict, r.Satisfying, r.Coverage)
	}
}

func TestSuccessorOutsideADerivedSpaceIsNeverProved(t *testing.T) {
	// Y is unbounded, since the second action lets X start again. The states seen have Y below 10,000 only.
	m := pairs(counting, claim("NotHuge", func(s *pair) bool { return s.Y != 10_000 }))
	m.Actions = append(m.Actions, spec.Do("Again", func(s *pair) bool { s.X = 0; return true }))
	n, err := statespace.Compile(t.Context(), m.Untyped(), statespace.Options{MaxReachable: 20})
	if err != nil {
		t.Fatal(err)
	}
	r, err := induct.Check(t.Context(), n, induct.Options{MaxReachable: 10})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != induct.Incomplete || len(r.Counterexamples) != 1 {
		t.Fatalf("%s, %+v", r.Verdict, r.Counterexamples)
	}
	x := r.Counterexamples[0]
	if !x.Undecided || x.Field != "y" || x.Action != "Step" || !strings.HasPrefix(r.Reason, "y ") {
		t.Errorf("%s: %+v", r.Reason, x)
	}
}

func TestDerivedSpaceIsWidenedUntilItIsClosed(t *testing.T) {
	// Y is at most 3 in reachable states. From X = 0 and Y = 3 it grows to 4, and then to 5.
	step := func(s *pair) bool { return s.Y < 5 && counting(s) }
	results := [2]*induct.Result{}
	for k := range results {
		results[k] = checkDerived(t, pairs(step, anything), induct.Options{Workers: 1 + 3*k})
		results[k].Elapsed, results[k].Workers = 0, 0
	}
	if r := results[0]; r.Verdict != induct.Proved || r.Made != 4*6 || r.Coverage[1].Values != "in 0..5" {
		t.Errorf("%s on %d states, %+v", r.Verdict, r.Made, r.Coverage)
	}
	if !reflect.DeepEqual(results[0], results[1]) {
		t.Errorf("the result depends on the workers:\n%+v\n%+v", results[0], results[1])
	}
}

func TestPanicInADerivedStateIsUndecided(t *testing.T) {
	step := func(s *pair) bool {
		if s.X != s.Y {
			panic("out of step")
		}
		return counting(s)
	}
	r := checkDerived(t, pairs(step, anything), induct.Options{})
	if r.Verdict != induct.Incomplete || len(r.Counterexamples) != 1 || r.Counterexamples[0].Row != induct.EvaluationRow ||
		r.Counterexamples[0].Message != "out of step" || r.Counterexamples[0].From.String() != "[x: 0, y: 1]" {
		t.Errorf("%s, %+v", r.Verdict, r.Counterexamples)
	}
	if r = checkDerived(t, pairs(step, areEqual), induct.Options{}); r.Verdict != induct.Proved || r.Steps != 3 {
		t.Errorf("with a lemma that excludes those states: %s, %d steps", r.Verdict, r.Steps)
	}
}

func TestSampleOfADerivedSpace(t *testing.T) {
	opts := induct.Options{Samples: 200}
	if r := checkDerived(t, pairs(counting, areEqual), opts); r.Verdict != induct.Incomplete || r.Distinct != 4 {
		t.Errorf("%s with %d distinct states", r.Verdict, r.Distinct)
	}
	if r := checkDerived(t, pairs(counting, yIsSmall), opts); r.Verdict != induct.Refuted {
		t.Errorf("Small alone: %s", r.Verdict)
	}
}

func TestHopelessSizeIsRefusedWithoutEnumerating(t *testing.T) {
	type wide struct{ Bits [60]bool }
	evaluations := 0
	var variables []spec.Variable[wide]
	for k := range 60 {
		variables = append(variables,
			spec.Choose(fmt.Sprint("bit", k), spec.Only(false, true), func(s *wide, b bool) { s.Bits[k] = b }))
	}
	m := spec.Model[wide]{
		Name: "wide", Init: spec.Only(wide{}),
		Actions: []spec.Action[wide]{spec.Do("Stay", func(*wide) bool { return true })},
		Induction: &spec.Induction[wide]{States: variables, Lemmas: []spec.Lemma[wide]{
			spec.NewLemma("Any", func(*wide) error { evaluations++; return nil }),
		}},
	}
	n, err := m.Untyped().CompileInduction()
	if err != nil {
		t.Fatal(err)
	}
	_, err = induct.Check(t.Context(), n, induct.Options{Workers: 1})
	if _, ok := errors.AsType[*induct.TooLargeError](err); !ok || evaluations > 0 || induct.Quick(t.Context(), n) {
		t.Errorf("%v after %d evaluations", err, evaluations)
	}
}

// bitsWith returns a model of free bits, whose only action flips the first.
func bitsWith(t *testing.T, width int, lemmas ...spec.Lemma[[60]bool]) *machine.Inductive {
	t.Helper()
	var variables []spec.Variable[[60]bool]
	for k := range width {
		variables = append(variables,
			spec.Choose(fmt.Sprint("bit", k), spec.Only(false, true), func(s *[60]bool, b bool) { s[k] = b }))
	}
	m := spec.Model[[60]bool]{
		Name: "bits", Init: spec.Only([60]bool{}),
		Actions:   []spec.Action[[60]bool]{spec.Do("Flip", func(s *[60]bool) bool { s[0] = !s[0]; return true })},
		Induction: &spec.Induction[[60]bool]{States: variables, Lemmas: lemmas},
	}
	n, err := m.Untyped().CompileInduction()
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestLimitOnSteps(t *testing.T) {
	n := bitsWith(t, 14, spec.NewLemma("Any", func(*[60]bool) error { return nil }))
	for _, workers := range []int{1, 3} {
		for limit, fits := range map[uint64]bool{1 << 14: true, 1<<14 - 1: false, 2000: false} {
			r, err := induct.Check(t.Context(), n, induct.Options{Workers: workers, MaxSteps: limit})
			large, refused := errors.AsType[*induct.TooLargeError](err)
			if fits && (err != nil || r.Verdict != induct.Proved) || !fits && (!refused || !large.Steps) {
				t.Errorf("%d steps with %d workers: %v", limit, workers, err)
			}
		}
	}
	if _, err := induct.Check(t.Context(), n, induct.Options{Samples: 3000, MaxSteps: 1}); err != nil {
		t.Errorf("a sample: %v", err)
	}
}

// One in 256 values of the first 17 bits satisfies the lemma, so few samples do. The rest make too many states.
func TestFewSurvivorsDoNotMakeARunQuick(t *testing.T) {
	var read []string
	for k := range 17 {
		read = append(read, fmt.Sprint("bit", k))
	}
	for residue := range 12 {
		rare := spec.NewLemma("Rare", func(s *[60]bool) error {
			sum := 0
			for k := range read {
				if s[k] {
					sum += 1 << (k % 8)
				}
			}
			if sum%256 != residue {
				return errors.New("another sum")
			}
			return nil
		})
		if induct.Quick(t.Context(), bitsWith(t, 30, rare.Reads(read...))) {
			t.Errorf("quick with residue %d", residue)
		}
	}
}
