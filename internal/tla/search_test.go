package tla_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/source"
)

func counts(r *explorer.Result) string {
	return fmt.Sprintf("%s %d %d", r.Verdict, r.Distinct, r.Generated)
}

func labels(trace []explorer.Step) (all []string) {
	for _, s := range trace {
		all = append(all, s.Label)
	}
	return all
}

const counter = `VARIABLE x
Init == x \in {0, 9}
Next == x' = x + 1 \/ x' = x + 2
Small == x <= 3
ByTwo == x' = x + 2
Below(n) == x < n
NotFive == x # 5
NotNine == x # 9
NoJump == [][x' # 5]_x`

func TestConstraints(t *testing.T) {
	for config, want := range map[string]string{
		// The states 0 to 3 have two successors each. That 3 has only excluded ones is no deadlock.
		"CONSTRAINT Small":                         "holds 4 10",
		"CONSTRAINT Small ACTION_CONSTRAINT ByTwo": "holds 2 6",
		// Excluded states and steps are checked.
		"CONSTRAINT Small INVARIANT NotFive":                         "violated",
		"CONSTRAINT Small INVARIANT NotNine":                         "violated",
		"CONSTRAINT Small PROPERTY NoJump":                           "violated",
		"CONSTRAINT Small ACTION_CONSTRAINT ByTwo INVARIANT NotFive": "holds 2 6",
	} {
		r := check(t, counter, "INIT Init NEXT Next "+config, explorer.Options{})
		if got := counts(r); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", config, got, want)
		}
	}
}

func TestDeadlock(t *testing.T) {
	const body = `VARIABLE x Init == x = 0 Next == x < 2 /\ x' = x + 1`
	v := check(t, body, "INIT Init NEXT Next", explorer.Options{}).Violation()
	if v == nil || v.Kind != explorer.Deadlock || len(v.Trace) != 3 || !strings.Contains(v.Message, "UNCHANGED vars") {
		t.Errorf("got %+v", v)
	}
	if got := counts(check(t, body, "INIT Init NEXT Next CHECK_DEADLOCK FALSE", explorer.Options{})); got != "holds 3 3" {
		t.Error(got)
	}
}

// graphs reaches every directed graph without loops on P. Noisy also records its last edge, in a variable that nothing
// reads.
const graphs = `CONSTANT P VARIABLES edges, last
Init == edges = {} /\ last = 0
Add(p, q) == p # q /\ edges' = edges \cup {<<p, q>>} /\ UNCHANGED last
Noisy == \E p, q \in P : p # q /\ edges' = edges \cup {<<p, q>>} /\ last' = <<p, q>>
Next == \E p, q \in P : Add(p, q)
Perms == Permutations(P)
Edges == edges
Loose(p) == Cardinality({e \in edges : e[1] = p}) < 3
Sparse == /\ edges \subseteq P \X P
          /\ \A n \in P : Loose(n)
Spec == Init /\ [][Next]_edges /\ \A p, q \in P : WF_edges(Add(p, q))
Full == <>(Cardinality(edges) = 6)
Shown == [size |-> Cardinality(edges), after |-> edges', any |-> edges # {}]`

const (
	three = "CONSTANT P = {a, b, c} INIT Init "
	four  = "CONSTANT P = {a, b, c, d} INIT Init "
)

// There are 16 directed graphs on three unlabelled nodes and 218 on four (OEIS A000273).
func TestReductions(t *testing.T) {
	for config, want := range map[string]uint64{
		three + "NEXT Next":                           64,
		three + "NEXT Next SYMMETRY Perms":            16,
		four + "NEXT Next SYMMETRY Perms":             218,
		three + "NEXT Noisy":                          1 + 6*32,
		three + "NEXT Noisy VIEW Edges":               64,
		four + "NEXT Noisy VIEW Edges SYMMETRY Perms": 218,
		// Symmetry does not preserve liveness.
		"CONSTANT P = {a, b, c} SPECIFICATION Spec PROPERTY Full SYMMETRY Perms": 64,
	} {
		for _, opts := range []explorer.Options{{Workers: 1}, {Workers: 3}, {Exact: true}, {Order: explorer.DFS}} {
			if r := check(t, graphs, config, opts); r.Verdict != explorer.Holds || r.Distinct != want {
				t.Errorf("%s, %+v: got %s, want %d states", config, opts, counts(r), want)
			}
		}
	}
}

