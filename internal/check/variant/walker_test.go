package variant

import (
	"reflect"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

func TestTablesTakeTheWalksOfTheModel(t *testing.T) {
	const steps = 800
	e, seen := &raft.Protocol, 0
	at := Defaults(e).With("crashes", 1)
	for _, bug := range e.Bugs {
		edited := Build(e, at.WithBug(bug.Name))
		if edited == nil { // the bug needs other constants
			continue
		}
		var effects [2]Effect
		for k := range effects {
			c, err := newComparison(&effects[k], edited, Build(e, at), true)
			if err != nil {
				t.Fatal(err)
			}
			w := newWalker(c)
			w.counts = true
			if k == 0 {
				c.sample(t.Context(), steps)
			} else if !w.sample(t.Context(), steps) {
				t.Fatalf("%s: the tables were abandoned", bug.Name)
			}
		}
		if !reflect.DeepEqual(effects[0], effects[1]) {
			t.Errorf("%s: got %+v, want %+v", bug.Name, effects[1], effects[0])
		}
		seen += len(effects[0].Examples)
	}
	if seen < 3 {
		t.Errorf("only %d examples were compared", seen)
	}
}

func TestTablesRejectOtherUsesOfTheNetwork(t *testing.T) {
	e := &raft.Protocol
	for name, update := range map[string]func(*raft.State) bool{
		"reads":    func(s *raft.State) bool { return s.Messages.Len() > 3 },
		"replaces": func(s *raft.State) bool { s.Messages = spec.Messages[raft.Message]{}; return true },
	} {
		built, err := e.New(Defaults(e))
		if err != nil {
			t.Fatal(err)
		}
		m := built.(spec.Model[raft.State])
		m.Actions = append(m.Actions, spec.Do("Meddle", update))
		c, err := newComparison(&Effect{}, m.Untyped(), m.Untyped(), true)
		if err != nil {
			t.Fatal(err)
		}
		if newWalker(c).sample(t.Context(), 1) {
			t.Errorf("tables were used although an action %s the network", name)
		}
	}
}

func TestCountsShowAnEffectThatASampleMissed(t *testing.T) {
	type counter struct{ N int8 }
	upTo := func(last int8) *catalog.Entry {
		next := func(s *counter) bool { s.N = min(last, s.N+1); return true }
		return new(catalog.Single(spec.Model[counter]{
			Name: "counter", Init: spec.Only(counter{}), Actions: []spec.Action[counter]{spec.Do("Next", next)},
		}))
	}
	for last, want := range map[int8]*Counts{8: {Copy: 9, Original: 10}, 9: nil} {
		e := upTo(last)
		e.Original = upTo(9)
		model, err := e.New(Defaults(e))
		if err != nil {
			t.Fatal(err)
		}
		r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
		if err != nil {
			t.Fatal(err)
		}
		missed := &Effect{Constants: Defaults(e), Kind: None}
		if got := withCounts(t.Context(), e, missed, r).Counts; !reflect.DeepEqual(got, want) {
			t.Errorf("up to %d: got %v, want %v", last, got, want)
		}
	}
}
