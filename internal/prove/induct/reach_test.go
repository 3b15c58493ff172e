package induct_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/statespace"
	"github.com/mcheck/mcheck/spec"
)

func TestReachableCounterexampleIsPreferred(t *testing.T) {
	// Enumeration meets [x: 0, y: 2] first. The reachable counterexample is [x: 2, y: 2], after two steps.
	m := pairs(counting, claim("NotThree", func(s *pair) bool { return s.Y != 3 }))
	for _, opts := range []induct.Options{{}, {Samples: 1}} {
		r := checkDerived(t, m, opts)
		if r.Verdict != induct.Refuted {
			t.Fatalf("%+v: %s", opts, r.Verdict)
		}
		x := r.Counterexamples[0]
		if x.From.String() != "[x: 2, y: 2]" || x.To.String() != "[x: 3, y: 3]" || x.Reachable != induct.Reachable ||
			x.Depth != 3 {
			t.Errorf("%+v: %+v", opts, x)
		}
	}
}

func TestReachableStatesBeyondADerivedSpace(t *testing.T) {
	for violated, want := range map[int]induct.Verdict{50: induct.Refuted, 5000: induct.Incomplete} {
		m := pairs(func(s *pair) bool { s.X++; return true }, claim("Not", func(s *pair) bool { return s.X != violated }))
		n, err := statespace.Compile(t.Context(), m.Untyped(), statespace.Options{MaxReachable: 10})
		if err != nil {
			t.Fatal(err)
		}
		r, err := induct.Check(t.Context(), n, induct.Options{MaxReachable: 100, AssumeRanges: true})
		if err != nil || r.Verdict != want {
			t.Errorf("false at %d: %+v, %v", violated, r, err)
		}
	}
}

func TestRangesAreAssumedOnlyIfEveryReachableStateIsWithinThem(t *testing.T) {
	// The counter stops at 100, but the space is taken from its first ten values.
	m := pairs(func(s *pair) bool {
		if s.X >= 100 {
			return false
		}
		s.X++
		return true
	}, anything)
	n, err := statespace.Compile(t.Context(), m.Untyped(), statespace.Options{MaxReachable: 10})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := induct.Check(t.Context(), n, induct.Options{AssumeRanges: true}); err != nil ||
		r.Verdict != induct.Incomplete || r.Enclosed != 0 {
		t.Errorf("%+v, %v", r, err)
	}
}

// drifting counts to 3, but Y grows without limit from the unreachable states in which it exceeds X.
func drifting(s *pair) bool {
	if s.Y > s.X {
		s.Y++
		return true
	}
	return counting(s)
}

func TestProofRelativeToTheRanges(t *testing.T) {
	m := pairs(drifting, claim("XIsSmall", func(s *pair) bool { return s.X <= 3 }))
	if r := checkDerived(t, m, induct.Options{}); r.Verdict != induct.Incomplete {
		t.Errorf("without the option: %s", r.Verdict)
	}
	r := checkDerived(t, m, induct.Options{AssumeRanges: true})
	if r.Verdict != induct.Proved || r.Enclosed != 4 || r.Counterexamples[0].Field != "y" {
		t.Errorf("%s in %d states, %+v", r.Verdict, r.Enclosed, r.Counterexamples)
	}
	if r = checkDerived(t, m, induct.Options{AssumeRanges: true, MaxReachable: 2}); r.Verdict != induct.Incomplete {
		t.Errorf("with an unfinished search: %s", r.Verdict)
	}
	if r = checkDerived(t, m, induct.Options{AssumeRanges: true, Samples: 50}); r.Verdict != induct.Incomplete {
		t.Errorf("with a sample: %s", r.Verdict)
	}
	m = pairs(drifting, claim("NotSix", func(s *pair) bool { return s.Y != 6 }))
	if r = checkDerived(t, m, induct.Options{AssumeRanges: true}); r.Verdict != induct.Refuted {
		t.Errorf("a lemma that fails just outside the ranges: %s", r.Verdict)
	}
}

func TestVariableWithEndlessValuesIsRefused(t *testing.T) {
	m := pairs(counting, anything)
	m.Induction = &spec.Induction[pair]{States: []spec.Variable[pair]{
		spec.Choose("x", func(yield func(bool) bool) {
			for yield(true) {
				continue
			}
		}, func(*pair, bool) {}),
	}}
	_, err := statespace.Compile(t.Context(), m.Untyped(), statespace.Options{})
	if err == nil || !strings.Contains(err.Error(), "variable x has more than 4194304 values") {
		t.Error(err)
	}
}

func TestUncheckedPropertiesAreNamed(t *testing.T) {
	r := checkDerived(t, pairs(counting, areEqual,
		spec.StepInvariant("Grows", func(_, _ *pair, _ spec.Step) error { return nil }),
		spec.Reachable("Ends", func(s *pair) bool { return s.X == 3 })), induct.Options{})
	if r.Verdict != induct.Proved || r.Enclosed != 0 || !slices.Equal(r.Unchecked, []string{"Grows"}) {
		t.Errorf("%s, %d, %v", r.Verdict, r.Enclosed, r.Unchecked)
	}
}
