package resolve

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

const (
	moduleN = "\n# N\nCONSTANT c VARIABLE v\nGet(a) == {c, v, a}\nUse == Get(0)\nEn == ENABLED (v' = c)\nLOCAL Own == 1"
	moduleO = "\n# O\nCONSTANT F(_)\nCall == F(1)"
	sample  = `Op(a) == /\ a = 1 /\ \A x, y \in {a} : lab(x, y) :: LET G(b) == {a, b, y} IN G(x)` + "\n"
)

// meanings pairs a module with its definition e, as inline prints it.
var meanings = [][2]string{
	{`e == {\hff, \b101, \o17, 010, "s", TRUE}`, "set(255 5 15 10 s true)"},
	{"EXTENDS Integers\ne == -1 + 2", "+(-.(1) 2)"},
	{"EXTENDS Functions\nRange(a, b) == {a, b} e == Range(1, 2)", "set(1 2)"},
	{`r == 0 e == [r EXCEPT !.a = [@ EXCEPT ![@] = @.b]]`, "Except(0 a Except(@ @ at(@ b)))"},
	{`Twice(F(_), a) == F(F(a)) Box(b) == {b} e == Twice(Box, Twice(LAMBDA x : x = 1, 2))`, "set(set(eq(eq(2 1) 1)))"},
	{`Two(_ ++ _) == 1 ++ 2 Pass(G(_, _)) == Two(G) e == Pass(=)`, "eq(1 2)"},
	{`RECURSIVE R(_) S(a) == R(a) R(a) == S(a) e == S(1)`, "S(1)"},
	{`f[x \in {}] == f[x] g[x \in {}] == x e == {f, g}`, "set(f Binder(set x))"},
	{`ASSUME A == 1 = 2 THEOREM T == A e == T`, "eq(1 2)"},
	{`THEOREM T == Missing e == T`, "unknown name Missing"},
	{`e == {1.5, 9223372036854775808}`,
		"set(a number with a decimal point is not supported an integer greater than 2^63 - 1 is not supported)"},
	{`e == \EE x : x`, `the temporal quantifier \EE is not supported`},

	{"CONSTANT c VARIABLE v INSTANCE N e == Use" + moduleN, "set(c v<-v 0)"},
	{"VARIABLE x I == INSTANCE N WITH c <- 1, v <- x.f\ne == I!Use" + moduleN, "set(1 v<-at(x f) 0)"},
	{"VARIABLE x I(p, c) == INSTANCE N WITH v <- x[p]\ne == I(1, 2)!Get(3)" + moduleN, "set(2 v<-at(x 1) 3)"},
	{"VARIABLE v I(c) == INSTANCE N\ne == I(1)!En" + moduleN, "Enabled:v(eq(prime(v<-v) 1))"},
	{"VARIABLE v I(c) == INSTANCE N\nH(F(_)) == F(5) e == H(I(1)!Get)" + moduleN, "set(1 v<-v 5)"},
	{"VARIABLE v I(c) == INSTANCE N\nH(F(_, _)) == F(5, 6) e == H(I!Get)" + moduleN, "set(5 v<-v 6)"},
	{"VARIABLE v D(p) == LET I(q) == INSTANCE N WITH c <- {p, q} IN I(2)!Use\ne == D(1)" + moduleN,
		"set(set(1 2) v<-v 0)"},
	{"VARIABLE x J(p) == INSTANCE K WITH w <- x, k <- {p}\ne == J(1)!I(2)!Use" + moduleN +
		"\n# K\nCONSTANT k VARIABLE w I(q) == INSTANCE N WITH c <- {k, q}, v <- w", "set(set(set(1) 2) v<-w<-x 0)"},
	{"I(p) == INSTANCE O WITH F <- LAMBDA x : {x, p}\ne == I(2)!Call" + moduleO, "set(1 2)"},
	{"I(F(_)) == INSTANCE O\ne == I(LAMBDA x : {x})!Call" + moduleO, "set(1)"},
	{"I(p) == INSTANCE O WITH F <- LAMBDA x : LET J(q) == INSTANCE O WITH F <- LAMBDA y : {p, q, x} IN J(3)!Call\n" +
		"e == I(2)!Call" + moduleO, "set(2 3 1)"},
	{"VARIABLE v I == INSTANCE E\ne == I!En(I!A)\n# E\nVARIABLE v A == v' En(a) == ENABLED a",
		"Enabled:v(passing an action of an instance to an ENABLED of the same instance is not supported)"},
	{"I(p) == INSTANCE Naturals\ne == I(0)!+(1, 2)", "+(1 2)"},
	{"CONSTANT k\n---- MODULE In ----\nCONSTANT d\nBoth == {k, d}\n====\nI(d) == INSTANCE In\ne == I(1)!Both", "set(k 1)"},
	{"EXTENDS A, B\ne == {a, b}\n# A\nEXTENDS C\na == c\n# B\nEXTENDS C\nb == c\n# C\nVARIABLE c", "set(c c)"},
	{"EXTENDS App\ne == a\n====\n---- MODULE App ----\na == 7", "7"},

	{sample + "e == Op(5)!1!<<", "eq(5 1)"},
	{sample + "e == Op(5)!1!2!1", "set(5)"},
	{sample + "e == Op(5)!1!>>!(6, 7)", "set(5 6 7)"},
	{sample + "e == Op(5)!lab(6, 7)!:!G(8)!2", "8"},
	{sample + "H(F(_, _, _, _)) == F(1, 2, 3, 4) e == H(Op!1!2!@!G)", "set(1 4 3)"},
	{`Op == \EE x : {x} e == Op!(1)`, "set(1)"},
	{"Op == CASE 1 -> 2 [] OTHER -> 3 e == {Op!1!1, Op!2!2}", "set(1 3)"},
	{"VARIABLE v I(c) == INSTANCE N\ne == I(4)!Use!1" + moduleN, "0"},
	{`Op == \A x : lab :: x e == Op!lab`, "a subexpression with a bound identifier that has no argument is not supported"},
}

