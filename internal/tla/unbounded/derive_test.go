package unbounded

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla"
)

const module = `---- MODULE M ----
EXTENDS Naturals
CONSTANTS Node, Boss, None, Limit, Mode, Fast
VARIABLE x
Count == Nat
Few == 0..Limit
TypeInvariant == x \in Count
Start == x = 0
Step == x' = x + 2
Safe == Start /\ [][Step]_x
Spec == Safe /\ WF_x(Step)
Inline == x = 0 /\ [][Step]_x
Even == x % 2 = 0
Small == x <= Limit
NotOne == x # 1
Both == Even /\ NotOne
Inv == TypeInvariant /\ Both
Mixed == Even /\ x # 3
Grows == [][x' > x]_x
====`

const constants = ` CONSTANTS Node = {n1, n2} Boss = n1 None = None Limit = 3 Mode = "a" Fast = TRUE Count <- Few`

func load(t *testing.T, config string) *tla.Module {
	t.Helper()
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(module)}}, "M", tla.Options{ConfigText: config + constants})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestBoundsAreNoHypotheses(t *testing.T) {
	p, r, err := derive(load(t, "SPECIFICATION Spec INVARIANT Even CONSTRAINT Small PROPERTY Grows"), allsizes.Request{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range [][2]string{
		{p.Init + " " + p.Next + " " + p.TypeOK, "Start Step TypeInvariant"},
		{fmt.Sprint(slices.Sorted(maps.Keys(p.Fixed))), "[Fast Mode None]"},
		{strings.Join(r.Ignored, "; "), "Node = {n1, n2}; Boss = n1; Limit = 3; Count <- Few; CONSTRAINT Small"},
		{fmt.Sprint(r.NotCovered), "[Grows]"},
		{p.Spec.Names["Count"].Body.Pos().Text(), "Nat"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %s, expected %s", c[0], c[1])
		}
	}
}

func TestLemmasAndGoals(t *testing.T) {
	for _, c := range []struct {
		config   string
		req      allsizes.Request
		expected string // lemmas, steps and goals, or an error
	}{
		{"INVARIANTS TypeInvariant NotOne", allsizes.Request{}, "[NotOne] [] []"},
		{"INVARIANT NotOne", allsizes.Request{Lemmas: []string{"Even", "Even"}}, "[Even] [] [NotOne]"},
		{"INVARIANTS Both Small", allsizes.Request{Declared: true}, "[Even NotOne] [] [Small]"},
		{"INVARIANT Small", allsizes.Request{Lemmas: []string{"Mixed"}, Steps: []string{"Both"}},
			"[Mixed] [Even NotOne] [Small]"},
		{"", allsizes.Request{}, "nothing to prove"},
		{"", allsizes.Request{Lemmas: []string{"Odd"}}, "module M does not define Odd"},
		{"", allsizes.Request{Lemmas: []string{"Step"}}, "Step is not a state predicate"},
	} {
		p, _, err := derive(load(t, "INIT Start NEXT Step "+c.config), c.req)
		got := fmt.Sprint(p.Lemmas, p.Steps, p.Goals)
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.expected) {
			t.Errorf("%q with %+v: got %s, expected %s", c.config, c.req, got, c.expected)
		}
	}
	_, _, err := derive(load(t, "SPECIFICATION Inline INVARIANT Even"), allsizes.Request{})
	if err == nil || !strings.Contains(err.Error(), "use INIT and NEXT") {
		t.Errorf("an initial predicate without a name: got %v", err)
	}
}