func TestViewIsInTheLedger(t *testing.T) {
	m := mustLoad(t, graphs, three+"NEXT Noisy VIEW Edges SYMMETRY Perms")
	for off, states := range map[bool]uint64{false: 16, true: 193} {
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{NoReduction: off})
		if err != nil {
			t.Fatal(err)
		}
		l := r.Ledger
		if r.Distinct != states || len(l.Reductions) != 1 || l.Reductions[0].Name != "VIEW Edges" ||
			l.Reductions[0].Used == off || (l.SymmetryTest == explorer.SymmetryComplete) == off {
			t.Errorf("reductions off: %v: %d states, %+v", off, r.Distinct, l)
		}
	}
}

func TestCounterexampleWithSymmetry(t *testing.T) {
	m := mustLoad(t, graphs, four+"NEXT Next SYMMETRY Perms INVARIANT Sparse")
	for _, opts := range []explorer.Options{{Workers: 1}, {Workers: 3}, {Order: explorer.Simulate, Walks: 20}} {
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: opts})
		if err != nil || r.Violation() == nil {
			t.Fatalf("%+v: no violation: %v", opts, err)
		}
		v := r.Violation()
		unreduced, err := explorer.Compile(m, explorer.CompileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		again, err := explorer.Replay(unreduced, labels(v.Trace), nil, func(k int, s explorer.Value) bool {
			return s.Equal(v.Trace[k].State)
		})
		if err != nil || again.Violated["Sparse"] != v.Message {
			t.Errorf("%+v: the trace does not replay: %v", opts, err)
		}
		if opts.Order == explorer.Simulate {
			continue
		}
		const message = "M.tla:10:13: Cardinality({e \\in edges : e[1] = p}) < 3 is false for n = a, p = a"
		if got := strings.Join(labels(v.Trace), " "); got != "Init Add(a, b) Add(a, c) Add(a, d)" || v.Message != message {
			t.Errorf("%+v: %s: %s", opts, got, v.Message)
		}
		if got := v.Trace[1].State.Fields[0].Value.String(); got != "{<<a, b>>}" {
			t.Errorf("edges = %s", got)
		}
	}
}

func TestAlias(t *testing.T) {
	r := check(t, graphs, four+"NEXT Next INVARIANT Sparse ALIAS Shown", explorer.Options{})
	if got := r.Violation().Trace[3].State.String(); got != "[size: 3, any: TRUE]" {
		t.Error(got)
	}
	if len(r.Ledger.Notes) != 1 || !strings.HasSuffix(r.Ledger.Notes.Texts()[0], "next state: after") {
		t.Errorf("notes: %q", r.Ledger.Notes.Texts())
	}
}

