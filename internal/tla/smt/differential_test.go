package smt_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/tla"
	"github.com/mcheck/mcheck/internal/tla/smt"
)

var seeds = flag.Int("seeds", 25, "the number of random modules")

// grammar has the rules for Booleans, nodes, optional nodes, sets, integers, messages, sets of messages, sequences and
// actions. The first two rules of each do not recurse. In a rule, $v is a new bound node, and %v one that is in scope.
// No expression is undefined, so the evaluator must succeed.
var grammar = map[byte][]string{
	'B': {
		`%v \in s`, `n = 1`, `~#B`, `#B /\ #B`, `#B \/ #B`, `#B => #B`, `#B <=> #B`, `#O = #O`, `#O \in #S`, `#S = #S`,
		`#S \subseteq #S`, `#I < #I`, `#I <= #I`, `#I = #I`, `\A $v \in #S : #B`, `\E $v \in #S : #B`, `#M \in #T`,
		`#T \subseteq #T`, `IF #B THEN #B ELSE #B`, `Big(#S)`, `\E Q \in SUBSET Node : Big(Q) /\ Q \subseteq Both(#s)`,
		`\A m \in msgs : m.type = "a" => m.from \in Both(#s)`, `#Q = #Q`, `[f EXCEPT ![#N] = #O] = f`,
	},
	'N': {
		`%v`, `%v`, `IF #B THEN #N ELSE #N`, `Or(#O, #N)`, `One(#S \cup {#N})`, `<<#N, #I>>[1]`,
		`[[a |-> #N, b |-> #N] EXCEPT !.a = #N].b`,
	},
	'O': {`f[%v]`, `Nil`, `#N`, `f[#N]`, `IF #B THEN #O ELSE #O`, `[f EXCEPT ![#N] = #O][#N]`},
	's': {`s`, `{%v}`},
	'S': {
		`s`, `{%v}`, `{}`, `Node`, `#S \cup #S`, `#S \cap #S`, `#S \ #S`, `{$v \in Node : #B}`, `Image(#S) \ {Nil}`,
		`IF #B THEN #S ELSE #S`, `Senders(#T)`, `UNION {#S, #S}`, `DOMAIN f`,
	},
	'I': {
		`n`, `1`, `0`, `#I + #I`, `#I - #I`, `#I % 2`, `#I \div 2`, `Cardinality(#S)`, `Len(#Q)`, `IF #B THEN #I ELSE #I`,
		`Top(0..Abs(#I))`, `Append(#Q, #I)[1]`,
	},
	'M': {`[type |-> "a", from |-> %v]`, `[type |-> "b"]`, `IF #B THEN #M ELSE #M`, `[from |-> #N, type |-> "a"]`},
	'T': {`msgs`, `{}`, `#T \cup {#M}`, `#T \ {#M}`, `[type : {"a"}, from : #S]`},
	'Q': {`<<n>>`, `<<>>`, `Append(#Q, #I)`, `#Q \o #Q`, `Tail(<<#I>> \o #Q)`, `IF #B THEN #Q ELSE #Q`},
	'A': {
		`s' = #S /\ UNCHANGED <<f, n, msgs>>`, `f' = [f EXCEPT ![#N] = #O] /\ UNCHANGED <<s, n, msgs>>`,
		`n' = #I /\ msgs' = #T /\ UNCHANGED <<s, f>>`, `s' \in SUBSET #S /\ n' = n /\ msgs' = #T /\ f' = f`,
		`#B /\ #A`, `#A \/ #A`, `IF #B THEN #A ELSE #A`, `\E $v \in #S : #A`,
	},
}

var hole = regexp.MustCompile(`#[A-Za-z]|[$%]v`)

type generator struct {
	*rand.Rand
	rules  map[byte][]string
	serial int
}

func (g *generator) expand(symbol byte, depth int, scope []string) string {
	rules := g.rules[symbol]
	if depth <= 0 {
		rules = rules[:2]
	}
	declared := ""
	return "(" + hole.ReplaceAllStringFunc(rules[g.IntN(len(rules))], func(h string) string {
		switch h[0] {
		case '%':
			return scope[g.IntN(len(scope))]
		case '$':
			g.serial++
			declared = fmt.Sprint("v", g.serial)
			return declared
		}
		if declared != "" && (h == "#B" || h == "#A") {
			return g.expand(h[1], depth-1, append([]string{declared}, scope...))
		}
		return g.expand(h[1], depth-1, scope)
	}) + ")"
}

