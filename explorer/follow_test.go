package explorer_test

import (
	"encoding/json"
	"errors"
	"iter"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// mute is a parameter that no label tells.
type mute int

func (mute) String() string { return "somewhere" }

// wordless returns the model of a graph all of whose steps have the same label.
func (g graph) wordless() spec.Model[vertex] {
	m := g.model()
	m.Actions = []spec.Action[vertex]{spec.ForEach("Go", func(s *vertex) iter.Seq[mute] {
		return func(yield func(mute) bool) {
			for to := range g.targets(s) {
				if !yield(mute(to)) {
					return
				}
			}
		}
	}, func(s *vertex, to mute) bool { s.At = int(to); return true })}
	return m
}

// saved is a trace as a file has it.
func saved(t *testing.T, trace []explorer.Step) (o explorer.Options) {
	t.Helper()
	for k, s := range trace {
		if k > 0 {
			o.From = append(o.From, s.Label)
		}
		state, err := json.Marshal(s.State)
		if err != nil {
			t.Fatal(err)
		}
		o.States = append(o.States, state)
	}
	return o
}

// TestTakenUp: a counterexample whose steps many behaviours have is the one that is taken up
// again, with what it violates; by its labels alone it is one of them.
func TestTakenUp(t *testing.T) {
	random, found := rand.New(rand.NewPCG(1, 2)), 0
	for range 300 {
		pick := func(n int) (out []int) {
			for range n {
				out = append(out, random.IntN(12))
			}
			return out
		}
		g := graph{init: pick(3), bad: pick(1), deadlock: random.IntN(2) == 0}
		for range 18 {
			g.edges = append(g.edges, [2]int(pick(2)))
		}
		g.badSteps = [][2]int{g.edges[0]}
		first := run(t, g.wordless(), explorer.Options{})
		if first.Verdict != explorer.Violated || len(first.Violation().Trace) < 2 {
			continue
		}
		found++
		o := saved(t, first.Violation().Trace)
		again := run(t, g.wordless(), o)
		if diff := cmp.Diff(violations(first), violations(again)); diff != "" || len(again.Ledger.Notes) > 0 {
			t.Errorf("%+v, notes %q (-first +again)\n%s", g, again.Ledger.Notes.Texts(), diff)
		}
		o.States = nil
		if again = run(t, g.wordless(), o); again.Verdict != explorer.Violated || len(again.Violation().Trace) != len(first.Violation().Trace) {
			t.Errorf("%+v: %s after %d steps by their labels, want a violation in %d states", g, again.Verdict, len(o.From), len(first.Violation().Trace))
		}
	}
	if found < 100 {
		t.Errorf("%d graphs had a violation to take up, want 100", found)
	}
}

// TestGivenStepsViolate: what steps violate on the way is not passed over because the search
// begins after them.
func TestGivenStepsViolate(t *testing.T) {
	g := graph{init: []int{1}, edges: chain(1, 9), bad2: []int{3}, badSteps: [][2]int{{4, 5}}, deadlock: true}
	o := explorer.Options{From: []string{"Go(2)", "Go(3)", "Go(4)", "Go(5)", "Go(6)"}, Continue: true}
	want := []violation{
		{explorer.Safety, "Fine", []int{1, 2, 3}, "3 is bad"},
		{explorer.Safety, "Steady", []int{1, 2, 3, 4, 5}, "Go(5) from 4 is bad"},
	}
	if diff := cmp.Diff(want, violations(run(t, g.model(), o))); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	o.Continue = false
	if diff := cmp.Diff(want[:1], violations(run(t, g.model(), o))); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}

// TestOtherStates: of a model that has changed the steps are taken, and that its states are
// others is said.
func TestOtherStates(t *testing.T) {
	g := graph{init: []int{1, 5}, edges: [][2]int{{1, 2}, {2, 3}, {5, 6}, {6, 3}}, deadlock: true}
	for states, want := range map[string]string{
		`[{"at":5},{"at":6},{"at":3}]`:             "",
		`[{"at":5},{"at":7},{"at":3}]`:             "state 1 of the given trace is not a state of this model",
		`[{"at":5, "more":0},{"at":6},{"at":3.5}]`: "state 0 of the given trace is not a state of this model",
		`[null, null, null]`:                       "",
	} {
		o := explorer.Options{From: []string{"Go(somewhere)", "Go(somewhere)"}}
		if err := json.Unmarshal([]byte(states), &o.States); err != nil {
			t.Fatal(err)
		}
		notes := strings.Join(run(t, g.wordless(), o).Ledger.Notes.Texts(), "")
		if !strings.HasPrefix(notes, want) || want == "" && notes != "" {
			t.Errorf("%s: notes %q, want %q", states, notes, want)
		}
	}
}

// TestGivenInitialState: a trace without steps still says where it begins.
func TestGivenInitialState(t *testing.T) {
	type state struct{ X int8 }
	m := spec.Model[state]{
		Name: "two beginnings", Init: spec.Only(state{0}, state{10}), AllowDeadlock: true,
		Actions: []spec.Action[state]{spec.Do("Inc", func(s *state) bool { s.X++; return true }).Bound("x % 10 < 5", func(s *state) bool { return s.X%10 < 5 })},
		Properties: []spec.Property[state]{spec.Invariant("NotTwelve", func(s *state) error {
			if s.X == 12 {
				return errors.New("it is")
			}
			return nil
		})},
	}
	for x, want := range map[string]explorer.Verdict{"0": explorer.Incomplete, "10": explorer.Violated} {
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Options: explorer.Options{States: []json.RawMessage{json.RawMessage(`{"x": ` + x + `}`)}}})
		if err != nil || r.Verdict != want {
			t.Errorf("from x = %s: %v, %v, want %s", x, r, err, want)
		}
	}
}
