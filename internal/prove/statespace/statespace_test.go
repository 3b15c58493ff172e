package statespace_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/statespace"
	"github.com/mcheck/mcheck/spec"
)

type node struct{ spec.Index }

type message struct {
	Kind  string
	From  node
	Round int8
}

type state struct {
	Leader node                         // none, or one of 2
	Up     spec.Fn[node, bool, [3]bool] // 4
	Votes  spec.Subset[node]            // 4
	Log    spec.Vec[int, [3]int]        // <<>>, <<7>>, <<7, 7>>
	Slots  []struct{ Phase string }     // always two, each "" or "busy": 4
	Net    spec.Messages[message]       // ask from each node in rounds -1..0, and one stop: 32
	Bag    spec.Bag[int]                // 0 to 2 copies of 5
}

// model has one behaviour, in which the fields get the values that their comments name.
func model() *machine.Model {
	nodes := spec.NewDomain[node](2)
	first := slices.Collect(nodes.All())[0]
	step := func(s *state) bool {
		if s.Log.Len() == 2 {
			return false
		}
		s.Leader, s.Slots[0].Phase = first, "busy"
		s.Net.Send(message{"ask", first, int8(s.Log.Len() - 1)})
		s.Net.Send(message{Kind: "stop"})
		s.Log.Append(7)
		s.Bag.Add(5)
		return true
	}
	return spec.Model[state]{
		Name: "m", Domains: []spec.AnyDomain{nodes}, Actions: []spec.Action[state]{spec.Do("Step", step)},
		Init: spec.Only(state{Slots: make([]struct{ Phase string }, 2)}),
		Properties: []spec.Property[state]{spec.Invariant("FirstIsDown", func(s *state) error {
			if s.Up.Get(first) {
				return errors.New("up")
			}
			return nil
		})},
	}.Untyped()
}

func TestDerivedStatesAreDistinctAndLocated(t *testing.T) {
	n, err := statespace.Compile(t.Context(), model(), statespace.Options{})
	if err != nil {
		t.Fatal(err)
	}
	const size = 3 * 4 * 4 * 3 * 4 * 32 * 3
	if got := statespace.Size(n.Space).Int64(); got != size || len(n.Space.Seeds) != 3 {
		t.Fatalf("%d states and %d seeds; expected %d and 3: %+v", got, len(n.Space.Seeds), size, n.Space.Coverage)
	}
	p, seen := n.NewProver(), map[uint64]bool{}
	choices, located := make([]int, len(n.Variables)), make([]int, len(n.Variables))
	var visit func(k int)
	visit = func(k int) {
		if k == len(choices) {
			p.Complete()
			seen[p.Fingerprint()] = true
			if err := n.Space.Locate(p.Current(), located); err != nil || !slices.Equal(choices, located) {
				t.Fatalf("%v is made by %v, but located at %v: %v", p.State(), choices, located, err)
			}
			return
		}
		for v := range p.Choices(k) {
			choices[k] = v
			p.Assign(k, v)
			visit(k + 1)
		}
	}
	if visit(0); len(seen) != size {
		t.Errorf("%d different states; expected %d", len(seen), size)
	}
}

func TestLocateNamesTheField(t *testing.T) {
	n, err := statespace.Compile(t.Context(), model(), statespace.Options{})
	if err != nil {
		t.Fatal(err)
	}
	p, rng := n.NewProver(), rand.New(rand.NewPCG(1, 1))
	for field, spoil := range map[string]func(*state){
		"slots":          func(s *state) { s.Slots = nil },
		"slots[1].phase": func(s *state) { s.Slots[1].Phase = "other" },
		"log":            func(s *state) { s.Log = spec.Vec[int, [3]int]{}; s.Log.Append(8) },
		"net":            func(s *state) { s.Net.Send(message{Kind: "stop", Round: -1}) },
		"bag":            func(s *state) { s.Bag.Add(5); s.Bag.Add(5); s.Bag.Add(5) },
	} {
		if !statespace.Draw(n, p, rng) || p.Failing() != 0 {
			t.Fatal("no state that satisfies the lemma was drawn")
		}
		s := n.Machine.Clone(p.Current())
		spoil((*state)(s))
		if outside, ok := errors.AsType[*machine.Outside](n.Space.Locate(s, nil)); !ok || outside.Field != field {
			t.Errorf("%s: %v", field, outside)
		}
	}
}
