package explorer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// toAndFro never gets anywhere.
func toAndFro(p spec.Property[vertex]) spec.Model[vertex] {
	return system{init: []int{0}, acts: []act{{"Go", [][2]int{{0, 1}, {1, 0}}}}, fair: []spec.Fairness{spec.WF("Go")}, property: p}.model()
}

func TestMessages(t *testing.T) {
	for _, tt := range []struct {
		property spec.Property[vertex]
		want     string
	}{
		{spec.Eventually("P", at(7)), "P is never true"},
		{spec.AlwaysEventually("P", at(7)), "P is never true from state 0 on"},
		{spec.EventuallyAlways("P", at(0)), "P is false infinitely often: in state 1 of the loop"},
		{spec.Temporal("P", spec.LeadsTo(is("one", 1), is("x = 7", 7))),
			"one is true in state 1, but x = 7 is never true from then on"},
		{spec.Temporal("P", spec.Box(is("zero", 0))), "[]zero is false for this behaviour: zero is false in state 1"},
		{
			spec.Temporal("P", spec.And(spec.Diamond(is("one", 1)), spec.Diamond(is("seven", 7)), spec.Box(is("zero", 0)))),
			"seven is never true from state 0 on",
		},
		{
			spec.Temporal("P", spec.And(
				spec.LeadsTo(is("zero", 0), is("one", 1)), spec.LeadsTo(is("one", 1), is("seven", 7)))),
			"one is true in state 1, but seven is never true from then on",
		},
		{
			spec.Temporal("P", spec.And(spec.Diamond(is("one", 1)), spec.Box(spec.Implies(is("one", 1), is("seven", 7))))),
			`<>one /\ [](one => seven) is false for this behaviour: one => seven is false in state 1`,
		},
	} {
		r := live(t, toAndFro(tt.property), explorer.CheckOptions{})
		if v := r.Violation(); v == nil || v.Kind != explorer.Liveness || v.Message != tt.want {
			t.Errorf("%+v, want %q", v, tt.want)
		}
	}
}

// TestVacuous: a property that holds because a premise is never true is told from one that says
// something.
func TestVacuous(t *testing.T) {
	always := func(f spec.Formula[vertex]) spec.Formula[vertex] { return spec.Box(spec.Diamond(f)) }
	zero, one, seven := is("zero", 0), is("one", 1), is("seven", 7)
	for _, tt := range []struct {
		claim spec.Formula[vertex]
		want  string
	}{
		{spec.Implies(always(seven), spec.Diamond(one)), "vacuous: its premise []<>seven is never true"},
		{spec.Implies(always(zero), spec.Diamond(one)), ""},
		{spec.Implies(spec.Diamond(spec.Box(zero)), spec.Diamond(seven)), "vacuous: its premise <>[]zero is never true"},
		// by fairness
		{spec.Box(spec.Implies(seven, one)), "vacuous: its premise seven is never true"},
		{spec.And(spec.Diamond(one), spec.Box(spec.Implies(one, spec.Implies(zero, seven)))),
			"vacuous: its premise zero is never true"},
		{spec.LeadsTo(zero, one), ""},
		{spec.LeadsTo(seven, one), "vacuous: seven is false in every reachable state"},
		{spec.LeadsTo(spec.Taken[vertex]("Go"), one), ""},
		{spec.LeadsTo(spec.StepPred("leap", func(_, new *vertex) bool { return new.At == 7 }), one),
			"vacuous: its premise <<leap>> is never true"},
		{spec.Diamond(one), ""},
	} {
		m := toAndFro(spec.Temporal("P", tt.claim))
		m.Fairness = []spec.Fairness{spec.WF()}
		r := live(t, m, explorer.CheckOptions{})
		if got := r.Ledger.Temporal[0]; got.Verdict != explorer.Holds || got.Why != tt.want {
			t.Errorf("%s: %s, %q, want that it holds, %q", got.Formula, got.Verdict, got.Why, tt.want)
		}
	}
}