func TestMeanings(t *testing.T) {
	for _, c := range meanings {
		spec := mustLoad(t, c[0])
		checkWellFormed(t, spec)
		if got := inline(spec.Names["e"].Body); got != c[1] {
			t.Errorf("%s\ngot  %s\nwant %s", c[0], got, c[1])
		}
	}
}

var faults = [][2]string{
	{"Next == 1 e == Nxet", "M.tla:2:16: unknown name Nxet; did you mean Next?"},
	{"e == 1 + 2", "2:8: + is defined in module Naturals; add Naturals to EXTENDS"},
	{"EXTENDS Naturals e == -1", "unary minus is defined in module Integers"},
	{"e == f\nf == 1", "2:6: f is used before its definition on line 3"},
	{"e == LET f(a) == f(a) IN 1", "f is used in its own definition; declare it first with RECURSIVE"},
	{`e == \A x \in {}, y \in x : y`, "x cannot be used in the sets of the expression that binds it"},
	{"EXTENDS N e == Own" + moduleN, "Own is LOCAL"},
	{"e == @", "@ is allowed only"},
	{"e == TRUE && TRUE", `did you mean /\?`},
	{"e == 1 f == e != (2)", "use # or /="},
	{"f(a) == a e == f(1, 2)", "f takes 1 argument, but is given 2"},
	{"f(G(_)) == 1 e == f(1)", "expected an operator with 1 parameter, found an expression"},
	{"f(G(_)) == 1 e == f(=)", "expected an operator with 1 parameter, but = has 2"},
	{"f(G(_)) == 1 e == f(f)", "f cannot be an argument"},
	{"e == LAMBDA x : x", "LAMBDA is allowed only"},
	{"VARIABLE x\ne == \\E x : x", "3:9: x is already defined at M.tla:2:10"},
	{"EXTENDS Naturals Nat == 1", "Nat is already defined in module Naturals"},
	{"EXTENDS A, N\n# A\nVARIABLE c" + moduleN, "module N brings in c, which is already defined at A.tla:2:10"},
	{"e == [a |-> 1, a |-> 2]", "field a occurs twice"},
	{"RECURSIVE f(_)", "f is declared RECURSIVE but never defined"},
	{"RECURSIVE f(_) f == 1", "f has no parameters here, but 1 in the RECURSIVE statement"},
	{"EXTENDS Natural", "cannot find module Natural: it is not built in, and there is no file Natural.tla; did you mean"},
	{"EXTENDS A\n# A\nINSTANCE M", "A.tla:2:10: module M extends or instantiates itself: M -> A -> M"},
	{"EXTENDS A\n# A\nEXTENDS M", "M -> A -> M"},
	{"INSTANCE N" + moduleN, "module N declares c, which is not defined here; add WITH c <- ..."},
	{"INSTANCE N WITH c <- 1, v <- 2, V <- 3" + moduleN, "module N declares no constant or variable V; did you mean v?"},
	{"INSTANCE N WITH c <- 1, v <- 2, c <- 3" + moduleN, "c is substituted twice"},
	{"I == INSTANCE N WITH c <- 1, v <- 2 e == I!Own" + moduleN, "instance I has no definition Own"},
	{"I == INSTANCE Naturals e == I", "I is an instance of a module"},
	{"Op == {1} e == Op!2", "cannot select !2: the expression at M.tla:2:7 has 1 operand"},
	{"(* --algorithm A { variable x; { x := y } } *)", "2:39: unknown name y"},
	{"(*--fair algorithm A *) VARIABLE x e == y", "unknown name y"},
	{"EXTENDS A Inv == pc\n# A\n(*--fair algorithm A *)", "A.tla:2:3: this PlusCal algorithm"},

	{"VARIABLE x e == x''",
		"2:17: a primed expression cannot contain primes or temporal operators, but this is an action"},
	{"VARIABLE x f(a) == a' g(b) == f({b}) e == g(x')", "the argument for parameter b of g cannot contain primes"},
	{"VARIABLE x ASSUME x", "an assumption cannot depend on variables"},
	{"VARIABLE x e == [](x' = x)", "an action after [] must have the form [A]_v"},
	{"VARIABLE x e == <>[x']_x", "an action after <> must have the form <<A>>_v"},
	{`VARIABLE x e == x' /\ []x`, "this action cannot be combined with the temporal formula"},
	{"VARIABLE x e == ENABLED []x", "the argument of ENABLED cannot contain temporal operators"},
	{"VARIABLE v INSTANCE N WITH c <- v" + moduleN, "the value of constant c of module N cannot depend on variables"},
	{"VARIABLE x INSTANCE N WITH c <- 1, v <- x'" + moduleN, "the value of variable v of module N cannot contain primes"},
	{"INSTANCE O WITH F <- '" + moduleO, "the operator substituted for F cannot prime its arguments"},
	{"RECURSIVE f(_) f(a) == a'", "a RECURSIVE operator cannot prime its arguments"},
}

