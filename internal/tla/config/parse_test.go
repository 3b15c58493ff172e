package config

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
)

func texts(names []Name) (all []string) {
	for _, n := range names {
		all = append(all, n.Text)
	}
	return all
}

const everything = `(* a (* nested *) comment *) SPECIFICATION Spec \* INIT X
CONSTANTS N = -3 S = {b, a, {"x y"}, {}} On = TRUE Nat <- [M] Small I!Op <- Other F(1, a) = c
INVARIANTS A B INVARIANT A C PROPERTIES P PROPERTY Q CONSTRAINT K ACTION_CONSTRAINTS L
POSTCONDITION
SYMMETRY Perms VIEW V ALIAS Shown CHECK_DEADLOCK FALSE`

func TestParse(t *testing.T) {
	c, err := Parse(&source.File{Name: "M.cfg", Text: strings.ReplaceAll(everything, "\n", "\r\n")})
	if err != nil {
		t.Fatal(err)
	}
	var bindings []string
	for _, b := range c.Constants {
		bindings = append(bindings, b.Name.Text+":"+b.Text)
	}
	for want, got := range map[string][]string{
		"Spec||Perms|V|Shown": texts([]Name{c.Specification, c.Init, c.Symmetry, c.View, c.Alias}),
		"A|B|C":               texts(c.Invariants),
		"P|Q|K|L":             texts(slices.Concat(c.Properties, c.Constraints, c.ActionConstraints)),
		"b|a|x y|a|c":         c.Strings,
		`N:-3|S:{b, a, {"x y"}, {}}|On:TRUE|Nat:[M] Small|I!Op:Other|F:c`: bindings,
	} {
		if strings.Join(got, "|") != want {
			t.Errorf("got %q, want %s", got, want)
		}
	}
	if c.CheckDeadlock {
		t.Error("CHECK_DEADLOCK FALSE was not read")
	}
}

func TestParseErrors(t *testing.T) {
	for text, want := range map[string]string{
		"SPECIFICATON Spec":                        "M.cfg:1:1: expected a keyword",
		"INIT Init\nNXT Next":                      "did you mean NEXT?",
		"CONSTANT N = 1\nINVARIENT TypeOK":         "M.cfg:2:1: INVARIENT is neither a keyword nor followed by = or <-; did",
		"INIT A INIT B":                            "M.cfg:1:8: INIT occurs twice",
		"INIT\nNEXT Next":                          `expected a name after INIT, found "NEXT"`,
		"_PERIODIC Done":                           "M.cfg:1:1: _PERIODIC is not supported",
		"CONSTANT S = 1..3":                        "bind it with <-",
		"CONSTANT S = <<1>>":                       "bind it with <-",
		"CONSTANT S = {1, 2":                       "found the end of the file",
		"CONSTANT N = 99999999999999999999":        "too large",
		"CONSTANT N = \"a":                         "no closing quote",
		"(* INIT":                                  "no closing *)",
		"INVARIANT A, B":                           `found ","`,
		"CHECK_DEADLOCK no":                        "expected TRUE or FALSE",
		"CONSTANT S = " + strings.Repeat("{", 200): "nested more than 100 deep",
	} {
		if _, err := Parse(&source.File{Name: "M.cfg", Text: text}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for end := range len(everything) {
		f.Add(everything[:end])
	}
	f.Fuzz(func(t *testing.T, text string) {
		_, err := Parse(&source.File{Name: "M.cfg", Text: text})
		if e, ok := errors.AsType[*source.Error](err); err != nil && (!ok || source.Excerpt(e.Pos) == "") {
			t.Errorf("the error has no position: %v", err)
		}
	})
}
