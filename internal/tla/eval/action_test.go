package eval_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/tla/eval"
)

const actionDefs = `VARIABLES x, y
vars == <<<<x>>, y>>
Inc(v) == v' = v + 1
Send(old, new) == new = old + 10
Guarded(A) == x = 1 /\ A
RECURSIVE Count(_, _), Sum(_)
Count(v, n) == IF n = 0 THEN FALSE ELSE v = n \/ Count(v, n - 1)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
`

// steps lists next-state relations and their successors of x = 1, y = 2, with duplicates as TLC generates them.
var steps = [][2]string{
	{`x' = 5 /\ y' = x' + 1`, "5,6"},
	{`x' \in 1..3 /\ x' = 2 /\ UNCHANGED y`, "2,2"},
	{`x' = 2 /\ x' \in {1, 3} /\ UNCHANGED y`, ""},
	{`x' \in {1, 2} /\ UNCHANGED vars`, "1,2"},
	{`UNCHANGED vars /\ x' = 2`, ""},
	{`x' \in 0..3 /\ y' \in 0..3 /\ UNCHANGED (x + y) /\ x' > 1`, "2,1 3,0"},
	{`Inc(x) /\ Send(y, y')`, "2,12"},
	{`Guarded(Inc(x) \/ x' = 7) /\ y' = y`, "2,2 7,2"},
	{`x' \in {1, 2} /\ LET d == x' * 2 IN y' = d + d`, "1,4 2,8"},
	{`LET d == x' * 2 IN x' \in {1, 2} /\ y' = d + d`, "1,4 2,8"},
	{`LET d == x * 2 IN x' = d + 1 /\ y' = d'`, "3,6"},
	{`x' \in {2, 3} /\ y' = Sum(x)' + Sum(x')`, "2,6 3,12"},
	{`Count(x', 2) /\ Count(y', 2)`, "1,1 1,2 2,1 2,2"},
	{`IF x = 1 THEN x' \in {3, 4} /\ y' = 0 ELSE FALSE`, "3,0 4,0"},
	{`y' = 0 /\ CASE x = 0 -> x' = 0 [] x = 1 -> x' = 9 [] OTHER -> x' = 5`, "9,0"},
	{`(x = 1 => x' = 4) /\ (x = 2 => x' = 5) /\ y' = y`, "4,2"},
	{`[x' = 2 /\ y' = 2]_vars`, "1,2 2,2"},
	{`<<x' \in {1, 2} /\ y' = 2>>_vars`, "2,2"},
	// Every true disjunct and every witness counts,
	{`(x = 1 \/ y = 2 \/ y = 3) /\ UNCHANGED vars`, "1,2 1,2"},
	{`(\E i \in 1..3 : i > x) /\ (x = 1 \/ y = 2) /\ UNCHANGED vars`, "1,2 1,2 1,2 1,2"},
	{`(\A i \in 1..2 : \E j \in 1..3 : j >= i) /\ x' = 0 /\ y' = 0`, "0,0 0,0 0,0 0,0 0,0 0,0"},
	{`Guarded(x = 1 \/ y = 2) /\ UNCHANGED vars`, "1,2 1,2"},
	{`LET f[i \in 0..2] == IF i = 0 THEN TRUE ELSE f[i - 1] \/ x = 1 IN f[2] /\ x' = 0 /\ y' = 0`, "0,0 0,0 0,0"},
	// except inside a value, and once all variables are assigned.
	{`~~(x = 1 \/ y = 2) /\ UNCHANGED vars`, "1,2"},
	{`UNCHANGED vars /\ (x = 1 \/ y = 2) /\ \E i \in 1..3 : i >= x'`, "1,2"},
	{`x' = 1 /\ (x = 1 \/ y = 2) /\ y' = 2 /\ (x' = 1 \/ 1 \div 0 = 1)`, "1,2 1,2"},
	{`LET f[i, j \in 1..2] == x' \in {i, j + 4} IN f[1, 2] /\ y' = 0`, "1,0 6,0"},
	// \A is a conjunction of actions.
	{`\A i \in 1..2 : \E j \in {i, i + 5} : IF i = 1 THEN x' = j ELSE y' = j`, "1,2 1,7 6,2 6,7"},
	{`(\A i \in {} : x' = 1) /\ UNCHANGED vars`, "1,2"},
	{`(\A i, j \in 1..2 : x' \in {i + j, 9}) /\ y' = 0`, "9,0"},
	{`x' = (ENABLED (x' \in 1..3 /\ x' > y)) /\ y' = (ENABLED (x' \in 1..2 /\ x' > y))`, "TRUE,FALSE"},
	{`x' \in 1..3 /\ y' = 0 /\ (ENABLED (x > 2 /\ y' = 1))'`, "3,0"},
}