const randomModule = `CONSTANTS Node, Nil
VARIABLES s, f, n, msgs, moved
TypeOK == /\ s \in SUBSET Node /\ f \in [Node -> Node \cup {Nil}] /\ n \in 0..1 /\ moved \in BOOLEAN
          /\ msgs \in SUBSET ([type : {"a"}, from : Node] \cup [type : {"b"}])
Big(S) == 2 * Cardinality(S) > Cardinality(Node)
Both(S) == S \cup s
Or(a, b) == IF a = Nil THEN b ELSE a
One(S) == CHOOSE e \in S : TRUE
Abs(i) == IF i < 0 THEN -i ELSE i
Top(S) == CHOOSE i \in S : \A j \in S : j <= i
Image(S) == {f[e] : e \in S}
Senders(T) == {m.from : m \in {k \in T : k.type = "a"}}
Init == s = {} /\ f = [x \in Node |-> Nil] /\ n = 0 /\ msgs = {} /\ moved = FALSE
Next == ~moved /\ moved' = TRUE /\ \E x \in Node : %s
Lemma == \A x \in Node : %s
Goal == \A x \in Node : %s
Inductive == TypeOK /\ ~moved /\ Lemma
Stay == FALSE /\ UNCHANGED <<s, f, n, msgs, moved>>
`

// violated reports whether the evaluator finds a counterexample to an obligation with that many nodes.
func violated(t *testing.T, body string, o smt.Obligation, nodes int) bool {
	t.Helper()
	behaviours := map[smt.Kind]string{
		smt.Initial: "INIT Init NEXT Stay", smt.Preserved: "INIT Inductive NEXT Next",
		smt.Implication: "INIT Inductive NEXT Stay",
	}
	config := fmt.Sprintf("%s INVARIANT %s CHECK_DEADLOCK FALSE CONSTANTS Nil = Nil Node = {%s}",
		behaviours[o.Kind], o.Lemma, strings.Join([]string{"n1", "n2", "n3", "n4"}[:nodes], ", "))
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(module(body))}, "M.cfg": {Data: []byte(config)}}, "M",
		tla.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, body)
	}
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{Workers: 1}})
	if err != nil && !strings.Contains(err.Error(), "no initial state") {
		t.Fatalf("%v\n%s", err, body)
	}
	return err == nil && r.Violation() != nil
}

// What is proved has no counterexample under the evaluator, and what is refuted has one of the reported size.
func TestAgreesWithTheEvaluator(t *testing.T) {
	slowtest.Skip(t)
	counts := map[smt.Status]int{}
	for seed := range *seeds {
		g, x := &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 40)), rules: grammar}, []string{"x"}
		body := fmt.Sprintf(randomModule, g.expand('A', 3, x), g.expand('B', 3, x), g.expand('B', 3, x))
		r, err := prove(t, body, smt.Problem{Lemmas: []string{"Lemma"}, Goals: []string{"Goal"}},
			smt.Options{Timeout: time.Second})
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, body)
		}
		for _, o := range r.Obligations {
			counts[o.Status]++
			for nodes := 1; nodes <= 2+seed%10/9 && o.Status == smt.Proved; nodes++ {
				if violated(t, body, o, nodes) {
					t.Errorf("seed %d: %+v is false with %d nodes\n%s", seed, o, nodes, body)
				}
			}
			if o.Status == smt.Refuted && !violated(t, body, o, strings.Count(o.Model[0], "Node_")) {
				t.Errorf("seed %d: %+v has no counterexample\n%s", seed, o, body)
			}
		}
	}
	t.Log(counts)
	if counts[smt.Proved] < 2**seeds || counts[smt.Refuted] < *seeds/2 || counts[smt.Unknown] > *seeds/2 {
		t.Errorf("the outcomes are too uneven to show much: %v", counts)
	}
}
