package tie_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/mirror/tie"
	"github.com/mcheck/mcheck/spec"
)

// The toy counts its nodes, and remembers the previous count. It has one state more than it has nodes.
type tally struct{ N, Last int }

type (
	toy       = spec.Model[tally]
	constants = catalog.Constants
	toyEdit   = func(*toy, constants)
)

const toyConfig = "INIT Init NEXT Next INVARIANT Ordered\nCONSTANTS Nodes = 3 Crashes = 0 Fast = FALSE\n"

var toyFiles = map[string]string{
	"Toy.cfg": toyConfig, "ToyProof.cfg": toyConfig,
	"Toy.tla": `---- MODULE Toy ----
EXTENDS Integers
CONSTANTS Nodes, Crashes, Fast
VARIABLES n, last
Init == n = 0 /\ last = 0
Tick == n < Nodes /\ n' = n + 1 /\ last' = n
Next == Tick
TypeOK == n \in Int /\ last \in Int
Ordered == last <= n
====
`,
	"ToyProof.tla": "---- MODULE ToyProof ----\nEXTENDS Toy\nInv == TypeOK /\\ Ordered\n====\n",
}

// toyEntry returns the toy with edits, and with pairs of old and new text in its modules.
func toyEntry(module []string, edits ...toyEdit) *catalog.Entry {
	files := fstest.MapFS{}
	for name, text := range toyFiles {
		files[name] = &fstest.MapFile{Data: []byte(strings.NewReplacer(module...).Replace(text))}
	}
	return &catalog.Entry{
		Name: "toy",
		Params: []catalog.Param{
			{Name: "nodes", Min: 2, Max: 4, Default: 3}, {Name: "crashes", Max: 1000, Bound: true}, {Name: "fast", Switch: true},
		},
		TLA: &catalog.TLAModule{Module: "Toy", Files: files, Constants: map[string]catalog.TLAConstant{
			"nodes": catalog.AsValue("Nodes"), "crashes": catalog.AsValue("Crashes"), "fast": catalog.AsValue("Fast"),
		}},
		New: func(c constants) (spec.Checkable, error) {
			m := toy{Name: "toy", Init: spec.Only(tally{}), AllowDeadlock: true}
			ticks("Tick", 0, func(*tally) {})(&m, c)
			never("Ordered", func(s *tally) bool { return s.Last > s.N })(&m, c)
			for _, edit := range edits {
				edit(&m, c)
			}
			return m, nil
		},
	}
}

// ticks replaces the action by one that counts further than the nodes, and then calls after.
func ticks(name string, further int, after func(*tally)) toyEdit {
	return func(m *toy, c constants) {
		limit := c.Int("nodes") + further
		m.Actions = []spec.Action[tally]{spec.Do(name, func(s *tally) bool {
			if s.N >= limit {
				return false
			}
			*s = tally{N: s.N + 1, Last: s.N}
			after(s)
			return true
		})}
	}
}

func never(name string, bad func(*tally) bool) toyEdit {
	return func(m *toy, _ constants) {
		m.Properties = append(m.Properties, spec.Invariant(name, func(s *tally) error {
			if bad(s) {
				return errors.New("bad")
			}
			return nil
		}))
	}
}

// resets adds an action that forgets the previous count, if that is from.
func resets(from int) toyEdit {
	return func(m *toy, _ constants) {
		m.Actions = append(m.Actions, spec.Do("Reset", func(s *tally) bool {
			if s.Last != from {
				return false
			}
			s.Last = 0
			return true
		}))
	}
}

// when applies an edit at one value of a constant.
func when(name string, value int, edit toyEdit) toyEdit {
	return func(m *toy, c constants) {
		if c.Int(name) == value {
			edit(m, c)
		}
	}
}

func edits(all ...toyEdit) []toyEdit { return all }

func deadlocks(m *toy, _ constants) { m.AllowDeadlock = false }

var (
	longer    = ticks("Tick", 1, func(*tally) {})
	shorter   = ticks("Tick", -1, func(*tally) {})
	catchesUp = ticks("Tick", 0, func(s *tally) { s.Last = s.N })
	overtakes = ticks("Tick", 0, func(s *tally) { s.Last = s.N + 1 })
	small     = never("Small", func(s *tally) bool { return s.N > 1 })
)

// expect compares a result with its verdict and flags, and with texts. It must lack those that begin with "!".
func expect(t *testing.T, r *tie.Result, want ...string) {
	t.Helper()
	got := string(r.Verdict)
	if r.Uncompared {
		got += ", uncompared"
	}
	if r.Undisputed {
		got += ", undisputed"
	}
	if r.Violates != "" {
		got += ", violates " + r.Violates
	}
	said := fmt.Sprintf("%s.\nhow: %s\n%s%v\n%v", r.Why(), r.How, r.Detail, r.Findings(), r.Compared)
	if got != want[0] {
		t.Fatalf("got %s, want %s:\n%s", got, want[0], said)
	}
	for _, text := range want[1:] {
		if part, absent := strings.CutPrefix(text, "!"); strings.Contains(said, part) == absent {
			t.Errorf("want %q:\n%s", text, said)
		}
	}
	agree := got == "agree"
	if (r.Proofs != nil) != (agree || r.Uncompared) || (r.Sizes != nil) != agree || (r.Tested != nil) != agree {
		t.Errorf("%s with %d proofs at %v, and %q", got, len(r.Proofs), r.Sizes, r.Tested)
	}
}

// flagsOf lists the sizes of a result, each in parentheses.
func flagsOf(r *tie.Result) string {
	var all strings.Builder
	for _, s := range r.Sizes {
		all.WriteString("(" + s.Flags + ")")
	}
	return all.String()
}
