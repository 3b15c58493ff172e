package eval_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/internal/base/source"
	"github.com/mcheck/mcheck/internal/tla/eval"
)

// Each expression is evaluated with N as the constant 3 and as a variable, which take different paths.
func TestExpressions(t *testing.T) {
	const defs = `
Ite(c, a, b) == IF c THEN a ELSE b
Twice(F(_), a) == F(F(a))
RECURSIVE Fold(_, _, _), Even(_), Odd(_), Pick(_, _), Last(_, _, _)
Last(g, i, n) == IF n = 0 THEN g[i] ELSE Last(g, i, n - 1)
Fold(F(_, _), base, s) == IF s = <<>> THEN base ELSE F(Head(s), Fold(F, base, Tail(s)))
Even(n) == n = 0 \/ Odd(n - 1)
Odd(n) == n # 0 /\ Even(n - 1)
Pick(n, bad) == IF n = 0 THEN "ok" ELSE IF n < 0 THEN bad ELSE Pick(n - 1, Head(<<>>))
fib[n \in Nat] == IF n < 2 THEN n ELSE fib[n - 1] + fib[n - 2]
Above(n) == {i \in Nat : i > n}
Times(n) == [i \in Int |-> i * n]
`
	for _, tc := range [][2]string{
		{`<<N + 1, N - 4, N * N, N \div 2, N % 2, -N, N < 3, N <= 3, N > 3, N >= 3>>`,
			`<<4, -1, 9, 1, 1, -3, FALSE, TRUE, FALSE, TRUE>>`},
		{`<<N = 3 \/ 1 \div 0 = 1, N = 4 /\ 1 \div 0 = 1, N = 4 => 1 \div 0 = 1, N = 3 <=> TRUE>>`,
			`<<TRUE, FALSE, TRUE, TRUE>>`},
		{`CASE N = 1 -> "a" [] N > 1 -> "b" [] N > 2 -> "c"`, `"b"`},
		{`CASE N = 1 -> "a" [] OTHER -> "z"`, `"z"`},
		{`CHOOSE i \in 1..9 : i > N`, `4`},
		{`CHOOSE <<i, j>> \in (1..N) \X (1..N) : i > j`, `<<2, 1>>`},
		{`{i * j : i, j \in 1..N}`, `{1, 2, 3, 4, 6, 9}`},
		{`Cardinality({s \in SUBSET (1..N) : 1 \in s})`, `4`},
		{`<<\A i \in 1..N, j \in 1..2 : i + j < 6, \A i \in 1..N, j \in 1..2 : i + j < 5>>`, `<<TRUE, FALSE>>`},
		{`<<\E i \in N..2 : TRUE, \E i, j \in 1..N : i * j = 6>>`, `<<FALSE, TRUE>>`},
		{`[i \in 1..N |-> i * i]`, `<<1, 4, 9>>`},
		{`LET f == [i \in 1..2, j \in 1..N |-> 10 * i + j] IN <<f[2, 3], {f[p] : p \in DOMAIN f}>>`,
			`<<23, {11, 12, 13, 21, 22, 23}>>`},
		{`\E f \in {[i \in 1..2, <<j, k>> \in {<<N, 5>>} |-> i + j * k]} : f[2, <<N, 5>>] = 17`, `TRUE`},
		{`[<<[a |-> 1, b |-> 2]>> EXCEPT ![1].a = @ + N, ![1].a = @ * 2, ![7] = 1 \div 0][1].a`, `8`},
		{`[<<<<1>>>> EXCEPT ![1] = [@ EXCEPT ![1] = @ + N]]`, `<<<<4>>>>`},
		{`<<[b |-> N, a |-> 1] \in {[a |-> 1, b |-> 3]}, <<N, 1>> \in {<<1, 3>>}, <<N, 1>> \in Nat \X Nat>>`,
			`<<TRUE, FALSE, TRUE>>`},
		{`<<N \in (1..N) \ {N}, N \in {1} \cup {N}, N \in DOMAIN <<N>>, N \in Nat \cap {N - 1}>>`,
			`<<FALSE, TRUE, FALSE, FALSE>>`},
		{`<<1>> \in UNION {[1..i -> Nat] : i \in 1..N}`, `TRUE`},
		// Arguments and definitions are evaluated only if they are needed.
		{`Ite(N = 3, 1, 1 \div 0)`, `1`},
		{`LET bad == Head(<<>>) IN IF N = 3 THEN 1 ELSE bad`, `1`},
		{`Pick(N, 1 \div 0)`, `"ok"`},
		{`LET f == [i \in 0..N |-> 6 \div i] IN f[2]`, `3`},
		// A definition is evaluated again when what it depends on changes.
		{`{LET d == i * N IN {d + j : j \in 1..2} : i \in 1..2}`, `{{4, 5}, {7, 8}}`},
		{`Twice(LAMBDA i : i * N, 2)`, `18`},
		{`SelectSeq(<<1, 5, 2, 7>>, LAMBDA i : i > N)`, `<<5, 7>>`},
		{`Fold(+, 0, <<1, 2, N>>)`, `6`},
		{`Fold(LAMBDA a, b : Fold(LAMBDA c, d : a * c + d, b, <<1, N>>), 0, <<1, 2>>)`, `12`},
		{`<<Even(N), Odd(N)>>`, `<<FALSE, TRUE>>`},
		{`LET RECURSIVE F(_) F(n) == IF n = 0 THEN {0} ELSE UNION {{i + j : j \in F(n - 1)} : i \in {0, n}} IN F(N)`,
			`{0, 1, 2, 3, 4, 5, 6}`},
		{`LET RECURSIVE F(_) F(n) == LET d == n * 2 IN IF n = 0 THEN 0 ELSE d + F(n - 1) + d IN F(N)`, `24`},
		{`fib[N * 30]`, `2880067194370816120`},
		{`LET f[i \in 1..N] == IF i = 1 THEN 1 ELSE i * f[i - 1] IN f`, `<<1, 2, 6>>`},
		{`LET f[i \in 1..N] == IF i = 1 THEN 1 ELSE Last(f, i - 1, 2) + i IN f[N]`, `6`},
		{`LET s == {i \in 1..N : 6 \div (i - 1) > 0} IN <<2 \in s, 4 \in s, {2, 3} \subseteq s, {4} \subseteq s>>`,
			`<<TRUE, FALSE, TRUE, FALSE>>`},
		{`LET g[i \in 0..N] == [j \in 0..i |-> IF j = 0 THEN i ELSE g[i][j - 1] * 2] IN <<g[N][2], g[2][1]>>`,
			`<<12, 4>>`},
		// Lazy values outlive the evaluation of their operator.
		{`LET s == <<Above(N), Above(N + 2)>> IN <<5 \in s[1], 5 \in s[2]>>`, `<<TRUE, FALSE>>`},
		{`LET s == [n \in 1..N |-> Times(n)] IN Head(Tail(s))[7] + Head(s)[7]`, `21`},
		{`[Times(N) EXCEPT ![2] = @ + 1][2]`, `7`},
		// Selecting the elements in advance must not report a failure that the search does not reach.
		{`\A k \in 1..2 : \E r \in {[a |-> i] : i \in 1..N} \cup {[b |-> 1, c |-> 1]} : r.a > 0 /\ r.a = k`, `TRUE`},
		{`{{i \in 1..N + 6 : i % 2 = 0 /\ i > k} : k \in {3, 6}}`, `{{8}, {4, 6, 8}}`},
	} {
		for _, n := range []string{"N == 3", "VARIABLE N"} {
			m := load(t, n+defs+"E == "+tc[0], eval.Options{})
			got, err := m.Value(m.expr("E"), ints(3), nil)
			if err != nil || got.Norm().String() != tc[1] {
				t.Errorf("%s: %s = %v, %v; want %s", n, tc[0], got, err, tc[1])
			}
		}
	}
}