func TestSuccessors(t *testing.T) {
	for _, tc := range append(slices.Clone(steps), [][2]string{
		// TLC 1.7.4 does not generate states from these.
		{`x' \subseteq {1} /\ y' = 0`, "{1},0 {},0"},
		{`(x' \in {2, 3} /\ y' = y) \cdot (y' = x * y /\ UNCHANGED x)`, "2,4 3,6"},
		// A conjunct beside a composition is about the last state, not the one in between, wherever it stands.
		{`UNCHANGED y /\ ((x' = 5 /\ y' = 0) \cdot (x' = x + y))`, "5,2"},
		{`((x' = 5 /\ y' = 0) \cdot (x' = x + y)) /\ UNCHANGED y`, "5,2"},
	}...) {
		m := load(t, actionDefs+"Next == "+tc[0], eval.Options{})
		actions := m.actions()
		for range 2 {
			if got, err := m.successors(actions, ints(1, 2)); err != nil || got != tc[1] {
				t.Errorf("%s: got %q, %v; want %q", tc[0], got, err, tc[1])
			}
		}
		// As a predicate on steps, the relation holds for its successors only.
		if strings.ContainsAny(tc[1], "T{") {
			continue
		}
		e := m.expr("Next")
		for i := range int64(13 * 13) {
			next := ints(i/13, i%13)
			want := slices.Contains(strings.Fields(tc[1]), show(next))
			if got, err := m.Holds(e, ints(1, 2), next); err != nil || got != want {
				t.Errorf("%s: the step to %s: got %v, %v", tc[0], show(next), got, err)
			}
		}
	}
}

func TestActionErrors(t *testing.T) {
	for text, want := range map[string]string{
		"A == x' = 1\nNext == A":                                      "T.tla:10:1: the action A does not give a value to y'",
		`Next == y' = x' /\ x' = 1`:                                   "T.tla:10:14: x' is used before it has a value",
		`Next == x' \in Nat /\ y' = 1`:                                "T.tla:10:9: cannot enumerate Nat",
		`Next == (x = 1 \/ x) /\ x' = 1`:                              "T.tla:10:19: expected a Boolean, found 1",
		`Next == (\A i \in 1..40 : x = 1 \/ y = 2) /\ UNCHANGED vars`: "more than 4194304 states",
	} {
		m := load(t, actionDefs+text, eval.Options{})
		if _, err := m.successors(m.actions(), ints(1, 2)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v; want %s", text, err, want)
		}
	}
}

func TestInitial(t *testing.T) {
	for text, want := range map[string]string{
		`x \in 1..2 /\ y \in x..2`:                         "1,1 1,2 2,2",
		`LET d == x * 2 IN x \in 1..2 /\ y = d + d`:        "1,4 2,8",
		`(TRUE \/ TRUE) /\ Send(1, x) /\ y = Sum(x - 8)`:   "11,6 11,6",
		`x = 1 /\ y \in 1..3 /\ (y = 1 \/ y < 3)`:          "1,1 1,2",
		`x \in 1..2 /\ y = ENABLED (x' = x + 1 /\ x' = 2)`: "1,TRUE 2,FALSE",
		`x = 1`:          "the initial predicate does not give a value to y;",
		`y = x /\ x = 1`: "x is used before it has a value",
	} {
		states, err := load(t, actionDefs+"Init == "+text, eval.Options{}).initial()
		var got []string
		for _, s := range states {
			got = append(got, show(s))
		}
		if err != nil && !strings.Contains(err.Error(), want) || err == nil && strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, %v; want %s", text, got, err, want)
		}
	}
}

func TestNamesAndArguments(t *testing.T) {
	m := load(t, actionDefs+`
A(i, j) == x' = i /\ y' = j
B(i, bad) == (i = 1 /\ UNCHANGED vars) \/ (x' = 0 /\ y' = i)
Both(i) == A(i, x) \/ B(i, 1 \div 0)
Next == (\E i \in 1..y : Both(i)) \/ A(7, x') \/ (x' = 8 /\ y' = 8)`, eval.Options{})
	var got []string
	for _, a := range m.actions() {
		list, err := m.Steps(a, ints(1, 2))
		m.must(err)
		for _, s := range list {
			got = append(got, fmt.Sprintf("%s(%s) %s", a.Name, show(s.Args), show(after(ints(1, 2), s))))
		}
	}
	want := []string{
		"A(1,1) 1,1", "A(2,1) 2,1", "A(7,7) 7,7",
		`B(1,"1 \\div 0") 1,2`, `B(1,"1 \\div 0") 0,1`, `B(2,"1 \\div 0") 0,2`, "Next() 8,8",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestInstances(t *testing.T) {
	m := load(t, `VARIABLES x, y
---- MODULE Counter ----
VARIABLE n
Inc == n < 4 /\ n' = n + 1
Can == ENABLED <<Inc>>_n
CanStay == ENABLED <<UNCHANGED n>>_n
CanGrow == ENABLED (n' = 7 /\ (n + 1)' = 8)
====
X == INSTANCE Counter WITH n <- x
Sum == INSTANCE Counter WITH n <- x + y
Zero == INSTANCE Counter WITH n <- 0
Next == X!Inc /\ y' \in 0..3 /\ Sum!Inc
E == <<X!Can, Sum!Can, Sum!CanStay, Zero!CanGrow, ENABLED <<y' = y>>_<<x, y>>, ENABLED <<y' = y>>_y>>`, eval.Options{})
	if got, err := m.successors(m.actions(), ints(1, 2)); err != nil || got != "2,2" {
		t.Errorf("got %q, %v", got, err)
	}
	e := m.expr("E")
	for y, want := range map[int64]string{
		2: "<<TRUE, TRUE, FALSE, TRUE, TRUE, FALSE>>",
		3: "<<TRUE, FALSE, FALSE, TRUE, TRUE, FALSE>>",
	} {
		if got, err := m.Value(e, ints(1, y), nil); err != nil || got.String() != want {
			t.Errorf("y = %d: got %v, %v; want %s", y, got, err, want)
		}
	}
}
