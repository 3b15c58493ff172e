package cli

import (
	"errors"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

type visitor struct {
	Knocks         uint8
	Waited, Inside bool
}

// visit returns a model in which a visitor knocks, waits, and enters only with a key, which does not exist.
func visit(knocksTwice, needsKey bool) catalog.Entry {
	type state = visitor
	return catalog.Single(spec.Model[state]{
		Name: "visit", Init: spec.Only(state{}), AllowDeadlock: true,
		Actions: []spec.Action[state]{
			spec.Do("Knock", func(s *state) bool {
				if s.Knocks = 1; knocksTwice {
					s.Knocks = 2
				}
				return true
			}),
			spec.Do("Wait", func(s *state) bool { s.Waited = s.Knocks > 0; return true }),
			spec.Do("Enter", func(s *state) bool { s.Inside = s.Waited && !needsKey; return true }),
		},
		Properties: []spec.Property[state]{spec.Invariant("Empty", func(s *state) error {
			if s.Inside {
				return errors.New("the visitor is inside")
			}
			return nil
		})},
	})
}

// outputOf returns what a command prints, on one line.
func outputOf(t *testing.T, e catalog.Entry, args string) string {
	t.Helper()
	r := runLine(t.Context(), &Program{Models: []catalog.Entry{e}}, nil, strings.Fields(args)...)
	return strings.Join(strings.Fields(r.stdout+r.stderr), " ")
}

func TestHarmlessEditIsNotBlamed(t *testing.T) {
	from, one, two := visit(false, true), visit(false, false), visit(true, false)
	one.Original, two.Original = &from, &from
	for args, blame := range map[string]string{"": "faulty step", "explain": "FAULTY STEP"} {
		if out := outputOf(t, one, args); !strings.Contains(out, blame) {
			t.Errorf("%q with one edit: expected %q in: %s", args, blame, out)
		}
		out := outputOf(t, two, args)
		if !strings.Contains(out, "3> Enter") || !strings.Contains(out, blame) {
			t.Errorf("%q with a harmless edit first: expected Enter to be blamed in: %s", args, out)
		}
	}
}

func TestTwoNeededEditsAreBothNamed(t *testing.T) {
	from, edited := visit(false, true), visit(true, false)
	made, err := edited.New(catalog.Constants{})
	if err != nil {
		t.Fatal(err)
	}
	model := made.(spec.Model[visitor])
	model.Properties = []spec.Property[visitor]{spec.Invariant("Quiet", func(s *visitor) error {
		if s.Inside && s.Knocks == 2 {
			return errors.New("the visitor is inside after two knocks")
		}
		return nil
	})}
	edited = catalog.Single(model)
	edited.Original = &from
	for args, blame := range map[string]string{"": "faulty step 1", "explain": "FAULTY STEP"} {
		out := outputOf(t, edited, args)
		if !strings.Contains(out, "differs in steps 1 (Knock) and 3 (Enter);") || strings.Contains(out, blame) {
			t.Errorf("%q: expected both steps and no blame in: %s", args, out)
		}
	}
}

// The edit, counting stale votes, takes effect only above the constants at which the reductions are certified.
func TestReductionsDoNotHideAnEdit(t *testing.T) {
	edited := raft.Protocol
	edited.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Int("terms") > 2 {
			c.Bug = "stale-response"
		}
		return raft.Protocol.New(c)
	}
	copied := edited
	copied.Original = &raft.Protocol
	for _, test := range []struct {
		entry         catalog.Entry
		args, verdict string
	}{
		{edited, "--terms 3", "HOLDS"}, // the control: the reductions do hide this edit
		{copied, "--terms 3", "VIOLATED"},
		{copied, "--terms 2", "to find this, since your size"},
		{copied, "--terms 3 --checkpoint " + t.TempDir(), "VIOLATED"},
	} {
		out := outputOf(t, test.entry, "--nodes 3 --log 0 --workers 1 "+test.args)
		if !strings.Contains(out, test.verdict) {
			t.Errorf("%s: expected %s: %s", test.args, test.verdict, out)
		}
	}
}

// A quorum rule that takes half for a majority is right for three nodes.
func TestEditedCopySuggestsAnEvenSize(t *testing.T) {
	copied := raft.Protocol
	copied.Original = &raft.Protocol
	for args, want := range map[string]bool{"--terms 1 --log 0": true, "--terms 1 --log 0 --nodes 2": false} {
		out := outputOf(t, copied, args)
		if got := strings.Contains(out, "--nodes 2 ") && strings.Contains(out, "# test quorums"); got != want {
			t.Errorf("%s: suggests two nodes = %v, want %v:\n%s", args, got, want, out)
		}
	}
}