func TestErrors(t *testing.T) {
	for _, tc := range []struct {
		text, at, message string
		detail            []string
	}{
		{
			text: "Get(s, i) == s[i + 1]\nE == \\A k \\in 1..x : Get(<<7, 8>>, k) > 0",
			at:   "s[i + 1]", message: "index 3 is out of range",
			detail: []string{"in Get, used at T.tla:4:22, with s = <<7, 8>>, i = 2", "in E, with k = 2"},
		},
		{text: "C == 1 \\div 0\nE == x + C", at: `1 \div 0`, detail: []string{"in C, used at T.tla:4:10", "in E"}},
		{text: `E == TRUE /\ x`, at: "x", message: "expected a Boolean, found 3"},
		{text: `E == x = "a"`, at: `x = "a"`, message: "cannot compare"},
		{text: `E == CASE x = 1 -> 2`, at: "CASE x = 1 -> 2", message: "no condition"},
		{text: `E == CHOOSE i \in 1..x : i > 5`, message: "no element of {1, 2, 3}"},
		{text: `E == CHOOSE i : i > x`, message: "cannot try every value of i"},
		{text: `E == \E i \in Nat : i > x`, message: "Nat"},
		{text: `E == \E <<i, j>> \in {x} : TRUE`, message: "expected a tuple of 2 elements, found 3"},
		{text: "f[i \\in 1..2] == i\nE == f[x]", at: "f[x]", message: "3 is not in the domain {1, 2}"},
		{text: `E == Assert(x = 1, <<"x is", x>>)`, message: `assertion failed: <<"x is", 3>>`},
		{text: "RECURSIVE F(_, _)\nF(n, a) == IF n = 0 THEN a ELSE F(n - 1, a)\nE == F(x, x % 0)", at: "x % 0"},
		{text: "RECURSIVE F(_)\nF(n) == F(F(n + 1))\nE == F(x)", message: "the recursion of F is more than 20000"},
		{text: "f[i \\in Int] == f[i - 1]\nE == f[x]", message: "more than 20000 calls deep"},
		{text: "RECURSIVE C\nC == C + 1\nE == C + x", message: "more than 20000 calls deep"},
		{text: "S == {i \\in Nat : 6 \\div i = 2}\nE == x - 3 \\in S", at: `6 \div i`},
		{text: `E == TLCGet("level") > x`, at: `TLCGet("level")`, message: `TLCGet("level") is not supported`},
		{text: `E == x' = 1`, message: "contains primed variables"},
	} {
		m := load(t, "VARIABLE x\nOK == x + 1 "+tc.text, eval.Options{})
		_, err := m.Value(m.expr("E"), ints(3), nil)
		e, ok := errors.AsType[*eval.Error](err)
		if !ok {
			t.Errorf("%s: got %v", tc.text, err)
			continue
		}
		if !strings.Contains(e.Message, tc.message) || tc.at != "" && e.Pos.Text() != tc.at ||
			tc.detail != nil && !slices.Equal(e.Detail(), tc.detail) ||
			e.Assertion != strings.Contains(tc.text, "Assert") {
			t.Errorf("%s: got %q at %q, %q", tc.text, e.Message, e.Pos.Text(), e.Detail())
		}
		if v, err := m.Value(m.expr("OK"), ints(3), nil); err != nil || v.Int() != 4 {
			t.Errorf("%s: afterwards, 3 + 1 = %v, %v", tc.text, v, err)
		}
	}
}

