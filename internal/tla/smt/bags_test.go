package smt_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/tla/smt"
)

const mail = `CONSTANT Node
VARIABLES net, asked
TypeOK == asked \subseteq Node
Init == net = EmptyBag /\ asked = {}
Ask(n) == n \notin asked /\ asked' = asked \cup {n} /\ net' = net (+) SetToBag({n})
Take(n) == BagIn(n, net) /\ net' = net (-) SetToBag({n}) /\ UNCHANGED asked
Next == \E n \in Node : Ask(n) \/ Take(n)
Asked == BagToSet(net) \subseteq asked
`

func TestLemmasAboutABag(t *testing.T) {
	for lemma, holds := range map[string]bool{
		`IsABag(net)`: true, `\A n \in Node : CopiesIn(n, net) <= 1`: true, `net \sqsubseteq SetToBag(asked)`: true,
		`net = SetToBag(asked)`: false, `BagCardinality(net) <= 1`: false, `\A n \in Node : CopiesIn(n, net) = 0`: false,
	} {
		r := mustProve(t, mail+"Lemma == "+lemma, smt.Problem{Lemmas: []string{"Asked", "Lemma"}})
		refuted := false
		for _, o := range r.Obligations {
			refuted = refuted || o.Status == smt.Refuted
		}
		if r.Proved() != holds || refuted == holds {
			t.Errorf("%s: proved %t, refuted %t; failures: %v", lemma, r.Proved(), refuted, failures(r))
		}
	}
}

// A function that can have a count of 0 is no bag, although its first value is one.
func TestOnlyTheOperatorsOfBagsGiveTheTypeOfABag(t *testing.T) {
	for _, next := range []string{`[net EXCEPT ![n] = 0]`, `[k \in {n} |-> 0]`} {
		r := proveUntyped(t, `CONSTANT Node VARIABLE net Inv == TRUE Init == net = SetToBag(Node)
Next == \E n \in DOMAIN net : net' = `+next, 0)
		if !r.Proved() {
			t.Errorf("%s: inferred %q, failures %q", next, r.Inferred, failures(r))
		}
	}
}

func TestAnOperatorOfBagsNeedsABag(t *testing.T) {
	const operation = `BagToSet(IF x = 1 THEN 1 ELSE EmptyBag) = {}`
	if agree(t, "TRUE", operation, "TRUE") || !agree(t, "x # 1", operation, "TRUE") {
		t.Error("expected a proof only with the guard")
	}
}

// bagModule has a bag g that has up to two copies of each node.
const bagModule = `CONSTANTS Node, Nil
VARIABLES s, f, moved
TypeOK == s \in SUBSET Node /\ f \in [Node -> 0..2] /\ moved \in BOOLEAN
g == [k \in {j \in Node : f[j] > 0} |-> f[k]]
Init == s = {} /\ f = [x \in Node |-> 0] /\ moved = FALSE
Next == ~moved /\ moved' = TRUE /\ f' = f /\ \E x \in Node : s' = %s
Lemma == \A x \in Node : %s
Goal == \A x \in Node : %s
Inductive == TypeOK /\ ~moved /\ Lemma
Stay == FALSE /\ UNCHANGED <<s, f, moved>>
`

// bagGrammar has the rules for Booleans, sets, integers and bags; see grammar.
var bagGrammar = map[byte][]string{
	'B': {
		`BagIn(%v, g)`, `g \sqsubseteq SetToBag(s)`, `~#B`, `#B \/ #B`, `#G = #G`, `#G \sqsubseteq #G`, `BagIn(%v, #G)`,
		`IsABag(#G)`, `#I <= #I`, `#I = #I`, `#S = #S`, `\A $v \in #S : #B`, `BagCardinality(#G) <= 1`,
	},
	'S': {`s`, `{%v}`, `BagToSet(#G)`, `DOMAIN #G`},
	'I': {`CopiesIn(%v, g)`, `1`, `CopiesIn(%v, #G)`, `#I + #I`},
	'G': {`g`, `SetToBag({%v})`, `EmptyBag`, `SetToBag(#S)`, `#G (+) #G`, `#G (-) #G`, `IF #B THEN #G ELSE #G`},
}

func TestBagsAgreeWithTheEvaluator(t *testing.T) {
	slowtest.Skip(t)
	counts := map[smt.Status]int{}
	for seed := range *seeds {
		g, x := &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 41)), rules: bagGrammar}, []string{"x"}
		body := fmt.Sprintf(bagModule, g.expand('S', 2, x), g.expand('B', 3, x), g.expand('B', 3, x))
		r, err := prove(t, body, smt.Problem{Lemmas: []string{"Lemma"}, Goals: []string{"Goal"}},
			smt.Options{Timeout: time.Second})
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, body)
		}
		for _, o := range r.Obligations {
			counts[o.Status]++
			if o.Status == smt.Proved && (violated(t, body, o, 1) || violated(t, body, o, 2)) {
				t.Errorf("seed %d: %+v is false\n%s", seed, o, body)
			}
			if o.Status == smt.Refuted && !violated(t, body, o, strings.Count(o.Model[0], "Node_")) {
				t.Errorf("seed %d: %+v has no counterexample\n%s", seed, o, body)
			}
		}
	}
	if counts[smt.Proved] < 2**seeds || counts[smt.Refuted] < *seeds/2 || counts[smt.Unknown] > *seeds/2 {
		t.Errorf("the outcomes are too uneven to show much: %v", counts)
	}
}