// What is not asked for is not checked, and the result says so.
func TestTemporalPropertiesAreAskedFor(t *testing.T) {
	m := toAndFro(spec.Eventually("Far", at(7)))
	m.Properties = append(m.Properties, spec.Invariant("Fine", func(*vertex) error { return nil }), spec.EventuallyAlways("Zero", at(0)))
	for _, tt := range []struct {
		options explorer.CheckOptions
		want    explorer.Verdict
		checked []explorer.Verdict // Far, Zero; in the order of the ledger
	}{
		{explorer.CheckOptions{}, explorer.Holds, []explorer.Verdict{"", ""}},
		{explorer.CheckOptions{Properties: []string{"Fine"}}, explorer.Holds, []explorer.Verdict{"", ""}},
		{explorer.CheckOptions{Properties: []string{"Zero"}}, explorer.Violated, []explorer.Verdict{explorer.Violated, ""}},
		{explorer.CheckOptions{Liveness: true}, explorer.Violated, []explorer.Verdict{explorer.Violated, ""}},
		{explorer.CheckOptions{Liveness: true, Options: explorer.Options{Continue: true}}, explorer.Violated, []explorer.Verdict{explorer.Violated, explorer.Violated}},
	} {
		r, err := explorer.Check(t.Context(), m, tt.options)
		if err != nil {
			t.Fatal(err)
		}
		var checked []explorer.Verdict
		for _, s := range r.Ledger.Temporal {
			checked = append(checked, s.Verdict)
			if s.Verdict == "" && s.Why == "" {
				t.Errorf("%s was not checked, and nothing says why", s.Name)
			}
		}
		if r.Verdict != tt.want || !slices.Equal(checked, tt.checked) {
			t.Errorf("%+v: %s, %q, want %s, %q", tt.options, r.Verdict, checked, tt.want, tt.checked)
		}
	}
}

func TestSafetyComesFirst(t *testing.T) {
	m := toAndFro(spec.Eventually("Far", at(7)))
	m.Properties = append(m.Properties, spec.Invariant("Zero", func(s *vertex) error {
		if s.At != 0 {
			return fmt.Errorf("at %d", s.At)
		}
		return nil
	}))
	r := live(t, m, explorer.CheckOptions{})
	if len(r.Violations) != 1 || r.Violation().Property != "Zero" || r.Ledger.Temporal[0].Verdict != "" {
		t.Errorf("%d violations, the first of %s; %v", len(r.Violations), r.Violation().Property, r.Ledger.Temporal)
	}
	r = live(t, m, explorer.CheckOptions{Options: explorer.Options{Continue: true}})
	if len(r.Violations) != 2 || r.Violations[0].Property != "Zero" || r.Violations[1].Property != "Far" {
		t.Errorf("%d violations, want Zero and Far", len(r.Violations))
	}
}

// A run that was cut short can refute a temporal property, but cannot show that it holds.
func TestLivenessNeedsAllStates(t *testing.T) {
	m := plane(nil)
	m.Properties = []spec.Property[grid]{spec.Eventually("Far", func(s *grid) bool { return s.X == 1000 })}
	limited := explorer.CheckOptions{Options: explorer.Options{MaxStates: 100}, Liveness: true}
	if r, err := explorer.Check(t.Context(), m, limited); err != nil || r.Verdict != explorer.Violated {
		t.Errorf("without fairness, the initial state may stutter forever: got %+v, %v", r, err)
	}
	m.Properties = []spec.Property[grid]{spec.Eventually("Near", func(s *grid) bool { return s.X == 0 })}
	for _, o := range []explorer.Options{{MaxDepth: 9}, {MaxStates: 100}, {Timeout: 30 * time.Millisecond}, {Memory: 1 << 20}} {
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: o, Liveness: true})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != explorer.Incomplete || r.Ledger.Temporal[0].Verdict != "" || r.Ledger.Temporal[0].Why != r.Reason {
			t.Errorf("%+v: %s, %+v", o, r.Verdict, r.Ledger.Temporal)
		}
	}
}

