package smt_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/tla/ir"
	"github.com/mcheck/mcheck/internal/tla/smt"
)

func module(body string) string {
	return "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, Bags\n" + body + "\n===="
}

// prove skips the test if there is no solver. The constant Nil, if there is one, is a model value.
func prove(t *testing.T, body string, p smt.Problem, opts smt.Options) (*smt.Result, error) {
	t.Helper()
	var err error
	none := func(string) (*source.File, error) { return nil, nil }
	if p.Spec, err = smt.Resolve(&source.File{Name: "M.tla", Text: module(body)}, none); err != nil {
		t.Fatalf("%v\n%s", err, body)
	}
	if p.Spec.Names["Nil"] != nil {
		p.Fixed = map[string]ir.Expr{"Nil": &ir.Literal{Value: ir.ModelValue("Nil")}}
	}
	r, err := smt.Prove(t.Context(), p, opts)
	if errors.Is(err, smt.ErrNoSolver) {
		t.Skip(err)
	}
	return r, err
}

func mustProve(t *testing.T, body string, p smt.Problem) *smt.Result {
	t.Helper()
	r, err := prove(t, body, p, smt.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, body)
	}
	return r
}

func failures(r *smt.Result) (list []string) {
	for _, o := range r.Obligations {
		if o.Status != smt.Proved {
			list = append(list, strings.Join(strings.Fields(fmt.Sprint(o.Status, " ", o.Lemma, " ", o.Action)), " "))
		}
	}
	return list
}

const anyState = `CONSTANTS Node, Nil, N
ASSUME N \in Nat
VARIABLES s, f, q, n
TypeOK == s \subseteq Node /\ f \in [Node -> Node \cup {Nil}] /\ q \in Seq(Nat) /\ n \in Int
Init == s = {} /\ f = [x \in Node |-> Nil] /\ q = <<>> /\ n = 0
Next == UNCHANGED <<s, f, q, n>>
Big(S) == 2 * Cardinality(S) > Cardinality(Node)
Goal == `

func TestStatePredicates(t *testing.T) {
	slowtest.Skip(t)
	for want, goals := range map[smt.Status][]string{
		smt.Proved: {
			`\A A, B \in SUBSET Node : Big(A) /\ Big(B) => A \cap B # {}`,
			`Big(s) => \E A \in SUBSET Node : Big(A) /\ A \subseteq s`,
			`\A x \in Node : f[x] # Nil => f[f[x]] \in Node \cup {Nil}`,
			`\A A, B \in SUBSET (1..N) : 2 * Cardinality(A) > N /\ Cardinality(B) > N \div 2 => A \cap B # {}`,
			`Cardinality(1..N) = N /\ Cardinality(DOMAIN q) = Len(q) /\ Cardinality(N + 2..N) = 0`,
			`Cardinality({i \in 1..N : i > n}) <= N`,
			`Cardinality(s) <= 1 => \A x, y \in s : x = y`,
			`s # {} => (CHOOSE x \in s : TRUE) \in Node`,
			`(CHOOSE k \in 0..N : \A j \in 0..N : j <= k) = N`,
			`Len(Append(q, 1)) = Len(q) + 1 /\ Head(<<7>> \o q) = 7 /\ Tail(<<7>> \o q) = q`,
			`[[a |-> n] EXCEPT !.a = @ + 1].a > n`,
			`[f EXCEPT ![Nil] = Nil] = f`,
			`n % 2 \in {0, 1} /\ (-1) \div 2 = -1`,
			`<<n>> = [i \in {1} |-> n] /\ ("a" :> n) = [a |-> n]`,
		},
		smt.Refuted: {
			`\A A, B \in SUBSET Node : 2 * Cardinality(A) >= Cardinality(Node) /\ Big(Node \ B) => A \cap B # {}`,
			`\A A, B \in {S \in SUBSET Node : 2 * Cardinality(S) >= Cardinality(Node)} : A \cap B # {}`,
			`\A x, y, z \in Node : x = y \/ y = z \/ x = z`,
			`N < 1000`,
			`Cardinality({i \in 1..N : i > n}) < N`,
			`n \in Nat`,
			`Len(q) < 2`,
		},
		smt.Unknown: {
			`\A x \in Node : f[f[x]] \in Node \cup {Nil}`,
			`(CHOOSE x \in s : TRUE) \in Node`,
			`Head(q) \in Nat`,
			`q[0] \in Nat`,
			`\A k \in {q[0]} : k \in Int`,
			`1 \div n \in Int`,
			`[a |-> 1].b \in Nat`,
			`(CASE n > 0 -> 1 [] n > 1 -> 2 [] OTHER -> 1) = 1`,
			`Cardinality(Node) < 50`,
			`\A A, B \in SUBSET (1..N) : 2 * Cardinality(A) >= N /\ 2 * Cardinality(B) >= N /\ N > 0 => A \cap B # {}`,
			`0 \notin 1..N => Cardinality(Nat) >= 0`,
		},
	} {
		for _, goal := range goals {
			r := mustProve(t, anyState+goal, smt.Problem{Goals: []string{"Goal"}})
			if o := r.Obligations[len(r.Obligations)-1]; o.Status != want || r.Proved() != (want == smt.Proved) {
				t.Errorf("%s: %+v, expected %s", goal, o, want)
			}
		}
	}
}

