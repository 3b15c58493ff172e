//lint:file-ignore SA1019 These tests are about deprecated names.

//nolint:staticcheck // These tests are about deprecated names.
package compat

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/tla/tlc"
	"github.com/mcheck/mcheck/spec"
)

type counter struct {
	N    int8
	Peak int8 `spec:"ghost"`
}

// counting counts from 0 to 3 and stops.
func counting(properties ...spec.Property[counter]) spec.Model[counter] {
	count := func(s *counter) bool {
		if s.N == 3 {
			return false
		}
		s.N++
		s.Peak = s.N
		return true
	}
	return spec.Model[counter]{
		Name: "counter", Init: slices.Values([]counter{{}}), AllowDeadlock: true, Properties: properties,
		Actions: []spec.Action[counter]{spec.Do("Count", count).Rule("section 1")},
	}
}

var belowTwo = spec.Invariant("BelowTwo", func(s *counter) error {
	if s.N >= 2 {
		return errors.New("too large")
	}
	return nil
})

func check(t *testing.T, m spec.Checkable, opts explorer.CheckOptions) *explorer.Result {
	t.Helper()
	r, err := explorer.Check(t.Context(), m, opts)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestMailAppearsInTraces(t *testing.T) {
	m := counting(belowTwo)
	m.Mail = func(s *counter) []spec.Envelope { return []spec.Envelope{spec.Enveloped("a", "b", s.N)} }
	type recorded struct {
		Counter counter
		Steps   int8
	}
	extended := spec.WithHistory(m, func(_, s *recorded, _ spec.Step) { s.Steps++ })
	for _, model := range []spec.Checkable{m, extended} {
		trace := check(t, model, explorer.CheckOptions{}).Violation().Trace
		got, want := trace[len(trace)-1].InFlight, []spec.Envelope{spec.Enveloped("a", "b", int8(2))}
		if !slices.Equal(got, want) {
			t.Errorf("%T: messages in flight are %v, want %v", model, got, want)
		}
	}
}

func TestTwinConfiguresTLC(t *testing.T) {
	e := spec.Single(counting())
	e.Params = []spec.Param{{Name: "nodes", Max: 3, Default: 2}, {Name: "limit", Max: 9, Default: 7}}
	e.Twin = &spec.Twin{
		Module:    "Counter",
		Files:     fstest.MapFS{"Counter.cfg": {Data: []byte("CONSTANTS\n  Node = {}\n  Limit = 0\n")}},
		Constants: map[string]spec.TwinConstant{"nodes": spec.AsSet("Node", "n"), "limit": spec.AsValue("Limit")},
	}
	constants, err := e.Constants(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	config, err := (&tlc.Job{Entry: &e, Constants: constants}).Config()
	if err != nil || !strings.Contains(config, "Node = {n1, n2}") || !strings.Contains(config, "Limit = 7") {
		t.Errorf("got %q, %v; want both constants at their defaults", config, err)
	}
}

func TestProofDeclarations(t *testing.T) {
	scope := spec.Scope{Bug: "lost"}
	got := []catalog.Obligation{spec.Holds("P", scope), spec.ByInduction(spec.Inv, scope), spec.Violated("P", scope)}
	want := []catalog.Obligation{
		catalog.Holds("P", scope), catalog.ByInduction(catalog.Inv, scope), catalog.Violated("P", scope),
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestGhostsAreHistoryVariables(t *testing.T) {
	l := check(t, counting(), explorer.CheckOptions{}).Ledger
	if !slices.Equal(l.Ghosts, []string{"peak"}) || l.GhostlessStates != l.StatesWithoutHistory {
		t.Errorf("ghosts %q with %d states, want peak with %d", l.Ghosts, l.GhostlessStates, l.StatesWithoutHistory)
	}
}

func TestUnless(t *testing.T) {
	below := func(n int8) spec.Formula[counter] {
		return spec.Pred(fmt.Sprint("below", n), func(s *counter) bool { return s.N < n })
	}
	for _, c := range []struct {
		while, until int8
		want         explorer.Verdict
	}{
		{2, 2, explorer.Holds},    // also if the counter stutters forever
		{9, 9, explorer.Holds},    // 9 is never reached
		{2, 3, explorer.Violated}, // neither is true at 2
	} {
		m := counting(spec.Temporal("P", spec.Unless(below(c.while), spec.Not(below(c.until)))))
		if got := check(t, m, explorer.CheckOptions{Liveness: true}).Verdict; got != c.want {
			t.Errorf("N < %d unless N >= %d: got %v, want %v", c.while, c.until, got, c.want)
		}
	}
}

func TestInterpret(t *testing.T) {
	var steps []string
	m := counting(belowTwo, spec.StepInvariant("Any", func(old, next *counter, step spec.Step) error {
		steps = append(steps, fmt.Sprint(old.N, " ", step.Label(), " ", next.N))
		return nil
	}))
	in, err := m.Interpret()
	if err != nil {
		t.Fatal(err)
	}
	var states []*counter
	var violating []int8
	in.Init(func(s *counter) { states = append(states, s) })
	for k := 0; k < len(states); k++ {
		s := states[k]
		if in.Decode(in.Encode(s)) != *s || in.Clone(s) != *s {
			t.Errorf("a copy of %v differs from it", *s)
		}
		in.CheckState(s, func(e spec.Evaluation) {
			if e.Kind == spec.KindInvariant && e.Err != nil {
				violating = append(violating, s.N)
			}
		})
		in.Try(s, func(trial spec.Trial[counter]) {
			if trial.Enabled {
				in.CheckStep(trial.Before, trial.After, trial.Step, func(spec.Evaluation) {})
				states = append(states, trial.After)
			}
		})
	}
	if want := []string{"0 Count 1", "1 Count 2", "2 Count 3"}; !slices.Equal(steps, want) {
		t.Errorf("steps are %q, want %q", steps, want)
	}
	if !slices.Equal(violating, []int8{2, 3}) {
		t.Errorf("BelowTwo is violated at %v, want 2 and 3", violating)
	}
}

func TestMethodsOfModel(t *testing.T) {
	m := counting()
	m.Constraints = []spec.Constraint[counter]{{Name: "Small", Holds: func(s *counter) bool { return s.N < 2 }}}
	if !m.Within(&counter{N: 1}) || m.Within(&counter{N: 2}) {
		t.Error("Within does not apply the constraint")
	}
	if name := m.Actions[0].Name(); name != "Count" || m.HasSymmetry() || m.Rules() != nil {
		t.Errorf("action %q, symmetry %v, rules %q; want only Count", name, m.HasSymmetry(), m.Rules())
	}
	compiled, err := m.Compile(spec.CompileOptions{})
	if err != nil || !strings.Contains(fmt.Sprint(compiled.Actions), "section 1") {
		t.Errorf("got %+v, %v; want an action that cites section 1", compiled, err)
	}
	if _, err := m.CompileInduction(); !errors.Is(err, spec.ErrNoInduction) {
		t.Errorf("got %v, want ErrNoInduction", err)
	}

	pass := func(*counter) error { return nil }
	set := func(s *counter, n int) { s.N = int8(n) }
	both := &spec.Induction[counter]{
		States: []spec.Variable[counter]{spec.Choose("n", spec.Range(0, 3), set)},
		Lemmas: []spec.Lemma[counter]{spec.NewLemma("A", pass), spec.NewLemma("B", pass)},
	}
	m.Induction = both.Without("A")
	proof, err := m.CompileInduction()
	if err != nil || !slices.Equal(proof.Lemmas, []spec.LemmaInfo{{Name: "B"}}) || len(both.Lemmas) != 2 {
		t.Errorf("got %+v, %v; want only lemma B, and the original unchanged", proof, err)
	}
}

func TestPrefixError(t *testing.T) {
	opts := explorer.CheckOptions{Options: explorer.Options{From: []string{"Count", "Jump"}}}
	_, err := explorer.Check(t.Context(), counting(), opts)
	if e, ok := errors.AsType[*explorer.PrefixError](err); !ok || e.Label != "Jump" {
		t.Errorf("got %v, want a PrefixError about Jump", err)
	}
}