// What a bound refuses does not happen, even if another action leads there.
func TestLivenessOfRefusedSteps(t *testing.T) {
	leave := func(s *vertex) bool {
		leaves := s.At == 0
		s.At = 1
		return leaves
	}
	m := spec.Model[vertex]{
		Name: "shadow", Init: spec.Only(vertex{}), AllowDeadlock: true, Fairness: []spec.Fairness{spec.WF("Leave")},
		Actions: []spec.Action[vertex]{
			spec.Do("Refused", leave).Bound("never", func(*vertex) bool { return false }),
			spec.Do("Leave", leave),
		},
		Properties: []spec.Property[vertex]{
			spec.Temporal("Happens", spec.Diamond(spec.Taken[vertex]("Refused"))),
			spec.Temporal("Never", spec.Box(spec.Not(spec.Taken[vertex]("Refused")))),
		},
	}
	for _, exact := range []bool{false, true} {
		r := live(t, m, explorer.CheckOptions{Options: explorer.Options{Exact: exact, Continue: true}})
		if len(r.Violations) != 1 || r.Violations[0].Property != "Happens" {
			t.Errorf("exact %v: %+v", exact, r.Ledger.Temporal)
		}
	}
}

func TestLivenessRefused(t *testing.T) {
	m := toAndFro(spec.Eventually("Far", at(7)))
	for _, tt := range []struct {
		options explorer.CheckOptions
		want    string
	}{
		{explorer.CheckOptions{Options: explorer.Options{Order: explorer.Simulate}, Liveness: true},
			"a simulation cannot detect cycles"},
		{explorer.CheckOptions{Options: explorer.Options{From: []string{"Go(1)"}}, Properties: []string{"Far"}},
			"complete behaviours"},
		{explorer.CheckOptions{Properties: []string{"Fra"}}, "unknown property"},
	} {
		if _, err := explorer.Check(t.Context(), m, tt.options); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%+v: error %v, want %q", tt.options, err, tt.want)
		}
	}
	compiled, err := toAndFro(spec.Eventually("Far", at(7))).Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	compiled.Symmetric = []string{"Server (3)"}
	if _, err := explorer.Run(t.Context(), compiled, explorer.Options{}); err == nil || !strings.Contains(err.Error(), "the machine is reduced") {
		t.Errorf("a reduced machine: error %v", err)
	}
}

// ring is a token that goes round among nodes that are all alike.
type ring struct {
	Holder node
	Waits  spec.Subset[node]
}

type node struct{ spec.Index }

// The symmetry of a model is left aside, and the ledger says so: with one state for
// all that differ in names only, p1 waiting for ever cannot be told from taking
// turns (tlaplus#59), and loops appear that are none (tlaplus#644).
func TestLivenessWithoutSymmetry(t *testing.T) {
	nodes := spec.NewDomain[node](3)
	m := spec.Model[ring]{
		Name: "ring", Domains: []spec.AnyDomain{nodes}, Symmetry: []spec.AnyDomain{nodes}, AllowDeadlock: true,
		Init: spec.Only(ring{}),
		Actions: []spec.Action[ring]{
			spec.ForAll("Wait", nodes.All(), func(s *ring, n node) bool {
				if s.Waits.Has(n) || s.Holder == n {
					return false
				}
				s.Waits.Add(n)
				return true
			}),
			spec.ForAll("Take", nodes.All(), func(s *ring, n node) bool {
				if !s.Waits.Has(n) {
					return false
				}
				s.Waits.Remove(n)
				s.Holder = n
				return true
			}),
		},
	}
	for n := range nodes.All() {
		m.Properties = append(m.Properties, spec.Temporal(fmt.Sprint("Served", len(m.Properties)), spec.LeadsTo(
			spec.Pred("waits", func(s *ring) bool { return s.Waits.Has(n) }),
			spec.Pred("holds", func(s *ring) bool { return s.Holder == n }))))
	}
	for _, tt := range []struct {
		name string
		fair []spec.Fairness
		want explorer.Verdict
	}{
		{"tlaplus#59", []spec.Fairness{spec.WF("Take")}, explorer.Violated},
		{"tlaplus#644", []spec.Fairness{spec.WFEach("Take")}, explorer.Holds},
	} {
		t.Run(tt.name, func(t *testing.T) {
			m.Fairness = tt.fair
			r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Liveness: true})
			if err != nil {
				t.Fatal(err)
			}
			if r.Verdict != tt.want || r.Ledger.Symmetry != nil || r.Ledger.Asymmetric == "" {
				t.Errorf("%v: %s, symmetry %v, notes %q, want %s",
					tt.fair, r.Verdict, r.Ledger.Symmetry, r.Ledger.Notes.Texts(), tt.want)
			}
		})
	}
}

