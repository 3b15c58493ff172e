package library_test

import (
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/library"
	"github.com/mcheck/mcheck/internal/tla/resolve"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// evaluator returns a function that evaluates one of some expressions, in a module that starts with header.
func evaluator(t *testing.T, header string, exprs []string, opts eval.Options) func(i int) (value.Value, error) {
	t.Helper()
	text := "---- MODULE M ----\n" + header + ", Integers, TLC\n"
	for i, e := range exprs {
		text += fmt.Sprintf("E%d == %s\n", i, e)
	}
	spec, err := resolve.Load(&source.File{Name: "M.tla", Text: text + "===="},
		func(name string) (*source.File, bool, error) {
			if text, _, ok := library.Module(name); ok {
				return &source.File{Name: name + ".tla", Text: text}, true, nil
			}
			return nil, false, fs.ErrNotExist
		})
	if err != nil {
		t.Fatal(err)
	}
	program := eval.New(spec, opts)
	context := program.NewContext()
	return func(i int) (value.Value, error) {
		e, err := program.Compile(&ir.Apply{Def: spec.Names[fmt.Sprint("E", i)]})
		if err != nil {
			return value.Value{}, err
		}
		return context.Value(e, nil, nil)
	}
}

// Each paragraph of testdata/tlc.txt is an EXTENDS line, and then pairs of an expression and what TLC printed for it.
func TestAgreesWithTLC(t *testing.T) {
	data, err := os.ReadFile("testdata/tlc.txt")
	if err != nil {
		t.Fatal(err)
	}
	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(data)), "\n\n") {
		header, rest, _ := strings.Cut(paragraph, "\n")
		exprs := strings.Split(strings.ReplaceAll(rest, "\t", ""), "\n")
		evaluate := evaluator(t, header, exprs, eval.Options{})
		for i := 0; i < len(exprs); i += 2 {
			got, err := evaluate(i)
			expected, parseErr := evaluate(i + 1)
			if err != nil || parseErr != nil || !value.Same(got.Norm(), expected.Norm()) {
				t.Errorf("%s\n is %v, %v\n expected %s, %v", exprs[i], got, err, exprs[i+1], parseErr)
			}
		}
	}
}

func TestErrors(t *testing.T) {
	for expr, message := range map[string]string{
		"Head(<<>>)":                "Head of the empty sequence",
		"Tail(<<>>)":                "Tail of the empty sequence",
		"SubSeq(<<1>>, 1, 2)":       "out of range",
		"Len({})":                   "expected a sequence",
		"Max({})":                   "non-empty set of integers",
		"Cardinality(Nat)":          "cannot enumerate Nat",
		"Permutations(1..20)":       "which is the limit",
		`Assert(FALSE, "why")`:      `"why"`,
		"<<0>> (+) <<1>>":           "expected a bag",
		"1 / 2":                     "/ of module Reals is not supported",
		"RandomElement({1})":        "RandomElement({1}) is not supported",
		`TLCGet("duration")`:        "not supported",
		`TLCGet("action")`:          "not supported",
		`IOExec(<<"true">>)`:        "IOExec of module IOUtils is not supported",
		`IsFiniteSet(Nat \ Int)`:    "cannot decide",
		"choose(100, 50)":           "overflows",
		"9223372036854775807 + 1":   "overflows",
		`atoi("x")`:                 "digits of an integer",
		`Cardinality({1, "seven"})`: "cannot compare",
	} {
		_, err := evaluator(t, "EXTENDS SequencesExt, Reals, IOUtils, Combinatorics", []string{expr}, eval.Options{})(0)
		if err == nil || !strings.Contains(err.Error(), message) {
			t.Errorf("%s: got %v; expected %s", expr, err, message)
		}
	}
}

func TestPrint(t *testing.T) {
	var lines []string
	opts := eval.Options{Print: func(line string) { lines = append(lines, line) }}
	v, err := evaluator(t, "EXTENDS Naturals", []string{`PrintT(<<1, "a">>) /\ Print({2}, 3) = 3`}, opts)(0)
	if err != nil || v != value.Bool(true) || !slices.Equal(lines, []string{`<<1, "a">>`, "{2}  3"}) {
		t.Errorf("got %v, %v and the lines %q", v, err, lines)
	}
}
