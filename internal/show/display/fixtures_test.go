package display_test

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/dev/golden"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/spec"
)

// A sheet collects the cases of a test, and compares them with a golden file when the test ends. A case is written to
// the sheet, and then ended with whole or changed.
type sheet struct {
	strings.Builder
	t     *testing.T
	base  []string // the lines of the last whole case
	lines []string
}

func newSheet(t *testing.T, name string) *sheet {
	s, path := &sheet{t: t}, filepath.Join("testdata", name+".txt")
	t.Cleanup(func() { golden.Compare(t, path, strings.Join(s.lines, "")) })
	return s
}

func (s *sheet) must(errs ...error) {
	s.t.Helper()
	if err := errors.Join(errs...); err != nil {
		s.t.Fatal(err)
	}
}

// say writes a labelled value, unless it is empty.
func (s *sheet) say(label string, value any) {
	if text := fmt.Sprint(value); text != "" && text != "[]" {
		s.WriteString(label + ": " + text + "\n")
	}
}

func (s *sheet) end(heading string, errs []error) []string {
	s.must(errs...)
	s.lines = append(s.lines, heading+"\n")
	defer s.Reset()
	return slices.Collect(strings.Lines(s.String()))
}

func (s *sheet) whole(name string, errs ...error) {
	s.base = s.end("==== "+name, errs)
	s.lines = append(s.lines, s.base...)
}

// changed keeps only the lines that the last whole case lacks, and counts those that only that case has.
func (s *sheet) changed(name string, errs ...error) {
	gone := slices.Clone(s.base)
	for _, line := range s.end("---- "+name, errs) {
		if k := slices.Index(gone, line); k >= 0 {
			gone = slices.Delete(gone, k, k+1)
		} else {
			s.lines = append(s.lines, line)
		}
	}
	if len(gone) > 0 {
		s.lines = append(s.lines, fmt.Sprintf("(-%d)\n", len(gone)))
	}
}

// dense returns a writer for JSON, which puts each field of the outermost object on one line.
func (s *sheet) dense() io.Writer { return denseWriter{s} }

type denseWriter struct{ s *sheet }

func (w denseWriter) Write(object []byte) (int, error) {
	for line := range strings.Lines(string(object)) {
		if strings.HasPrefix(line, `  "`) || line == "}\n" {
			w.s.WriteString("\n")
		}
		w.s.WriteString(strings.TrimSpace(line))
	}
	w.s.WriteString("\n")
	return len(object), nil
}

func expectText(t *testing.T, name any, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%v:\n got %s\nwant %s", name, got, want)
	}
}

func valueOf(x any) machine.Value {
	if v, ok := x.(machine.Value); ok {
		return v
	}
	return machine.Value{Atom: x}
}

// rec returns the record with the given names and values.
func rec(pairs ...any) machine.Value {
	v := machine.Value{Kind: machine.RecordValue}
	for pair := range slices.Chunk(pairs, 2) {
		v.Fields = append(v.Fields, machine.Field{Name: pair[0].(string), Value: valueOf(pair[1])})
	}
	return v
}

func fun(pairs ...any) machine.Value {
	return machine.Value{Kind: machine.FunctionValue, Fields: rec(pairs...).Fields}
}

func set(elems ...any) machine.Value {
	return machine.Value{Kind: machine.SetValue, Elems: display.Convert(elems, valueOf)}
}

func seq(elems ...any) machine.Value {
	return machine.Value{Kind: machine.SequenceValue, Elems: set(elems...).Elems}
}

func doors(a, b bool) machine.Value { return rec("node", fun("a", rec("in", a), "b", rec("in", b))) }

// bothEnter is a run in which nodes a and b enter a room that is meant for one.
func bothEnter() *explorer.Behaviour {
	enter := func(node string, after machine.Value) explorer.Step {
		return explorer.Step{
			Action: "Enter", Label: "Enter(" + node + ")", Args: []string{node}, Node: node, Rule: "rule 1",
			Sentence: node + " enters", State: after,
		}
	}
	return &explorer.Behaviour{
		Kind: explorer.Safety, Property: "Alone", Claim: "at most one is in", Message: "both are in",
		Trace: []explorer.Step{
			{Label: "Init", State: doors(false, false)}, enter("a", doors(true, false)), enter("b", doors(true, true)),
		},
	}
}

// loop makes bothEnter a lasso, in which b is thrown out again and again.
func loop(v *explorer.Behaviour) *explorer.Lasso {
	v.Kind, v.Property, v.Claim, v.Message = explorer.Liveness, "Empties", "", "a never leaves"
	v.Lasso = &explorer.Lasso{
		Loop: 1, Back: &explorer.Step{Action: "Evict", Label: "Evict", Rule: "rule 2", State: doors(true, false)},
		Fair: []explorer.FairOnLoop{{Condition: "WF(Enter)", How: explorer.Taken, At: 1}},
	}
	return v.Lasso
}

// roomResult is the result of a search of the room, which holds unless violations are given.
func roomResult(violations ...*explorer.Behaviour) *explorer.Result {
	r := &explorer.Result{Model: "room", Verdict: explorer.Holds, Distinct: 3, Generated: 5, Depth: 2}
	r.Ledger = explorer.Ledger{
		Order: explorer.BFS, Exhausted: violations == nil, Properties: []string{"Alone"},
		Witnesses: []explorer.Witness{{Name: "Used", Found: true, Depth: 2, Required: true}},
	}
	if violations != nil {
		r.Verdict, r.Violations = explorer.Violated, violations
	}
	return r
}

// word is a model that types up to --letters letters. The invariant Short allows two, and the bug types two at once.
func word(c catalog.Constants) spec.Model[note] {
	typed := "x"
	if c.Bug != "" {
		typed = "xx"
	}
	return spec.Model[note]{
		Name: "word", Init: spec.Only(note{">"}), AllowDeadlock: true,
		Actions: []spec.Action[note]{spec.Do("Type", func(s *note) bool {
			if len(s.Text) > c.Int("letters") {
				return false
			}
			s.Text += typed
			return true
		})},
		Properties: []spec.Property[note]{spec.Invariant("Short", func(s *note) error {
			if len(s.Text) > len(">xx") {
				return errors.New("too long")
			}
			return nil
		})},
	}
}

func wordEntry() *catalog.Entry {
	return &catalog.Entry{
		Name:   "word",
		Params: []catalog.Param{{Name: "letters", Max: 9, Default: 2, Bound: true, Counts: "letter"}},
		New:    func(c catalog.Constants) (spec.Checkable, error) { return word(c), nil },
	}
}

func letters(n int) catalog.Constants { return catalog.Constants{Values: map[string]int{"letters": n}} }

func (s *sheet) describe(e *catalog.Entry, r *search.Result) display.Run {
	s.t.Helper()
	r.Qualify(e, false)
	run, err := display.Describe(e, r, display.Setting{Command: "check"})
	s.must(err)
	return run
}

func (s *sheet) check(e *catalog.Entry, at catalog.Constants) display.Run {
	s.t.Helper()
	r, err := search.Run(s.t.Context(), e, at, search.Request{})
	s.must(err)
	r.Elapsed, r.PeakRSS, r.Workers = 0, 0, 1
	return s.describe(e, r)
}