// What the ledger says about fairness and the graph.
func TestLivenessLedger(t *testing.T) {
	y := system{
		init: []int{0}, acts: []act{{"Go", [][2]int{{0, 1}, {0, 2}, {1, 1}}}, {"Never", nil}, {"Stay", [][2]int{{2, 2}}}},
		fair:     []spec.Fairness{spec.WFEach("Go"), spec.SF("Never"), spec.WF("Stay"), spec.SF("Go", "Never")},
		property: spec.Temporal("Idle", spec.LeadsTo(is("nine", 9), is("two", 2))),
	}
	r := live(t, y.model(), explorer.CheckOptions{})
	want := []explorer.FairnessStatus{
		{Name: "WFEach(Go)", Conditions: 2, Enabled: true}, {Name: "SF(Never)"}, {Name: "WF(Stay)"}, {Name: "SF(Go, Never)", Conditions: 1, Enabled: true},
	}
	if diff := cmp.Diff(want, r.Ledger.Fairness); diff != "" {
		t.Errorf("fairness (-want +got)\n%s", diff)
	}
	if g := r.Ledger.Graph; g.States != 3 || g.Steps != 2 {
		t.Errorf("%+v, want 3 states and 2 steps", g)
	}
	if why := r.Ledger.Temporal[0].Why; why != "vacuous: nine is false in every reachable state" {
		t.Errorf("why: %q", why)
	}
}

// A lasso is a behaviour of the model whose loop meets every condition, and says how.
func TestLassoSaysWhyItIsFair(t *testing.T) {
	y := system{
		init: []int{0}, acts: []act{{"Go", [][2]int{{0, 1}, {1, 2}, {2, 0}}}, {"Alias", [][2]int{{1, 2}}}, {"Out", [][2]int{{2, 3}}}, {"Far", [][2]int{{3, 4}}}},
		fair:     []spec.Fairness{spec.WFEach("Go"), spec.WF("Alias"), spec.WF("Out"), spec.SF("Far")},
		property: spec.Eventually("Three", at(3)),
	}
	v := live(t, y.model(), explorer.CheckOptions{}).Violation()
	want := []explorer.FairOnLoop{
		{Condition: "WF(Go(0))", Conjunct: "WFEach(Go)", How: explorer.Taken, At: 2},
		{Condition: "WF(Go(1))", Conjunct: "WFEach(Go)", How: explorer.Taken, At: 0},
		{Condition: "WF(Go(2))", Conjunct: "WFEach(Go)", How: explorer.Taken, At: 1},
		{Condition: "WF(Alias)", Conjunct: "WF(Alias)", How: explorer.Taken, At: 1},
		{Condition: "WF(Out)", Conjunct: "WF(Out)", How: explorer.Disabled, At: 0},
		{Condition: "SF(Far)", Conjunct: "SF(Far)", How: explorer.Never, At: 0},
	}
	if diff := cmp.Diff(want, v.Lasso.Fair); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if got := fmt.Sprintf("%v %d %s", path(v.Trace), v.Lasso.Loop, v.Lasso.Back.Label); got != "[0 1 2] 0 Go(0)" {
		t.Errorf("%s", got)
	}
}

