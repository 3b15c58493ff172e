package explorer_test

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"sync/atomic"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type (
	crate struct {
		From, To, Third friend
		Kind            uint8
		Route           spec.Vec[friend, [3]friend]
	}
	dock struct {
		Level uint8
		Last  friend
	}
	freight struct {
		Nodes    spec.Fn[friend, dock, [4]dock]
		Messages spec.Messages[crate]
		Turn     friend
		Peak     uint8 `spec:"history"`
	}
)

// freights returns a random symmetric protocol. Its actions read and write other nodes and variables of no node, and in
// some states they may read the network. calls counts the steps that they are asked for.
func freights(r *rand.Rand, calls *atomic.Int64) spec.Model[freight] {
	first, second := randomTables(r), randomTables(r)
	relays, peeks, bad := r.IntN(2) == 0, r.IntN(4) == 0, uint8(r.IntN(12))
	net := &spec.Network[freight, friend, dock, crate]{
		Channel: func(s *freight) spec.Channel[crate] { return &s.Messages },
		Node:    func(s *freight, p friend) *dock { return s.Nodes.At(p) },
		From:    func(m *crate) friend { return m.From },
		To:      func(m *crate) friend { return m.To },
	}
	act := func(s *freight, p, q friend, k int) bool {
		calls.Add(1)
		n, other := s.Nodes.At(p), s.Nodes.At(q)
		d := first.acts[k][n.Level]
		if !d.enabled || k == 1 && other.Level > n.Level || peeks && s.Turn == q && s.Messages.Len() > 3 {
			return false
		}
		if k == 0 && d.to > n.Level {
			other.Level, s.Turn = n.Level, p
		}
		n.Level, s.Peak = d.to, max(s.Peak, d.to)
		for third := range three.Others(p) {
			if m := (crate{From: p, To: q, Third: third, Kind: d.sends}); third != q && d.sends > 0 {
				m.Route.Append(third)
				s.Messages.Send(m)
			}
		}
		return true
	}
	handler := func(t *tables, relay bool) func(*dock, crate, *spec.Outbox[crate]) bool {
		return func(n *dock, m crate, out *spec.Outbox[crate]) bool {
			d := t.receives[m.Kind][n.Level]
			if !d.enabled {
				return false
			}
			if d.to > n.Level {
				n.Last = m.From
			}
			n.Level = d.to
			if d.sends > 0 && relay {
				out.Send(crate{From: m.To, To: m.Third, Third: m.From, Kind: d.sends})
			} else if d.sends > 0 {
				out.Send(crate{From: m.To, To: m.From, Third: m.Third, Kind: d.sends})
			}
			return true
		}
	}
	total := func(s *freight) (sum uint8) {
		for p := range three.All() {
			sum += s.Nodes.Get(p).Level
		}
		return sum
	}
	return spec.Model[freight]{
		Name: "freights", Domains: []spec.AnyDomain{three}, Symmetry: []spec.AnyDomain{three},
		Init: spec.Only(freight{}), Network: net, AllowDeadlock: true,
		Actions: []spec.Action[freight]{
			spec.Handle("Answer", net, handler(&first, false)),
			spec.ForAll3("Act", three.Pairs(), spec.Range(0, gossipActs-1), act).
				Bound("not twice", func(s *freight, p, _ friend, k int) bool { return k > 0 || s.Turn != p }),
			spec.Handle("Relay", net, handler(&second, relays)),
		},
		Constraints: []spec.Constraint[freight]{{Name: "Low", Holds: func(s *freight) bool { return total(s) < 7 }}},
		Properties: []spec.Property[freight]{
			spec.Reachable("High", func(s *freight) bool { return total(s) == 4 }),
			spec.StepInvariant("Gentle", func(old, now *freight, step spec.Step) error {
				if step.Action == "Relay" && total(old) == bad && total(now) < bad {
					return errors.New("falls")
				}
				return nil
			}),
		},
	}
}

func TestNumberedStatesOnRandomModels(t *testing.T) {
	var interpreted, numbered atomic.Int64
	for seed := range uint64(16) {
		for name, opts := range map[string]explorer.CheckOptions{
			"reduced": {},
			"renamed": {Without: []string{"confluent sends"}},
			"dfs":     {Options: explorer.Options{Order: explorer.DFS}},
		} {
			t.Run(fmt.Sprint(seed, name), func(t *testing.T) {
				opts.MaxStates, opts.Workers = 150, 1
				want := findingsWith(t, freights(rand.New(rand.NewPCG(seed, 51)), &interpreted), opts, math.MaxUint32, 1<<22)
				opts.Workers = 1 + int(seed%3)
				got := findingsWith(t, freights(rand.New(rand.NewPCG(seed, 51)), &numbered), opts, 0, 1<<22)
				if !reflect.DeepEqual(got, want) {
					t.Errorf("on numbered states:\n%+v\ninterpreted:\n%+v", got, want)
				}
			})
		}
	}
	if 3*numbered.Load() > interpreted.Load() {
		t.Errorf("the actions ran %d times to fill tables, and %d times without them", numbered.Load(), interpreted.Load())
	}
}
