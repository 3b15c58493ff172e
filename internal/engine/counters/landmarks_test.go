package counters_test

import (
	"math"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

type register[T spec.Integer] struct {
	Version T
	Hit     bool
}

// hitting returns two models in which a version changes forever, and Hit is set once it satisfies a condition. The
// first claims that this never happens, and the second that it does.
func hitting[T spec.Integer](step T, hit func(T) bool) (never, eventually spec.Model[register[T]]) {
	never = spec.Model[register[T]]{
		Name: "register", Init: spec.Only(register[T]{}), Counters: []spec.Counter{spec.NewCounter[T](2)},
		Actions: []spec.Action[register[T]]{spec.Do("Write", func(s *register[T]) bool {
			s.Version += step
			s.Hit = s.Hit || hit(s.Version)
			return true
		})},
		Fairness: []spec.Fairness{spec.WF("Write")},
	}
	eventually = never
	never.Properties = []spec.Property[register[T]]{
		spec.AlwaysEventually("Never", func(s *register[T]) bool { return !s.Hit }),
	}
	eventually.Properties = []spec.Property[register[T]]{
		spec.Eventually("Hit", func(s *register[T]) bool { return s.Hit }),
	}
	return never, eventually
}

type (
	version   int64
	version8  uint8
	version16 int16
	version32 uint32
)

func undecided[T spec.Integer](t *testing.T, name, reason string, step T, hit func(T) bool) {
	t.Helper()
	never, eventually := hitting(step, hit)
	for _, m := range []spec.Checkable{never, eventually} {
		if r := check(t, m); r.Verdict != explorer.Incomplete || !strings.Contains(r.Reason, reason) {
			t.Errorf("%s: %s (%s); expected incomplete (%s)", name, r.Verdict, r.Reason, reason)
		}
	}
}

func TestLargeConstantsAreFound(t *testing.T) {
	const reason = "singles out large values"
	for name, hit := range map[string]func(version) bool{
		"a round value":   func(v version) bool { return v == 5000 },
		"all ones":        func(v version) bool { return v == math.MaxUint16 },
		"a period":        func(v version) bool { return v%30_000 == 0 },
		"a limit":         func(v version) bool { return v > 1_234_567_890_123 },
		"a conversion":    func(v version) bool { return int16(v) < 0 },
		"a 32-bit number": func(v version) bool { return int32(v) < 0 },
	} {
		undecided(t, name, reason, 1, hit)
	}
	undecided(t, "a negative value", reason, -1, func(v version) bool { return v == -5000 })
	undecided(t, "an unsigned type", reason, 1, func(v version32) bool { return int32(v) < 0 })
}

func TestNarrowTypesWrap(t *testing.T) {
	undecided(t, "uint8", "has 8 bits", 1, func(v version8) bool { return v == 0 })
	undecided(t, "int16", "has 16 bits", 1, func(v version16) bool { return v < 0 })
}

// decided checks models in which Hit is never set, and returns the notes of both verdicts.
func decided[T spec.Integer](t *testing.T, hit func(T) bool) (notes []string) {
	t.Helper()
	never, eventually := hitting(1, hit)
	holds, violated := check(t, never), check(t, eventually)
	if holds.Verdict != explorer.Holds || violated.Verdict != explorer.Violated {
		t.Fatalf("%s (%s) and %s (%s); expected holds and violated",
			holds.Verdict, holds.Reason, violated.Verdict, violated.Reason)
	}
	return []string{strings.Join(holds.Ledger.Notes.Texts(), "\n"), strings.Join(violated.Ledger.Notes.Texts(), "\n")}
}

func TestVerdictsStateTheirAssumption(t *testing.T) {
	signed := decided(t, func(v version) bool { return v < 0 })
	for _, note := range append(signed, decided(t, func(v version32) bool { return v == 0 })...) {
		if !strings.Contains(note, "the verdict assumes") {
			t.Errorf("note %q; expected the assumption", note)
		}
	}
}

func TestLoopOverAllValuesEnds(t *testing.T) {
	slowtest.Skip(t)
	for _, note := range decided(t, func(v version) bool {
		for v > 0 {
			v--
		}
		return v != 0
	}) {
		if !strings.Contains(note, "were skipped") {
			t.Errorf("note %q; expected it to say that large values were skipped", note)
		}
	}
}
