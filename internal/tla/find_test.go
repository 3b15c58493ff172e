package tla_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/internal/tla"
)

func subjectOf(t *testing.T, body, cfg string, predicates ...string) (*found.Subject, error) {
	t.Helper()
	m, err := tla.Load(fstest.MapFS{
		"M.tla": {Data: []byte("---- MODULE M ----\n(* ==== *)\n" + body + "\n====\nnotes ====\n")},
		"M.cfg": {Data: []byte("INIT Init NEXT Next INVARIANT Safe " + cfg)},
	}, "M", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return m.LemmaSubject(t.Context(), predicates, induct.Options{Workers: 1})
}

const ballotBox = `CONSTANTS Node, Value, Quorum, Nil
VARIABLES vote, decided
n == 1
TypeOK == vote \in [Node -> Value \cup {Nil}] /\ decided \subseteq Value
Init == vote = [i \in Node |-> Nil] /\ decided = {}
Chosen(v) == \E q \in Quorum : \A i \in q : vote[i] = v
Vote(i, v) == vote[i] = Nil /\ vote' = [vote EXCEPT ![i] = v] /\ UNCHANGED decided
Decide(v) == Chosen(v) /\ decided' = decided \cup {v} /\ UNCHANGED vote
Next == \E v \in Value : Decide(v) \/ \E i \in Node : Vote(i, v)
Safe == \A v, w \in decided : v = w
Shown == [votes |-> vote]`

const ballotBoxConstants = "CONSTANTS Node = {n1, n2, n3} Value = {v1, v2} Nil = Nil Quorum = "

const majorityQuorums = ballotBoxConstants + "{{n1, n2}, {n1, n3}, {n2, n3}}"

// Each result is confirmed from its text, so these cases also show that the text parses and means the same.
func TestLemmasAreFoundForModules(t *testing.T) {
	for _, c := range []struct {
		name, body, cfg, lemma string
		predicates             []string
	}{
		{
			name: "quorums", body: ballotBox, cfg: majorityQuorums + " ALIAS Shown",
			lemma: `\A v \in Value : v \in decided => (\E q \in Quorum : (\A n2 \in q : vote[n2] = v))`,
		},
		{
			name: "named predicate", body: ballotBox, cfg: majorityQuorums, predicates: []string{"Chosen"},
			lemma: `\A v \in Value : v \in decided => Chosen(v)`,
		},
		{
			name: "messages", cfg: "CONSTANT Node = {n1, n2}", body: `CONSTANT Node
VARIABLES sent, node
TypeOK == /\ sent \in SUBSET ([type : {"ask"}, from : Node] \cup [type : {"$1"}])
          /\ node \in [Node -> [asked : BOOLEAN, done : BOOLEAN]]
Init == sent = {} /\ node = [i \in Node |-> [asked |-> FALSE, done |-> FALSE]]
Next == \E i \in Node :
  \/ sent' = sent \cup {[type |-> "ask", from |-> i]} /\ node' = [node EXCEPT ![i].asked = TRUE]
  \/ (\A j \in Node : [type |-> "ask", from |-> j] \in sent) /\ sent' = sent \cup {[type |-> "$1"]} /\ node' = node
  \/ [type |-> "$1"] \in sent /\ node' = [node EXCEPT ![i].done = TRUE] /\ sent' = sent
Safe == \A i, j \in Node : node[i].done => node[j].asked`,
			lemma: `\A n \in Node : [type |-> "ask", from |-> n] \in sent => node[n].asked`,
		},
		{
			name: "sequence, and an action that can fail", cfg: "CONSTANT Node = {n1, n2}", body: `EXTENDS Sequences, Naturals
CONSTANT Node
VARIABLES queue, busy, last
TypeOK == queue \in Seq(Node) /\ Len(queue) <= 1 /\ busy \in BOOLEAN /\ last \in Node
Init == queue = <<>> /\ busy = FALSE /\ last \in Node
Next == \/ ~busy /\ queue = <<>> /\ busy' = TRUE /\ \E i \in Node : queue' = <<i>> /\ last' = i
        \/ busy /\ last' = Head(queue) /\ queue' = Tail(queue) /\ busy' = FALSE
Safe == TRUE`,
			lemma: `busy => Len(queue) >= 1`,
		},
		{
			name: "numbers, without a type", cfg: "", body: `EXTENDS Naturals
VARIABLES x, y, z
Init == x = 0 /\ y = 0 /\ z = 0
Next == \/ x < 3 /\ x' = x + 1 /\ UNCHANGED <<y, z>>
        \/ y' = x /\ UNCHANGED <<x, z>>
        \/ z' = y /\ UNCHANGED <<x, y>>
Safe == z <= x`,
			lemma: `x >= y`,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := subjectOf(t, c.body, c.cfg, c.predicates...)
			if err != nil {
				t.Fatal(err)
			}
			for _, samples := range []int{2000, 1} { // with 1, most counterexamples come from the checker
				r, err := infer.Find(t.Context(), s.Problem, infer.Options{Samples: samples, MaxReachable: 1000})
				if err != nil {
					t.Fatal(err)
				}
				var lemmas []string
				for _, l := range r.Lemmas {
					lemmas = append(lemmas, s.TLA(l))
				}
				if r.Outcome != infer.Found || !r.Exhaustive || samples > 1 && !slices.Contains(lemmas, c.lemma) {
					t.Errorf("got %s (exhaustive: %v) with\n%s", r.Outcome, r.Exhaustive, strings.Join(lemmas, "\n"))
				}
			}
		})
	}
}