func TestLabelsAreUnique(t *testing.T) {
	m, err := explorer.Compile(mustLoad(t, `VARIABLE x Init == x = 0
Pick(n) == x = 0 /\ \E k \in 1..n, unused \in {1, 2} : x' = 10 * n + k
Next == \E n \in {1, 2} : Pick(n)`, "INIT Init NEXT Next"), explorer.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	n := explorer.NewNavigator(m)
	start, err := n.Initial()
	if err != nil {
		t.Fatal(err)
	}
	ahead, err := n.Ahead(start[0])
	if err != nil || !slices.Equal(ahead.Labels(), []string{"Pick(1)", "Pick(2)#1", "Pick(2)#2"}) {
		t.Fatalf("got %q, %v", ahead.Labels(), err)
	}
	for label, ends := range map[string]int{"Pick(2)#2": 1, "Pick(2)": 2} {
		if f, err := n.Find([]string{label}, nil); err != nil || len(f.Ends) != ends {
			t.Errorf("%s: got %+v, %v", label, f, err)
		}
	}
}

const faulty = `VARIABLES x, s
Init == x = 1 /\ s = <<5, 6>>
Step == x' = x + 1 /\ UNCHANGED s
Read == s[x] > 0 /\ Step
TypeOK == x \in DOMAIN s
Positive == s[x] > 0
Grows == [][s[x'] > 0]_x`

func TestEvaluationErrors(t *testing.T) {
	for config, want := range map[string]struct {
		where, at string
		states    int
	}{
		"NEXT Read":                     {"Read", "M.tla:6:9", 3},
		"NEXT Step INVARIANT Positive":  {"Positive", "M.tla:8:13", 3},
		"NEXT Step CONSTRAINT Positive": {"Positive", "M.tla:8:13", 2},
		"NEXT Step PROPERTY Grows":      {"Grows", "M.tla:9:13", 2},
	} {
		_, err := explorer.Check(t.Context(), mustLoad(t, faulty, "INIT Init "+config), explorer.CheckOptions{})
		e, ok := errors.AsType[*explorer.ModelError](err)
		at, located := errors.AsType[*source.Error](err)
		if !ok || !located {
			t.Fatalf("%s: got %v", config, err)
		}
		if e.Where != want.where || at.Pos.String() != want.at || len(e.Trace) != want.states || e.Stack != nil ||
			strings.Contains(err.Error(), "panic") {
			t.Errorf("%s: %v, after %q\n%s", config, err, labels(e.Trace), e.Stack)
		}
	}
}

func TestViolationPrecedesTheErrorThatItCauses(t *testing.T) {
	r := check(t, faulty, "INIT Init NEXT Step INVARIANTS TypeOK Positive PROPERTY Grows", explorer.Options{})
	if v := r.Violation(); v == nil || v.Property != "TypeOK" || len(v.Trace) != 3 {
		t.Errorf("got %+v", v)
	}
}

func TestResumeInAnotherProcess(t *testing.T) {
	for _, config := range []string{four + "NEXT Next SYMMETRY Perms", three + "NEXT Noisy"} {
		want := counts(check(t, graphs, config, explorer.Options{}))
		dir := t.TempDir()
		first := check(t, graphs, config, explorer.Options{MaxStates: 30, Checkpoints: &explorer.Checkpoints{Dir: dir}})
		resumed := false
		rest := check(t, graphs, config, explorer.Options{Checkpoints: &explorer.Checkpoints{
			Dir: dir, Resume: true, Resumed: func(explorer.Checkpoint) { resumed = true },
		}}) // with an empty table of values
		if first.Verdict != explorer.Incomplete || !resumed || counts(rest) != want {
			t.Errorf("%s: got %s and then %s, want %s", config, counts(first), counts(rest), want)
		}
	}
}

// A step's changes are logged under a mask of 32 bits.
func TestManyVariables(t *testing.T) {
	var names, init, rest []string
	for k := range 70 {
		name := fmt.Sprint("v", k)
		if names, init = append(names, name), append(init, fmt.Sprintf("%s = %d", name, k)); k != 1 && k != 65 {
			rest = append(rest, name)
		}
	}
	body := fmt.Sprintf(`VARIABLES %s Init == %s
Next == v1' \in {v1, 0} /\ v65' \in {v65, (v65 + 1) %% 5} /\ UNCHANGED <<%s>>
Kept == v33 = 33 /\ v69 = 69`, strings.Join(names, ", "), strings.Join(init, ` /\ `), strings.Join(rest, ", "))
	if r := check(t, body, "INIT Init NEXT Next INVARIANT Kept", explorer.Options{}); r.Distinct != 12 ||
		r.Verdict != explorer.Holds {
		t.Error(counts(r))
	}
}

func TestUnboundedVariableIsNamed(t *testing.T) {
	for next, want := range map[string]string{
		`x' = [x EXCEPT !.n = @ + 1]`:          "x.n has grown",
		`x' = [x EXCEPT !.s = Append(@, "a")]`: "Len(x.s) has grown",
	} {
		r := check(t, "VARIABLE x Init == x = [n |-> 0, s |-> <<>>] Next == "+next, "INIT Init NEXT Next",
			explorer.Options{MaxStates: 40})
		notes := strings.Join(r.Ledger.Notes.Texts(), "")
		if !strings.HasPrefix(notes, want) || !strings.Contains(notes, "CONSTR") {
			t.Errorf("%s: %s", next, notes)
		}
	}
}

func TestEndlessInit(t *testing.T) {
	const body = `VARIABLES x, y, z S == 1..9999 Small == z < 5
Init == x \in S /\ y \in S /\ z \in S Next == UNCHANGED <<x, y, z>>`
	r := check(t, body, "INIT Init NEXT Next", explorer.Options{Timeout: time.Second / 20})
	if r.Verdict != explorer.Incomplete || !strings.Contains(r.Reason, "time limit") {
		t.Errorf("got %s: %s", r.Verdict, r.Reason)
	}
	if got := counts(check(t, body, "INIT Init NEXT Next INVARIANT Small", explorer.Options{})); got != "violated 5 5" {
		t.Error(got)
	}
}
