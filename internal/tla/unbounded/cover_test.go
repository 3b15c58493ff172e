package unbounded

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/tla"
)

// In module M, the claim matters only after a billion steps, so no search finds that it is false.
const deep = `---- MODULE M ----
EXTENDS Naturals, FiniteSets
CONSTANTS A, B
VARIABLE n
%definitions
TypeOK == n \in Nat
Init == n = 0
Next == n' = n + 1
Inv == n = 1000000000 => (%claim)
====`

const provided = `---- MODULE Sub ----
VARIABLE n
Part == n # n
Other == TRUE
Whole == Part /\ Other
====`

func proveClaim(t *testing.T, definitions, claim, config string) *allsizes.Result {
	t.Helper()
	text := strings.NewReplacer("%definitions", definitions, "%claim", claim).Replace(deep)
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(text)}, "Sub.tla": {Data: []byte(provided)}}, "M",
		tla.Options{ConfigText: config})
	if err != nil {
		t.Fatal(err)
	}
	r, err := Prove(t.Context(), m, allsizes.Request{Solver: "z3"})
	if err != nil && (errors.Is(err, allsizes.ErrNoSolver) || strings.Contains(err.Error(), "PATH")) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	return r
}

const plain = "INIT Init NEXT Next INVARIANT Inv CONSTANTS "

func TestProofMustCoverTheConfiguredInstance(t *testing.T) {
	slowtest.Skip(t)
	const (
		sets    = "A = {a} B = {b} "
		outside = `None == CHOOSE x : x \notin {}`
	)
	for _, c := range []struct{ definitions, claim, constants, reason string }{
		{"", `A \cap B = {}`, "A = {a, b} B = {b, c}", "A and B both contain b"},
		{"", `\E a \in A : TRUE`, "A = {} B = {}", "A is empty"},
		{"", `0 \notin A`, "A = {0, 1} B = {}", "A contains 0"},
		{"", `"a" \notin A`, `A = {"a"} B = {}`, `A contains "a"`},
		{"", `A \cap DOMAIN [f |-> 1] = {}`, `A = {"f"} B = {}`, `A contains "f"`},
		{"", `[a \in A |-> 0] # <<0>>`, "A = {1} B = {}", "A contains 1"},
		{"", `{} \notin A`, "A = {{}} B = {}", "not a model value"},
		{"", `IsFiniteSet(A)`, "A <- Nat B = {}", "not a finite set"},
		{"", `A + 0 = A`, "A = {} B = {}", "not an integer"},
		{"", `A \/ ~A`, "A = 1 B = {}", "not a Boolean"},
		{`ASSUME A \notin {} /\ B \notin {}`, "A # B", "A = z B = z", "A and B are equal"},
		{`ASSUME A \notin {}`, `A \notin B`, "A = z B = {z}", "A is an element of B"},
		{`ASSUME A \notin {}`, "A # 3", "A = 3 B = {}", "A is 3"},
		{"Own == {A}", `A \notin B`, "A = a B <- Own", "the model value a is an element of B"},
		{outside, `None \notin A`, sets + "None = a", "the model value a is an element of A"},
		{outside, `None \notin A`, sets, "None has no value"},
		{outside, "A = None", "A = None B = {b} None <- B", "None <- B"},
		{"F == 1", "F = 1", sets + "F = 2", `with F = 2, the obligation "Next preserves Inv" is refuted`},
		{"F(x) == x", "F(1) = 1", sets + "F(1) = 2", "with F(1) = 2"},
		{"F(x) == TRUE\nG(H(_)) == H(1)", "G(F)", sets + "F = FALSE", "with F = FALSE"},
		{"Few == 0..9", `10 \in Nat`, sets + "Nat <- Few", "with Nat <- Few"},
		{"F == 1\nG == 2^2", "F = 1", sets + "F <- G", "cannot be translated"},
		{"Low == 5\nASSUME A \\in Nat /\\ A > Low", "A > 5", "A = 1 B = {} Low = 0", "with Low = 0"},
		{"I == INSTANCE Sub", "I!Other", sets + "Other = [Sub] FALSE", "with Other = [Sub] FALSE"},
		{"Start == n = 0 /\\ A + 0 < 3", "TRUE", "A = 3 B = {} Init <- Start", "no initial state"},
		{"Start == n = 1000000000", "n # n + 1", sets + "Inv <- Start", "with Inv <- Start"},
	} {
		r := proveClaim(t, c.definitions, c.claim, plain+c.constants)
		if got := strings.Join(r.Uncovered, "; "); r.Verdict != allsizes.Unknown || !strings.Contains(got, c.reason) ||
			r.Invariants() != nil {
			t.Errorf("%s with %s: got %s (%s), expected unknown (%s)", c.claim, c.constants, r.Verdict, got, c.reason)
		}
	}
}

func TestCoveredInstances(t *testing.T) {
	slowtest.Skip(t)
	for _, c := range []struct{ definitions, claim, constants, overrides, renamed string }{
		{"", `A \cap B = {}`, "A = {a, b} B = {c}", "", ""},
		{"", `A \cap B = {} /\ "b" \notin A`, `A = {"a"} B = {1, 2}`, "", "A B"},
		{"Many == 1..100000", `A \subseteq A \cup B`, "A <- Many B = {b}", "", "A"},
		{"Unused == 1", "TRUE", "A = {} B = {} Unused = 2 Undeclared = TRUE", "", ""},
		{`None == CHOOSE x : x \notin A`, `None \notin A`, "A = {a} B = {} None = None", "", ""},
		{"Ballot == Nat\nFew == 0..B", `\A b \in Ballot : b >= 0`, "A = {} B = 2 Ballot <- Few", "Ballot <- Few", ""},
	} {
		r := proveClaim(t, c.definitions, c.claim, plain+c.constants)
		if r.Verdict != allsizes.Proved || strings.Join(r.Overrides, " ") != c.overrides ||
			strings.Join(r.Renamed, " ") != c.renamed {
			t.Errorf("%s with %s: got %s %v, overrides %v, renamed %v", c.claim, c.constants, r.Verdict, r.Uncovered,
				r.Overrides, r.Renamed)
		}
	}
}