func TestErrors(t *testing.T) {
	for _, c := range faults {
		if _, err := loadText(c[0], MaxSize); err == nil || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%s\ngot  %v\nwant %s", c[0], err, c[1])
		}
	}
	_, err := Load(&source.File{Name: "dir/A.tla", Text: "---- MODULE B ----\n===="}, nil)
	if err == nil || !strings.Contains(err.Error(), "module B is in a file named A.tla") {
		t.Errorf("got %v for a file with the wrong name", err)
	}
}

func TestLimits(t *testing.T) {
	doubling, chain, copies := "INSTANCE D0 WITH c <- 0", "EXTENDS D0", "C0 == 1"
	for i := range MaxModuleDepth {
		chain += fmt.Sprintf("\n# D%d\nEXTENDS D%d", i, i+1)
	}
	for i := range 60 {
		doubling += fmt.Sprintf("\n# D%d\nCONSTANT c A == INSTANCE D%d B == INSTANCE D%[2]d", i, i+1)
		copies += fmt.Sprintf("\nC%d == {C%d!:, C%[2]d!:}", i+1, i)
	}
	doubling += "\n# D60"
	for _, c := range [][2]string{
		{doubling, "more than 9000 expressions"},
		{strings.ReplaceAll(strings.Replace(doubling, "WITH c <- 0", "", 1), "CONSTANT c", ""), "more than 9000 expressions"},
		{copies, "more than 9000 expressions"},
		{chain, "a chain of more than 100 modules"},
		{"e == <<>>" + strings.Repeat(`[1]`, 3000), "nesting more than 2000 levels"},
	} {
		_, err := loadText(c[0], 9000)
		if e, ok := errors.AsType[*source.Error](err); !ok || !e.Unsupported || !strings.Contains(e.Message, c[1]) {
			t.Errorf("%.30s: got %v, want %s", c[0], err, c[1])
		}
	}
}

