package cli

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

// gates are two gates that take turns: a gate opens only when it has the turn.
type gates struct{ Left, Right, LeftsTurn bool }

func gatesEntry(change func(*spec.Model[gates])) catalog.Entry {
	open := func(gate *bool, allowed bool) bool { *gate = *gate || allowed; return allowed }
	return catalog.Entry{
		Name: "gates", Bugs: []catalog.Bug{{Name: "rude", Violates: "OneOpen"}},
		New: func(c catalog.Constants) (spec.Checkable, error) {
			m := spec.Model[gates]{
				Name: "gates", Init: spec.Only(gates{}),
				Actions: []spec.Action[gates]{
					spec.Do("OpenLeft", func(s *gates) bool { return open(&s.Left, s.LeftsTurn || c.Bug != "") }),
					spec.Do("OpenRight", func(s *gates) bool { return open(&s.Right, !s.LeftsTurn) }),
					spec.Do("Pass", func(s *gates) bool {
						s.Left, s.Right, s.LeftsTurn = s.Left && !s.LeftsTurn, s.Right && s.LeftsTurn, !s.LeftsTurn
						return true
					}),
				},
				Properties: []spec.Property[gates]{spec.Invariant("OneOpen", func(s *gates) error {
					if s.Left && s.Right {
						return errors.New("both are open")
					}
					return nil
				})},
			}
			if change != nil {
				change(&m)
			}
			return m, nil
		},
	}
}

// evensEntry is a model in which an even number never becomes 99, which no derived predicate expresses.
func evensEntry(predicates ...spec.Predicate[uint8]) catalog.Entry {
	return catalog.Single(spec.Model[uint8]{
		Name: "evens", Init: spec.Only[uint8](0),
		Actions: []spec.Action[uint8]{spec.Do("Add", func(n *uint8) bool { *n = (*n + 2) % 100; return true })},
		Properties: []spec.Property[uint8]{spec.Invariant("Not99", func(n *uint8) error {
			if *n == 99 {
				return errors.New("99")
			}
			return nil
		})},
		Induction: &spec.Induction[uint8]{Predicates: predicates, States: []spec.Variable[uint8]{
			spec.Choose("n", spec.Range(0, 99), func(n *uint8, v int) { *n = uint8(v) }),
		}},
	})
}

func runFind(t *testing.T, e catalog.Entry, args ...string) (status int, output string) {
	t.Helper()
	var out strings.Builder
	status = Run(t.Context(), append([]string{"model", "induct", "--quiet"}, args...), nil, &out, &out, e)
	return status, out.String()
}

func TestFind(t *testing.T) {
	plain, flags := gatesEntry(nil), spec.Only(false, true)
	bounded := gatesEntry(func(m *spec.Model[gates]) {
		m.Induction = &spec.Induction[gates]{
			States: []spec.Variable[gates]{
				spec.Choose("left", flags, func(s *gates, v bool) { s.Left = v }),
				spec.Choose("right", flags, func(s *gates, v bool) { s.Right = v }),
				spec.Choose("turn", flags, func(s *gates, v bool) { s.LeftsTurn = v }),
			},
			Within: []spec.Constraint[gates]{{Name: "closed", Holds: func(s *gates) bool { return !s.Left }}},
		}
	})
	panics := gatesEntry(func(m *spec.Model[gates]) {
		m.Actions = append(m.Actions, spec.Do("Jam", func(s *gates) bool {
			if s.Left {
				panic("jammed")
			}
			return false
		}))
	})
	even := func(n *uint8) bool { return *n%2 == 0 }
	for name, tt := range map[string]struct {
		entry  catalog.Entry
		args   string
		status int
		want   string
	}{
		"proved":   {plain, "--find", statusHolds, "PROVED: found an inductive invariant of 2 lemmas that implies OneOpen"},
		"in TLA+":  {plain, "--find --print tla", statusHolds, "LeftImpliesLeftsTurn == left => leftsTurn"},
		"in Go":    {plain, "--find --print go", statusHolds, "if s.Left && !s.LeftsTurn {"},
		"a bug":    {plain, "--find --bug rude", statusSafety, "VIOLATED: OneOpen is false after 2 steps"},
		"bounded":  {bounded, "--find", statusIncomplete, "nothing shows that these bounds suffice"},
		"a panic":  {panics, "--find", statusFailed, "Jam panicked: jammed"},
		"stuck":    {evensEntry(), "--find", statusIncomplete, "No candidate lemma excludes this state"},
		"named":    {evensEntry(spec.NewPredicate("Even", even)), "--find", statusHolds, "Even holds"},
		"misnamed": {evensEntry(spec.NewPredicate("is even", even)), "--find", statusFailed, "invalid name of a predicate"},
		"no goal":  {plain, "--find --goal Open", statusUsage, "--goal Open: "},
		"no find":  {plain, "--print go", statusUsage, "--print requires --find"},
		"conflict": {plain, "--find --sample 5", statusUsage, "--find and --sample cannot be used together"},
		"bad file": {plain, "--find --out lemmas.txt", statusUsage, "ends in .go or .tla"},
	} {
		t.Run(name, func(t *testing.T) {
			status, out := runFind(t, tt.entry, strings.Fields(tt.args)...)
			if status != tt.status || !strings.Contains(strings.Join(strings.Fields(out), " "), tt.want) {
				t.Errorf("status %d; expected %d, and %q in\n%s", status, tt.status, tt.want, out)
			}
		})
	}
}

func TestFindJSON(t *testing.T) {
	_, out := runFind(t, gatesEntry(nil), "--find", "--json")
	var got struct {
		Verdict string
		Checked struct{ Satisfying int }
		Lemmas  []struct {
			Removes struct{ From, To map[string]bool }
		}
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil {
		t.Fatal(err)
	}
	// For each turn, the gate that has it is open or closed.
	if got.Verdict != "proved" || got.Checked.Satisfying != 4 || len(got.Lemmas) != 2 {
		t.Fatalf("unexpected result:\n%s", out)
	}
	for _, l := range got.Lemmas {
		if x := l.Removes; x.From["left"] == x.From["right"] || len(x.To) != 3 {
			t.Errorf("unexpected counterexample %v", x)
		}
	}
}

func TestFindKeepsEditedFiles(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lemmas.go")
	if runFind(t, gatesEntry(nil), "--find", "--out", path, "--bug", "rude"); foundText(t, path) != "" {
		t.Error("lemmas were written for a model with a bug")
	}
	for range 2 {
		if status, out := runFind(t, gatesEntry(nil), "--find", "--out", path); status != statusHolds {
			t.Fatal(out)
		}
	}
	edited := foundText(t, path) + "// Mine.\n"
	if err := os.WriteFile(path, []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	status, out := runFind(t, gatesEntry(nil), "--find", "--out", path)
	if status != statusUsage || foundText(t, path) != edited {
		t.Errorf("status %d: %s", status, out)
	}
}

// foundText returns the content of a file, or "" if there is none.
func foundText(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		t.Fatal(err)
	}
	return string(text)
}
