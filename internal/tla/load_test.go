package tla_test

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla"
)

// inner is a module that the modules of the tests may extend or instantiate.
const inner = `---- MODULE Inner ----
EXTENDS Naturals
CONSTANT Base
Limit == 100
Top == Base + Limit
====`

// load reads a module M whose body starts in line 3.
func load(body, config string) (*tla.Module, error) {
	return tla.Load(fstest.MapFS{
		"M.tla":     {Data: []byte("---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n" + body + "\n====")},
		"M.cfg":     {Data: []byte(config)},
		"Inner.tla": {Data: []byte(inner)},
	}, "M", tla.Options{})
}

func mustLoad(t *testing.T, body, config string) *tla.Module {
	t.Helper()
	m, err := load(body, config)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func check(t *testing.T, body, config string, opts explorer.Options) *explorer.Result {
	t.Helper()
	r, err := explorer.Check(t.Context(), mustLoad(t, body, config), explorer.CheckOptions{Options: opts})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestBindings(t *testing.T) {
	for _, c := range []struct{ body, config string }{
		{`CONSTANTS N, S ASSUME N = -2 /\ Cardinality(S) = 2 /\ "a" \notin S`, `CONSTANTS N = -2 S = {a, b, a}`},
		{`None == CHOOSE x : x \notin Nat ASSUME None # 1`, `CONSTANT None = None`},
		{`Small == 0..2 ASSUME {n \in Nat : n > 0} = {1, 2}`, `CONSTANT Nat <- Small`},
		{`Short(S) == {<<>>} \cup {<<x>> : x \in S} ASSUME Cardinality(Seq({1, 2})) = 3`, `CONSTANT Seq <- Short`},
		{`CONSTANT F(_, _) Sub(a, b) == a - b ASSUME F(5, 3) = 2`, `CONSTANT F <- Sub`},
		{`CONSTANT F(_) ASSUME F(1) = 5 /\ F(2) = 7`, `CONSTANT F(1) = 5 F(2) = 7`},
		{`A(f(_)) == f(1) B(g(_)) == g(2) ASSUME A(LAMBDA x : x) = 2`, `CONSTANT A <- B`},
		{`I == INSTANCE Inner WITH Base <- 1 Two == 2 ASSUME I!Top = 3`, `CONSTANT Limit <- [Inner] Two`},
		{`I(b) == INSTANCE Inner WITH Base <- b ASSUME I(4)!Top = 9`, `CONSTANT Limit = [Inner] 5`},
		{`Limit == 1 I == INSTANCE Inner WITH Base <- 0 ASSUME Limit = 7 /\ I!Top = 100`, `CONSTANT Limit = 7`},
		{`INSTANCE Inner WITH Base <- 0 I == INSTANCE Inner WITH Base <- 1 Twice == 2 * I!Limit
ASSUME Limit = 200 /\ I!Limit = 100 /\ I!Top = 101 /\ Top = 100`, `CONSTANT Limit <- Twice`},
		{`INSTANCE Inner WITH Base <- 0 Twice == LET I == INSTANCE Inner WITH Base <- 1 IN 2 * I!Limit
ASSUME Limit = 200 /\ Top = 100`, `CONSTANT Limit <- Twice`},
		{`CONSTANT _ ++ _, F(_, _) Sub(a, b) == a - b ASSUME F(5 ++ 3, 1) = 3`, `CONSTANT F <- + ++<-Sub`},
		{`ASSUME 1 \o 2 = 3`, `CONSTANT \circ <- +`},
		{`CONSTANT N One == 1 ASSUME N = 1`, `CONSTANT N <- One N = 2`},
	} {
		if m, err := load(c.body, c.config); err != nil || m.HasBehaviours() || m.Assumptions != 1 {
			t.Errorf("%s with %s: %v", c.body, c.config, err)
		}
	}
}

func TestFaultsOfConfigurations(t *testing.T) {
	const body = `CONSTANT Size VARIABLE x Init == x = 0 Next == x' = x Spec == Init /\ [][Next]_x
TypeOK == x \in Nat Op(a) == a Bigger == TypeOK /\ x > 0`
	const base = "CONSTANT Size = 1 SPECIFICATION Spec "
	for config, want := range map[string]string{
		"SPECIFICATION Spec":               "M.tla:3:10: constant Size has no value; add CONSTANT Size = VALUE to M.cfg",
		"CONSTANT Sise = 1":                "M.cfg:1:10: module M has no constant Sise; did you mean Size?",
		"CONSTANT Size = 1":                "selects no behaviours",
		"CONSTANT Size = 1 INIT Init":      "has INIT but no NEXT",
		base + "INIT Init":                 "cannot be combined",
		base + "INVARIANT TypeOk":          "does not define TypeOk; did you mean TypeOK?",
		base + "INVARIANT TypeOK PROPERTI": "did you mean PROPERT",
		base + "INVARIANT x":               "x is a variable",
		base + "INVARIANT Op":              "Op has parameters",
		base + "INVARIANT Spec":            "list it under PROPERTY",
		base + "CONSTRAINT Next":           "list it under ACTION_CONSTRAINT",
		base + "SYMMETRY Size":             "M.cfg:1:47: SYMMETRY Size",
		base + "CONSTANT Size <- Init":     "Init cannot replace the constant Size",
		base + "CONSTANT Op <- TypeOK":     "different numbers of parameters: 1 and 0",
		base + "CONSTANT TypeOK <- Bigger": "Bigger cannot replace TypeOK",
		base + "CONSTANT Op <- [N] Op":     "has no module N",
	} {
		_, err := load(body, config)
		if _, ok := errors.AsType[*source.Error](err); !ok || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", config, err, want)
		}
	}
	m := mustLoad(t, body, base+"CONSTANTS r1 = r1 Biger = 2")
	if len(m.Warnings) != 1 || !strings.Contains(m.Warnings[0].Message, "did you mean Bigger?") {
		t.Errorf("warnings: %v", m.Warnings)
	}
}

func TestFalseAssumption(t *testing.T) {
	_, err := load("CONSTANT N\nASSUME N \\in Nat /\\ N > 2", "CONSTANT N = 2")
	_, failed := errors.AsType[*machine.AssumptionError](err)
	const want = "M.tla:4:21: N > 2 is false with N = 2"
	if e, ok := errors.AsType[*source.Error](err); !ok || !failed || e.Error() != want {
		t.Errorf("got %v", err)
	}
}

func TestSourcesLoadAgain(t *testing.T) {
	m := mustLoad(t, `I == INSTANCE Inner WITH Base <- 1 ASSUME I!Top = 101`, "")
	again, err := tla.Load(m.Sources(), "M.tla", tla.Options{})
	if err != nil || len(again.Files) != 3 {
		t.Fatalf("got %v, %v", again, err)
	}
}