// Code of a temporal property that panics or changes the state is reported like
// that of an invariant.
func TestFaultyPredicates(t *testing.T) {
	for _, tt := range []struct {
		holds func(*vertex) bool
		want  string
	}{
		{func(s *vertex) bool { return 1/(1-s.At) > 5 }, "P panicked: runtime error: integer divide by zero"},
		{func(s *vertex) bool { s.At++; return false }, "P changed the state, which it may only read"},
	} {
		_, err := explorer.Check(t.Context(), toAndFro(spec.Eventually("P", tt.holds)), explorer.CheckOptions{Liveness: true})
		if err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("error %v, want %q", err, tt.want)
		}
	}
}

// A larger space: the whole result, the lasso included, is the same for any number
// of workers (tlaplus#971 again).
func TestLassoDoesNotDependOnWorkers(t *testing.T) {
	const n = 20_000
	m := spec.Model[vertex]{
		Name: "random", Init: spec.Only(vertex{1}, vertex{2}), AllowDeadlock: true,
		Actions: []spec.Action[vertex]{
			spec.ForAll("Go", spec.Range(1, 3), func(s *vertex, k int) bool {
				s.At = (s.At*s.At + 7919*k*s.At + 13*k) % n
				return true
			}),
			spec.Do("Half", func(s *vertex) bool {
				if s.At%2 == 1 {
					return false
				}
				s.At /= 2
				return true
			}),
		},
		Fairness: []spec.Fairness{spec.WFEach("Go"), spec.SF("Half")},
		Properties: []spec.Property[vertex]{
			spec.AlwaysEventually("Low", func(s *vertex) bool { return s.At%1000 == 3 }),
			spec.EventuallyAlways("High", func(s *vertex) bool { return s.At > 50 }),
			spec.Temporal("Next", spec.LeadsTo(
				spec.Pred("seven", func(s *vertex) bool { return s.At%1000 == 7 }), spec.Pred("nine", func(s *vertex) bool { return s.At%1000 == 9 }))),
		},
	}
	for _, order := range []explorer.Order{explorer.BFS, explorer.DFS} {
		var want *explorer.Result
		for _, workers := range []int{1, 2, 3, 7} {
			r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Liveness: true, Options: explorer.Options{Order: order, Workers: workers, Continue: true}})
			if err != nil {
				t.Fatal(err)
			}
			r.Ledger.Graph = explorer.GraphSize{} // how much room slices have left is no result
			want = same(t, want, r)
		}
		if len(want.Violations) < 2 {
			t.Errorf("%s: %d violations: the test says little", order, len(want.Violations))
		}
	}
}

// TestRandomSystemsAgainstOracle compares with all short lassos of small systems,
// with bounds and constraints, decided from the definitions.
func TestRandomSystemsAgainstOracle(t *testing.T) {
	slowtest.Skip(t)
	r := rand.New(rand.NewPCG(7, 8))
	verdicts := map[explorer.Verdict]int{}
	for range 1500 {
		o := randomOracle(r)
		got, err := explorer.Check(t.Context(), o.system.model(), explorer.CheckOptions{Liveness: true, Options: explorer.Options{Workers: 1 + r.IntN(3)}})
		if err != nil {
			t.Fatal(err)
		}
		got = got.AsSearched() // a random premise may never be true
		verdicts[got.Verdict]++
		if want := o.verdict(); got.Verdict != want {
			t.Fatalf("%s, want %s\n%+v\n%+v", got.Verdict, want, o, got.Ledger.Temporal)
		}
	}
	for _, v := range []explorer.Verdict{explorer.Holds, explorer.Violated, explorer.Incomplete} {
		if verdicts[v] < 100 {
			t.Errorf("%v: the test says little", verdicts)
		}
	}
}