func TestRefusals(t *testing.T) {
	for text, want := range map[string]string{
		`E == [](x = 1)`:           "a temporal formula",
		"CONSTANT K\nE == x + K":   "the constant K has no value",
		`E == RandomElement(1..x)`: "RandomElement",
		"RECURSIVE F(_, _)\nF(G(_), n) == IF n = 0 THEN G(0) ELSE F(LAMBDA i : G(i + n), n - 1)\n" +
			"E == F(LAMBDA i : i, x)": "passes a new operator",
	} {
		m := load(t, "VARIABLE x\n"+text, eval.Options{})
		_, err := m.Compile(m.ref("E"))
		if e, ok := errors.AsType[*source.Error](err); !ok || e.Pos.File == nil || !strings.Contains(e.Message, want) {
			t.Errorf("%s: got %v; want %s", text, err, want)
		}
	}
}

// Inlining all of these operators would make 2^40 copies of the first.
func TestLargeExpansion(t *testing.T) {
	text := "VARIABLE x\nF0(n) == n\n"
	for i := 1; i <= 40; i++ {
		text += fmt.Sprintf("F%d(n) == IF n %% 2 = 0 THEN F%d(n + 1) ELSE F%[2]d(n + 3)\n", i, i-1)
	}
	m := load(t, text+"E == F40(x)", eval.Options{})
	if v, err := m.Value(m.expr("E"), ints(0), nil); err != nil || v.Int() != 80 {
		t.Errorf("got %v, %v; want 80", v, err)
	}
}

func TestPrintIsNotCached(t *testing.T) {
	var lines []string
	m := load(t, "VARIABLE x\nE == \\A i \\in 1..2 : PrintT(x)", eval.Options{
		Print: func(line string) { lines = append(lines, line) },
	})
	e := m.expr("E")
	for range 2 {
		_, err := m.Holds(e, ints(3), nil)
		m.must(err)
	}
	if got := strings.Join(lines, " "); got != "3 3 3 3" {
		t.Errorf("printed %q", got)
	}
}

func TestContextsShareConstants(t *testing.T) {
	m := load(t, "VARIABLE x\nS == {i \\in Nat : i % 3 = 0}\nf == [i \\in 0..99 |-> i]\nE == f[x] \\in S", eval.Options{})
	e := m.expr("E")
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			c := m.Program.NewContext()
			for i := range int64(100) {
				if got, err := c.Holds(e, ints(i), nil); err != nil || got != (i%3 == 0) {
					t.Errorf("x = %d: got %v, %v", i, got, err)
				}
			}
		})
	}
	wg.Wait()
}