func TestRefusals(t *testing.T) {
	for _, c := range [][2]string{
		{anyState + `n = "a"`, "M.tla:10:9: a comparison of a number with a string is not supported"},
		{anyState + `ENABLED Next`, "M.tla:10:9: ENABLED is not supported"},
		{anyState + `2 ^ N > 0`, "the operator ^ of module Naturals"},
		{anyState + `\A x : x = x`, "an unbounded quantifier"},
		{anyState + `\A x \in Node : x > 0`, `ASSUME Node \subseteq Nat`},
		{anyState + `n' = n`, "Goal is an action; expected a state predicate"},
		{anyState + `LET g[i \in Nat] == IF i = 0 THEN 0 ELSE g[i - 1] IN g[N] = 0`, "the recursive definition g"},
		{"VARIABLE x\nTypeOK == TRUE Init == x = {} Next == x' = {x} Goal == TRUE", "infer the type of variable x"},
		{"VARIABLE x\nTypeOK == x \\in Nat Init == x = 0 Next == x > 0 Goal == TRUE", "does not give a value to variable x"},
		{"VARIABLE x\nTypeOK == x \\in Nat Init == x = 0 Next == x' > x Goal == TRUE", "reading x before"},
		{"CONSTANT C VARIABLE x\nTypeOK == x \\in Nat Init == x = C Next == x' = x Goal == TRUE", "type of constant C"},
	} {
		_, err := prove(t, c[0], smt.Problem{Goals: []string{"Goal"}}, smt.Options{})
		if _, ok := errors.AsType[*source.Error](err); !ok || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("got %v, expected %q", err, c[1])
		}
	}
}

// The next state is not assumed to have the type.
func TestTypeOKIsProved(t *testing.T) {
	r := mustProve(t, `CONSTANTS Node, Other
VARIABLES x, y
TypeOK == y \in 0..x /\ x \in Nat
Init == x = 0 /\ y = 0
Up == x' = x + 1 /\ y' \in 0..x'
Down == x' = x - 1 /\ UNCHANGED y
Foreign == \E o \in Other : y' = o /\ x' = x
Junk == x' = <<1>>[x] /\ y' = 0
Next == Up \/ Down \/ Foreign \/ Junk`, smt.Problem{})
	want := []string{"refuted TypeOK Down", "unknown TypeOK Junk"}
	got := slices.DeleteFunc(failures(r), func(s string) bool { return strings.HasSuffix(s, "Foreign") })
	if !slices.Equal(got, want) || len(failures(r)) != 3 {
		t.Errorf("got %q", failures(r))
	}
}

func TestNothingIsProvedFromAContradiction(t *testing.T) {
	for _, c := range [][2]string{{`N > 0 /\ N < 0`, `x = 0`}, {`N > 0`, `x \in 1..(0 - N)`}} {
		r := mustProve(t, fmt.Sprintf("CONSTANT N\nASSUME %s\nVARIABLE x\nInit == %s\n", c[0], c[1])+
			`TypeOK == x \in Nat Next == x' = x`, smt.Problem{})
		if r.Proved() || r.Consistent != smt.Refuted {
			t.Errorf("%q: %+v", c, r)
		}
	}
}