func TestSpec(t *testing.T) {
	spec := mustLoad(t, "EXTENDS N, Naturals VARIABLE w ASSUME Named == 2 AXIOM 3\nI(c2) == INSTANCE N WITH c <- c2\n"+
		"K == INSTANCE Naturals"+moduleN+" ASSUME 1")
	if len(spec.Variables) != 2 || spec.Variables[1].Name != "w" || len(spec.Constants) != 1 || len(spec.Files) != 2 {
		t.Errorf("got variables %v, constants %v and files %v", spec.Variables, spec.Constants, spec.Files)
	}
	if a := spec.Assumes; len(a) != 2 || inline(a[0].Body) != "1" || a[1].Name != "Named" {
		t.Errorf("got assumptions %v", a)
	}
	original, copied := spec.Names["Get"], spec.Names["I!Get"]
	if copied == original || copied.At != original.At || copied.Prefix != "I!" || copied.InstanceParams != 1 {
		t.Errorf("the instance's copy of %+v is %+v", original, copied)
	}
	if plus := spec.Names["+"]; !plus.Library || plus.Body != spec.Names["K!+"].Body || spec.Names["Own"] != nil {
		t.Errorf("got names %v", spec.Names)
	}
	spec = mustLoad(t, "EXTENDS A, B\n# A\ne == 1\n# B\ne == 2")
	if len(spec.Warnings) != 1 || inline(spec.Names["e"].Body) != "1" {
		t.Errorf("got warnings %v for two definitions of e", spec.Warnings)
	}
}

// The expected order is the one in TLC's table of strings.
func TestOrderOfStrings(t *testing.T) {
	spec := mustLoad(t, `EXTENDS A, B I == INSTANCE C e == {<<"m2", "ee">> : q \in {"m1"}}`+
		"\n# A\nEXTENDS E, Naturals J == INSTANCE D aa == \"sa\"\n# B\nbb == \"sb\"\n# C\ncc == \"sc\""+
		"\n# D\ndd == \"sd\"\n# E\nee == \"se\"")
	want := strings.Fields("q aa bb ee a n cc dd se sd sa sb sc m1 m2")
	got := slices.DeleteFunc(spec.Strings, func(s string) bool { return !slices.Contains(want, s) })
	if !slices.Equal(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

func TestAnalysis(t *testing.T) {
	for _, c := range [][2]string{
		{"e == {1}", "0 [] []"},
		{"First(a, b) == a e == First(x, y')", "1 [0] []"},
		{"Set(a, b) == a' = b e == Set({x, z}, y)", "2 [1] [0 2]"},
		{"e == UNCHANGED x /\\ [y' = 1]_z", "2 [0 2] [0 1 2]"},
		{"e == ENABLED (x' = y)", "1 [1] []"},
		{"e == LET unused == x' IN \\E a \\in y : a", "1 [1] []"},
		{"e == WF_x(y' = z)", "3 [0 2] [0 1]"},
		{"e == [x EXCEPT ![1] = @']", "2 [0] [0]"},
		{"H(F(_), a) == F(a) e == H(LAMBDA b : b', x)", "2 [0] [0]"},
		{"RECURSIVE A(_, _), B(_) A(a, b) == {A(b, a), a, B(1)} B(a) == {A(1, 1), z} e == A(1, y)", "1 [1 2] []"},
		{"I(v) == INSTANCE N WITH c <- 1 e == I(y)!Use'" + moduleN, "2 [] [1]"},
	} {
		var a ir.Analysis
		n := a.Info(mustLoad(t, "VARIABLES x, y, z "+c[0]).Names["e"].Body)
		if got := fmt.Sprint(int(n.Level), n.Reads.Indexes(), n.Primed.Indexes()); got != c[1] || len(n.Free) > 0 {
			t.Errorf("%s: got %s with the free parameters %v, want %s", c[0], got, n.Free, c[1])
		}
	}
}

func FuzzLoad(f *testing.F) {
	for _, c := range slices.Concat(meanings, faults) {
		f.Add(c[0])
	}
	f.Fuzz(func(t *testing.T, text string) {
		spec, err := loadText(text, 5000)
		if err == nil {
			checkWellFormed(t, spec)
		} else if located, ok := errors.AsType[*source.Error](err); !ok || source.Excerpt(located.Pos) == "" {
			t.Errorf("the error has no position: %v", err)
		}
	})
}
