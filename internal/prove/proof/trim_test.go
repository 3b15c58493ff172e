package proof_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/proof"
	"github.com/mcheck/mcheck/spec"
)

type gateState struct {
	A, B, C, P, Q bool
	N             uint8
}

// gate has the goal that C is never set. From size 2, A sets it; from size 3, B does; and N = 2 does at any size.
// P and Q copy each other and affect nothing. No step sets any of them in a reachable state.
func gate() *catalog.Entry {
	never := func(name string, bad func(*gateState) bool) spec.Lemma[gateState] {
		return spec.NewLemma(name, func(s *gateState) error {
			if bad(s) {
				return errors.New("it is set")
			}
			return nil
		})
	}
	return &catalog.Entry{
		Name: "gate", Params: []catalog.Param{{Name: "size", Min: 1, Max: 3, Default: 2}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			size := c.Int("size")
			return spec.Model[gateState]{
				Name: "gate", Init: spec.Only(gateState{}),
				Actions: []spec.Action[gateState]{spec.Do("Step", func(s *gateState) bool {
					s.C = s.C || s.A && size >= 2 || s.B && size >= 3 || s.N == 2
					s.P, s.Q = s.Q, s.P
					return true
				})},
				Properties: []spec.Property[gateState]{spec.Invariant("Shut", func(s *gateState) error {
					if s.C {
						return errors.New("it is open")
					}
					return nil
				})},
				Induction: &spec.Induction[gateState]{Lemmas: []spec.Lemma[gateState]{
					never("NoA", func(s *gateState) bool { return s.A }),
					never("NoB", func(s *gateState) bool { return s.B }),
					never("NoC", func(s *gateState) bool { return s.C }),
					never("NoP", func(s *gateState) bool { return s.P }),
					never("NoQ", func(s *gateState) bool { return s.Q }),
					never("NoTwo", func(s *gateState) bool { return s.N == 2 }),
				}},
			}, nil
		},
	}
}

// NoP and NoQ support only each other. NoB is needed only at the next size, and NoTwo only outside the derived range.
func TestSkeletonLeavesOutUnneededLemmas(t *testing.T) {
	skeleton, err := proof.Skeleton(t.Context(), gate(), map[string]int{"size": 2}, proof.Options{Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	text := strings.ReplaceAll(string(skeleton), "PROOF:\n", "PROOF: By inspection.\n")
	const line = "INSTANCE: `gate --size 2 --without NoP --without NoQ`"
	for _, want := range []string{line, "\n\n- `NoA`\n- `NoB`\n- `NoC`\n- `NoTwo`\n\n"} {
		if !strings.Contains(text, want) {
			t.Fatalf("the skeleton lacks %q:\n%s", want, text)
		}
	}
	if r := checkOwn(t, gate(), text); r.Verdict != proof.Holds || len(r.Stale) > 0 {
		t.Errorf("%s; stale %q, defects %q", r.Verdict, r.Stale, r.Defects)
	}
	weak := strings.Replace(text, "--without NoQ", "--without NoQ --without NoA", 1)
	if r := checkOwn(t, gate(), weak); r.Verdict != proof.Fails {
		t.Errorf("without a lemma that is needed: %s", r.Verdict)
	}
	mixed := strings.Replace(text, line, line+"\nINSTANCE: `gate --size 3`", 1)
	if _, err := proof.Adopt(gate(), "own.md", []byte(mixed)); err == nil {
		t.Error("instances with different lemmas are accepted")
	}
}

// The next size has too many states to enumerate, and this one too many for the usual search for dependencies.
func TestSkeletonOfALargeModel(t *testing.T) {
	slowtest.Skip(t)
	type node struct{ spec.Index }
	type state struct {
		Cause, Effect, Idle bool
		Noise               [3]spec.Subset[node]
	}
	unset := func(field func(*state) bool) func(*state) error {
		return func(s *state) error { return map[bool]error{true: errors.ErrUnsupported}[field(s)] }
	}
	safe := unset(func(s *state) bool { return s.Effect })
	e := &catalog.Entry{
		Name: "noisy", Params: []catalog.Param{{Name: "size", Min: 1, Max: 2, Default: 1}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			return spec.Model[state]{
				Name: "noisy", Init: spec.Only(state{}), Domains: []spec.AnyDomain{spec.NewDomain[node](4 + 2*c.Int("size"))},
				Actions: []spec.Action[state]{spec.Do("Step", func(s *state) bool {
					s.Effect = s.Effect || s.Cause
					s.Noise[0], s.Noise[1] = s.Noise[1], s.Noise[0]
					return true
				})},
				Properties: []spec.Property[state]{spec.Invariant("Safe", safe)},
				Induction: &spec.Induction[state]{Lemmas: []spec.Lemma[state]{
					spec.NewLemma("NoEffect", safe),
					spec.NewLemma("NoCause", unset(func(s *state) bool { return s.Cause })),
					spec.NewLemma("NoIdle", unset(func(s *state) bool { return s.Idle })),
				}},
			}, nil
		},
	}
	skeleton, err := proof.Skeleton(t.Context(), e, map[string]int{"size": 1}, proof.Options{Workers: 1})
	for _, want := range []string{"`noisy --size 1 --without NoIdle --all-states`", "`NoCause` to preserve `NoEffect`"} {
		if !strings.Contains(string(skeleton), want) {
			t.Fatalf("the skeleton lacks %q: %v\n%s", want, err, skeleton)
		}
	}
}