const election = `CONSTANTS Node, Quorum, Nil
ASSUME Quorum \subseteq SUBSET Node
VARIABLES vote, leaders
TypeOK == vote \in [Node -> Node \cup {Nil}] /\ leaders \subseteq Node
Init == vote = [n \in Node |-> Nil] /\ leaders = {}
Vote(n, m) == vote[n] = Nil /\ vote' = [vote EXCEPT ![n] = m] /\ UNCHANGED leaders
Backed(m) == \E Q \in Quorum : \A n \in Q : vote[n] = m
Lead(m) == Backed(m) /\ leaders' = leaders \cup {m} /\ UNCHANGED vote
Next == \E m \in Node : Lead(m) \/ \E n \in Node : Vote(n, m)
Elected == \A m \in leaders : Backed(m)
Unique == \A a, b \in leaders : a = b
AtMostOne == Cardinality(leaders) <= 1
`

func TestQuorumsIntersectOnlyIfAssumed(t *testing.T) {
	p := smt.Problem{Lemmas: []string{"Elected"}, Steps: []string{"Unique"}, Goals: []string{"AtMostOne"}}
	r := mustProve(t, election+`ASSUME \A A, B \in Quorum : A \cap B # {}`, p)
	if !r.Proved() || !slices.Equal(r.Actions, []string{"Lead", "Vote"}) || len(r.Obligations) != 8 {
		t.Errorf("got %+v", r)
	}
	if got := strings.Join(r.Assumptions, " "); !strings.Contains(got, "Node is a finite, non-empty set") ||
		!strings.Contains(got, "Nil is a model value outside Node") {
		t.Errorf("assumptions: %s", got)
	}
	r = mustProve(t, election, p)
	if got := failures(r); r.Proved() || !slices.Equal(got, []string{"refuted Unique"}) {
		t.Fatalf("got %q", got)
	}
	if model := r.Obligations[2].Model; !slices.Contains(model, "leaders = {Node_1, Node_2}") {
		t.Errorf("model: %q", model)
	}
}

func TestCVC5Alone(t *testing.T) {
	slowtest.Skip(t)
	r, err := prove(t, election, smt.Problem{Lemmas: []string{"Elected"}, Goals: []string{"Unique"}},
		smt.Options{Solver: "cvc5"})
	if err != nil || !slices.Equal(failures(r), []string{"refuted Unique"}) || r.Consistent != smt.Proved {
		t.Fatalf("got %+v, %v", r, err)
	}
	if model := r.Obligations[len(r.Obligations)-1].Model; !slices.Contains(model, "leaders = {Node_1, Node_2}") {
		t.Errorf("model: %q", model)
	}
}

func TestMissingAndFaultySolvers(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the mock is a shell script")
	}
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	text := module(`VARIABLE x TypeOK == x \in Nat Init == x \in Nat Next == x' = x + 1`)
	spec, err := smt.Resolve(&source.File{Name: "M.tla", Text: text},
		func(string) (*source.File, error) { return nil, nil })
	if err != nil {
		t.Fatal(err)
	}
	if _, err := smt.Prove(t.Context(), smt.Problem{Spec: spec}, smt.Options{}); !errors.Is(err, smt.ErrNoSolver) {
		t.Errorf("got %v", err)
	}
	for _, script := range []string{`echo '(error "bad")'; echo unsat`, "exit 3", "echo unsat"} {
		if err := os.WriteFile(filepath.Join(dir, "z3"), []byte(startsWell+script+"\n"), 0o755); err != nil {
			t.Fatal(err)
		}
		r, err := smt.Prove(t.Context(), smt.Problem{Spec: spec}, smt.Options{Timeout: time.Second})
		if err != nil || r.Proved() || r.Obligations[1].Status != smt.Unknown || r.Obligations[1].Reason == "" {
			t.Errorf("%s: got %+v, %v", script, r, err)
		}
	}
	const broken = "#!/bin/sh\necho no libz3 >&2; exit 127\n"
	if err := os.WriteFile(filepath.Join(dir, "z3"), []byte(broken), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err = smt.Prove(t.Context(), smt.Problem{Spec: spec}, smt.Options{})
	if _, ok := errors.AsType[*smt.StartError](err); !ok || err.Error() != "z3 cannot run: no libz3" {
		t.Errorf("got %v; want the solver's own error", err)
	}
}

// startsWell begins the script of a solver that only fails on a query.
const startsWell = "#!/bin/sh\n[ \"$1\" = --version ] && exit\n"
