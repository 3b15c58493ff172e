package cli

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

func runInduct(t *testing.T, e catalog.Entry, status int, args string, wanted ...string) string {
	t.Helper()
	var out strings.Builder
	got := Run(t.Context(), append([]string{"model", "induct", "-q"}, strings.Fields(args)...), nil, &out, &out, e)
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range wanted {
		if got != status || !strings.Contains(text, want) {
			t.Errorf("induct %s: status %d; expected %d and %q in:\n%s", args, got, status, want, &out)
		}
	}
	return text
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
	text := runInduct(t, e, statusHolds, "", "not checked 1 step beyond the bound of an action, Falls", "never taken Idle")
	if strings.Contains(text, "no step leaves") {
		t.Errorf("the refused step leaves the range: %s", text)
	}
	runInduct(t, e, statusSafety, "--bug far", "REACHABLE in 3 steps", "Small is false in a reachable state (#1)")
}

func TestInductAssumesRangesThatASearchConfirms(t *testing.T) {
	type state struct {
		Sent bool
		Log  []int // grows without limit from the unreachable states
	}
	e := catalog.Entry{Name: "once", Doc: "it logs once", New: func(catalog.Constants) (spec.Checkable, error) {
		send := spec.Do("Send", func(s *state) bool {
			if s.Sent {
				return false
			}
			s.Sent, s.Log = true, append(s.Log, 1)
			return true
		})
		logged := spec.Invariant("Logged", func(s *state) error {
			if s.Sent && len(s.Log) == 0 {
				return errors.New("not logged")
			}
			return nil
		})
		return spec.Model[state]{
			Name: "once", Init: spec.Only(state{}),
			Actions: []spec.Action[state]{send}, Properties: []spec.Property[state]{logged},
		}, nil
	}}
	runInduct(t, e, statusHolds, "", "given the ranges of the fields", "in every reachable state (2)", "Send gives log")
	runInduct(t, e, statusIncomplete, "--max-reachable 1", "INCOMPLETE: log can have a value that is not covered")

	t.Chdir(t.TempDir()) // prove agrees, and recognises its own text
	for _, flag := range []string{"--init", "--update"} {
		var out strings.Builder
		Run(t.Context(), []string{"model", "prove", flag}, nil, &out, &out, e)
		text, _ := os.ReadFile("proof.md")
		if !strings.Contains(string(text), "given ranges that a search confirmed") ||
			flag == "--update" && !strings.Contains(out.String(), "no check failed") {
			t.Errorf("prove %s: %s\n%s", flag, &out, text)
		}
	}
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
	runInduct(t, e, statusHolds, "",
		"PROVED", "chose --rounds 1", "use --rounds 2 for a full check", "a sample of the states")
}