func TestTheNextSizeOfAModuleHasItsOwnQuorums(t *testing.T) {
	s, err := subjectOf(t, ballotBox, majorityQuorums)
	const larger = "Node = {n1, n2, n3, n4}, Value = {v1, v2, v3}, " +
		"Quorum = {{n1, n2, n3}, {n1, n2, n4}, {n1, n3, n4}, {n2, n3, n4}}"
	if err != nil || s.Larger != larger {
		t.Fatalf("got %+v, %v", s, err)
	}
}

func TestDisjointQuorumsGetATraceAndNoLemmas(t *testing.T) {
	s, err := subjectOf(t, ballotBox, ballotBoxConstants+"{{n1}, {n2}}", "Chosen")
	if err != nil {
		t.Fatal(err)
	}
	r, err := infer.Find(t.Context(), s.Problem, infer.Options{})
	if err != nil || r.Outcome != infer.Unsafe || r.Violated != "Safe" || len(r.Trace) != 5 || s.Larger != "" {
		t.Fatalf("got %+v, %v", r, err)
	}
	if label := s.Label(r.Trace[3].State, r.Trace[4].State); !strings.HasPrefix(label, "Decide(v") {
		t.Errorf("the last step is %q", label)
	}
}

func TestBadPredicatesAreRefused(t *testing.T) {
	for predicate, message := range map[string]string{
		"Missing":             "no such operator",
		"Chosen(Nil)":         `"Nil" is not a constant set`,
		"Chosen(Value, Node)": "expected one set for each",
		"Decide":              "expected a state",
		"vote":                "no such operator",
		"Shown":               "predicate Shown: ",
	} {
		if _, err := subjectOf(t, ballotBox, majorityQuorums, predicate); err == nil ||
			!strings.Contains(err.Error(), message) {
			t.Errorf("%s: got %v; expected %q", predicate, err, message)
		}
	}
}

// Each module is safe with three nodes, and unsafe with four.
func TestOnlyIntendedSizesAreAccused(t *testing.T) {
	const finite, two = "ASSUME IsFiniteSet(Node)", "Cardinality(s) >= 2"
	for _, c := range []struct {
		head, quorum, k string
		intended        bool
	}{
		{"", two, "k", false},
		{`ASSUME K \notin Node`, two, "k", false},
		{finite, two, "k", true},
		{"", "2 * Cardinality(s) >= Cardinality(Node)", "k", true},
		{"ASSUME Cardinality(Node) > 2 * K", "Cardinality(s) > K", "1", true},
		{"ASSUME Cardinality(Node) >= K", "Cardinality(s) >= K", "2", false},
		{finite, "Cardinality(s) * K >= 4", "2", false}, // K has to fall
		{finite, `Cardinality(s) \in K`, "{2, 3}", false},
		{finite, "Cardinality(s) >= Cardinality(K)", "{k1, k2}", false},
	} {
		s, err := subjectOf(t, "EXTENDS Naturals, FiniteSets\nCONSTANTS Node, K\n"+c.head+"\nEnough(s) == "+c.quorum+`
VARIABLES yes, split
TypeOK == yes \subseteq Node /\ split \in BOOLEAN
Init == yes = {} /\ split = FALSE
Next == \E n \in Node : yes' = yes \cup {n} /\ split' = (Enough(yes) /\ Enough(Node \ yes))
Safe == ~split`, "CONSTANTS Node = {a, b, c} K = "+c.k)
		if err != nil || s.Intended == nil {
			t.Fatalf("%+v: got no larger size, and %v", c, err)
		}
		if s.Intended() != c.intended {
			t.Errorf("%+v: got the opposite", c)
		}
	}
}

// The module is unsafe with four nodes, which only an assumption that a search ignores rules out.
func TestLargerSizesSatisfyUncheckedAssumptions(t *testing.T) {
	const inner = "---- MODULE Odd ----\nCONSTANT S\nASSUME Cardinality(S) % 2 = 1\n====\n"
	for head, want := range map[string]string{
		"AXIOM Cardinality(Node) > 2":                        "accused",
		"AXIOM Cardinality(Node) % 2 = 1":                    "not tried",
		`AXIOM \E k \in Nat : Cardinality(Node) = 2 * k + 1`: "warned",
		inner + "INSTANCE Odd WITH S <- Node":                "not tried",
		inner + "I == INSTANCE Odd WITH S <- Node":           "not tried",
		inner + "I == INSTANCE Odd WITH S <- {1}":            "accused",
		inner + "I(s) == INSTANCE Odd WITH S <- s":           "warned",
	} {
		s, err := subjectOf(t, "EXTENDS Naturals, FiniteSets\nCONSTANT Node\n"+head+`
VARIABLES yes, split
TypeOK == yes \subseteq Node /\ split \in BOOLEAN
Init == yes = {} /\ split = FALSE
Next == \E n \in Node : yes' = yes \cup {n} /\ split' = (2 * Cardinality(yes) = Cardinality(Node))
Safe == ~split`, "CONSTANTS Node = {a, b, c}")
		if err != nil {
			t.Fatal(err)
		}
		got := "not tried"
		if s.Intended != nil {
			got = map[bool]string{true: "accused", false: "warned"}[s.Intended()]
		}
		if got != want {
			t.Errorf("%s: got %s, expected %s", head, got, want)
		}
	}
}
