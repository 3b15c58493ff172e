package atoms_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/atoms"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/ir"
)

// Every type-correct state is initial.
const module = `---- MODULE M ----
EXTENDS Naturals
CONSTANTS Node, n1, n2
VARIABLES up, role, msgs
TypeOK == up \in BOOLEAN /\ role \in [Node -> {"idle", "busy"}] /\ msgs \in SUBSET [type : {"ask"}, from : Node]
Next == UNCHANGED <<up, role, msgs>>
Busy(n) == role[n] = "busy" /\ up
`

func vocabulary(t *testing.T, definitions string, named ...string) (*atoms.Vocabulary, atoms.Input, error) {
	t.Helper()
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(module + definitions + "\n====")}}, "M",
		tla.Options{ConfigText: "INIT TypeOK NEXT Next CONSTANTS Node = {n1, n2} n1 = n1 n2 = n2"})
	if err != nil {
		t.Fatal(err)
	}
	typeOK := &ir.Apply{Def: m.Spec.Names["TypeOK"]}
	in := atoms.Input{
		Spec: m.Spec, Program: m.Program, Names: m.Names, Uses: []ir.Expr{typeOK}, Type: typeOK, Predicates: named,
	}
	initial, err := m.Program.CompileInit(typeOK)
	if err == nil {
		err = m.Program.NewContext().Initial(initial, func(s eval.State) bool {
			in.Samples = append(in.Samples, &atoms.State{Values: slices.Clone(s)})
			return true
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	v, err := atoms.New(in)
	return v, in, err
}

// The text of each predicate, and of its negation, means what its Go function computes.
func TestPhrasesAgreeWithTheEvaluator(t *testing.T) {
	v, _, err := vocabulary(t, "", "Busy")
	if err != nil {
		t.Fatal(err)
	}
	type ground struct {
		predicate int
		args      []int
		not       bool
	}
	var grounds []ground
	var phrases []string
	for k, p := range v.Predicates {
		for element, name := range []string{"n1", "n2"} {
			for _, not := range []bool{false, true} {
				grounds = append(grounds, ground{k, slices.Repeat([]int{element}, len(p.Params)), not})
				phrases = append(phrases, v.Phrase(k, slices.Repeat([]string{name}, len(p.Params)), not))
			}
		}
	}
	for _, expected := range []string{"~up", `role[n2] = "busy"`, "Busy(n1)"} {
		if !slices.Contains(phrases, expected) {
			t.Errorf("%s is not among %q", expected, phrases)
		}
	}
	v, in, _ := vocabulary(t, "All == <<"+strings.Join(phrases, ", ")+">>", "Busy")
	all, err := in.Program.Compile(in.Spec.Names["All"].Body)
	if err != nil {
		t.Fatal(err)
	}
	context := in.Program.NewContext()
	for _, s := range in.Samples {
		values, err := context.Value(all, s.Values, nil)
		if err != nil {
			t.Fatal(err)
		}
		for k, g := range grounds {
			if got := v.Predicates[g.predicate].Holds(s, g.args) != g.not; got != values.At(k).Bool() {
				t.Fatalf("%s is %t in %v", phrases[k], got, s.Values)
			}
		}
	}
}

func TestMutationsReachEveryStateAndKeepTheirOrigin(t *testing.T) {
	v, in, err := vocabulary(t, "")
	if err != nil {
		t.Fatal(err)
	}
	unseen := map[uint64]bool{}
	for _, s := range in.Samples {
		unseen[atoms.Key(s)] = true
	}
	if len(unseen) != 2*4*4 {
		t.Fatalf("got %d keys, expected one for each of 32 states", len(unseen))
	}
	random, s := rand.New(rand.NewPCG(1, 1)), in.Samples[0]
	for range 2000 {
		before, next := atoms.Key(s), v.Mutate(s, random)
		if atoms.Key(s) != before {
			t.Fatal("Mutate changed its argument")
		}
		if next != nil {
			s = next
			delete(unseen, atoms.Key(s))
		}
	}
	if len(unseen) > 0 {
		t.Errorf("%d states were never reached", len(unseen))
	}
}

func TestNamedPredicatesAreChecked(t *testing.T) {
	for request, expected := range map[string]string{
		"Bussy": "no such operator", "Busy(Nodes)": "not a constant set", "Busy(Node, Node)": "one set for each",
	} {
		if _, _, err := vocabulary(t, "", request); err == nil || !strings.Contains(err.Error(), expected) {
			t.Errorf("%s: got %v, expected %q", request, err, expected)
		}
	}
}