func TestWhatOnlyASearchEvaluates(t *testing.T) {
	slowtest.Skip(t)
	const definitions = `F == [i \in B |-> 0]
Low == n \in B
Zero == F[n] = 0
After == F[n'] = 0
Always == TRUE
Power == 2^n < 9
`
	for _, c := range []struct{ config, undefined, unexamined string }{
		{"CONSTRAINT Zero", "CONSTRAINT Zero", ""},
		{"CONSTRAINTS Zero Low", "CONSTRAINT Zero", ""},
		{"CONSTRAINTS Low Zero", "", ""},
		{"ACTION_CONSTRAINT After", "ACTION_CONSTRAINT After", ""},
		{"ACTION_CONSTRAINT After CONSTRAINT Low", "", ""},
		{"VIEW Zero", "VIEW Zero", ""},
		{"Always <- Zero CONSTRAINT Always", "CONSTRAINT Always", ""},
		{"CONSTRAINTS Low Power", "", "CONSTRAINT Power"},
		{"PROPERTY Zero", "", "PROPERTY Zero"},
	} {
		r := proveClaim(t, definitions, "TRUE", plain+"A = {} B = {0, 1} "+c.config)
		undefined := ""
		if o := r.Undefined(); o != nil {
			undefined = o.Lemma
		}
		if undefined != c.undefined || strings.Join(r.Unexamined, ", ") != c.unexamined ||
			(r.Verdict == allsizes.Proved) != (c.undefined == "") {
			t.Errorf("%s: got %s, %+v, and %q unexamined", c.config, r.Verdict, r.Evaluations, r.Unexamined)
		}
	}
}

// A value for a definition changes neither its uses in the module that provides it, nor may the proof look past it.
func TestFixedDefinitionsAreNotSplit(t *testing.T) {
	slowtest.Skip(t)
	for _, c := range [][2]string{
		{"INSTANCE Sub", "INVARIANT Whole CONSTANT Part = TRUE"},
		{"Part == TRUE\nWhole == Part /\\ Part", "INVARIANT Whole CONSTANT Whole = FALSE"},
	} {
		if r := proveClaim(t, c[0], "TRUE", plain+"A = {} B = {} "+c[1]); r.Verdict != allsizes.Refuted {
			t.Errorf("%s: got %s, expected refuted", c[1], r.Verdict)
		}
	}
}

func TestIncompleteSubscriptIsAnAssumption(t *testing.T) {
	m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(`---- MODULE M ----
VARIABLES x, y
TypeOK == x \in BOOLEAN /\ y \in BOOLEAN
Init == x = TRUE /\ y = TRUE
Next == x' = ~x /\ y' = y
Spec == Init /\ [][Next]_x
====`)}}, "M", tla.Options{ConfigText: "SPECIFICATION Spec INVARIANT TypeOK"})
	if err != nil {
		t.Fatal(err)
	}
	_, r, err := derive(m, allsizes.Request{})
	if err != nil || len(r.Assumptions) != 1 || !strings.Contains(r.Assumptions[0], "leave y unchanged") {
		t.Errorf("got %+v and %v", r, err)
	}
}

// With a bound on Nat, the step from the greatest number leaves it, so only a search shows that n stays below.
const bounded = `---- MODULE M ----
EXTENDS Naturals
CONSTANT Max
VARIABLE n
Few == 0..Max
Ballot == Nat
TypeOK == n \in Ballot
Init == n = 0
Next == n' = n + 1
Early == n < 5
Inv == %claim
====`

func TestASearchCoversBoundsOnStandardSets(t *testing.T) {
	slowtest.Skip(t)
	const small = "Max = 9 Nat <- Few CONSTRAINT Early"
	for _, c := range []struct {
		claim, config string
		want          allsizes.Status
	}{
		{"n >= 0", small, allsizes.Proved},
		{"n < 1000000", small, allsizes.Refuted},                               // true only within the bounds
		{`\A k \in Nat : k < 10`, small, allsizes.Refuted},                     // likewise
		{`n + 7 \in Nat`, small, allsizes.Unknown},                             // false only within the bounds
		{"n >= 0", "Max = 3 Nat <- Few CONSTRAINT Early", allsizes.Unknown},    // the search violates a lemma
		{"n >= 0", "Max = 1000000000 Nat <- Few", allsizes.Unknown},            // the search does not finish
		{"n >= 0", "Max = 9 Ballot <- Few CONSTRAINT Early", allsizes.Unknown}, // it may be more than a bound
	} {
		text := strings.Replace(bounded, "%claim", c.claim, 1)
		m, err := tla.Load(fstest.MapFS{"M.tla": {Data: []byte(text)}}, "M", tla.Options{ConfigText: plain + c.config})
		if err != nil {
			t.Fatal(err)
		}
		r, err := Prove(t.Context(), m, allsizes.Request{})
		if errors.Is(err, allsizes.ErrNoSolver) {
			t.Skip(err)
		} else if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != c.want || (r.Searched != nil) != (c.want == allsizes.Proved) {
			t.Errorf("%s with %s: got %s, searched %v, %v", c.claim, c.config, r.Verdict, r.Searched, r.Uncovered)
		}
	}
}
