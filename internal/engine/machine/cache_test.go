package machine_test

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

type node struct{ spec.Index }

var (
	three = spec.NewDomain[node](3)
	ns    = slices.Collect(three.All())
)

// A circuit has nodes that do anything, but always the same in the same local state and with
// the same message.
type (
	circuit struct {
		Node  spec.Fn[node, gauge, [4]gauge]
		Net   spec.Messages[pulse]
		First [3]uint8 `spec:"history"` // the first levels that were noted
	}
	gauge struct{ Level, Count uint8 }
	pulse struct {
		From, To    node
		Kind, Level uint8
		_           [4]uint8
	}
)

// behave does anything to a node and sends anything, always the same from the same seed.
func behave(seed uint64, g *gauge, from, to node, send func(pulse)) bool {
	r := rand.New(rand.NewPCG(seed, uint64(g.Level)<<8|uint64(g.Count)))
	if r.IntN(5) > 1 {
		return false
	}
	if r.IntN(3) > 0 {
		g.Level = uint8(r.IntN(3))
	}
	if r.IntN(6) == 0 {
		g.Count = (g.Count + 1) % 4
	}
	for range r.IntN(4) {
		send(pulse{From: from, To: to, Kind: uint8(r.IntN(3)), Level: uint8(r.IntN(3))})
	}
	return true
}

func circuits() spec.Model[circuit] {
	net := &spec.Network[circuit, node, gauge, pulse]{
		Channel: func(s *circuit) spec.Channel[pulse] { return &s.Net },
		Node:    func(s *circuit, n node) *gauge { return s.Node.At(n) },
		From:    func(p *pulse) node { return p.From },
		To:      func(p *pulse) node { return p.To },
	}
	m := spec.Model[circuit]{
		Name: "circuits", Domains: []spec.AnyDomain{three}, Init: spec.Only(circuit{}), Network: net, AllowDeadlock: true,
		Actions: []spec.Action[circuit]{
			spec.ForAll2("Ring", three.Pairs(), func(s *circuit, n, peer node) bool {
				at := uint64(slices.Index(ns, n)*3 + slices.Index(ns, peer))
				return behave(at, s.Node.At(n), n, peer, s.Net.Send)
			}).Bound("nobody has counted to two", func(s *circuit, n, _ node) bool {
				return s.Node.Get(n).Count < 2 || s.Node.Get(n).Level == 0
			}),
			spec.ForEach("Note", func(s *circuit) iter.Seq[uint8] {
				return spec.Only(s.Node.Get(ns[0]).Level, s.Node.Get(ns[1]).Level)
			},
				func(s *circuit, level uint8) bool {
					k := slices.Index(s.First[:], 0)
					if k < 0 || level == 0 {
						return false
					}
					s.First[k] = level
					return true
				}),
		},
	}
	for k := range uint64(4) {
		m.Actions = append(m.Actions, spec.Handle(fmt.Sprint("Handle", k), net, func(g *gauge, p pulse, out *spec.Outbox[pulse]) bool {
			return behave(100+k<<16|uint64(p.Kind)<<8|uint64(p.Level), g, p.To, p.From, out.Send)
		}))
	}
	return m
}

// told is a sink that lists what it is told.
type told struct {
	machine.Worker
	enabled []uint64
	lines   []string
	changes []machine.Instance
}

func (t *told) add(format string, args ...any) {
	t.lines = append(t.lines, fmt.Sprintf(format, args...))
}
func (t *told) Enabled() []uint64 { return t.enabled }
func (t *told) Successors(steps []machine.Instance, fingerprints []uint64) {
	if !slices.IsSorted(steps) || len(t.changes) > 0 && t.changes[len(t.changes)-1] >= steps[0] {
		t.add("out of order: %v", steps)
	}
	t.changes = append(t.changes, steps...)
	for k, step := range steps {
		t.add("%s leads to %x", t.Label(step), fingerprints[k])
	}
}
func (t *told) Refused(step machine.Instance, bound int) {
	t.add("%s is refused by %d", t.Label(step), bound)
}
func (t *told) Successor(machine.Instance, uint64)    { t.add("a single successor") }
func (t *told) Cut(machine.Instance, int)             { t.add("a cut") }
func (t *told) Violated(machine.Instance, int, error) { t.add("a violation") }
func (t *told) Seen(machine.Instance, int)            { t.add("a witness") }

// caches compares what is cached with the definitions, on states that are reached at
// random. It returns which part of the states could be expanded, and of the new ones made.
func caches(t *testing.T, m spec.Model[circuit]) (expanded, made float64) {
	t.Helper()
	in, err := spectest.Interpret(m)
	if err != nil {
		t.Fatal(err)
	}
	machine, err := m.Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	apart, w := machine.NewWorker(), machine.NewWorker()
	cache := w.TransitionCache()
	actions := map[string]int{}
	for a, info := range machine.Actions {
		actions[info.Name] = a
	}
	queue, seen := []circuit{}, map[string]bool{}
	in.Init(func(s *circuit) { queue = append(queue, *s) })
	r := rand.New(rand.NewPCG(1, 2))
	var states, known, news, knownNews float64
	for n := 0; n < 600 && len(queue) > 0; n++ {
		at := r.IntN(len(queue))
		s := queue[at]
		queue = slices.Delete(queue, at, at+1)
		was, silent := in.Encode(&s), true
		want, enabled, after := []string{}, make([]uint64, len(machine.Actions)), map[string][]byte{}
		in.Try(&s, func(trial spectest.Trial[circuit]) {
			switch {
			case !trial.Enabled:
				return
			case trial.Refused != "":
				want = append(want, fmt.Sprintf("%s is refused by 0", trial.Step.Label()))
				return
			}
			enabled[actions[trial.Step.Action]]++
			in.CheckStep(&s, trial.After, trial.Step, func(e spectest.Evaluation) { silent = silent && e.Err == nil && !e.Seen })
			state := in.Encode(trial.After)
			if bytes.Equal(state, was) {
				return
			}
			apart.Restore(state)
			want = append(want, fmt.Sprintf("%s leads to %x", trial.Step.Label(), apart.Fingerprint()))
			if after[trial.Step.Label()] = state; !seen[string(state)] {
				seen[string(state)] = true
				queue = append(queue, *trial.After)
			}
		})
		slices.Sort(want)
		w.Load(was)
		for range 2 { // what is found the first time is remembered the second
			got := &told{Worker: w, enabled: make([]uint64, len(machine.Actions))}
			successors, ok := cache.Expand(was, got)
			if states++; !ok {
				if len(got.lines) > 0 || slices.Max(got.enabled) > 0 {
					t.Fatalf("state %d is not known, and %q was reported", n, got.lines)
				}
				continue
			}
			known++
			slices.Sort(got.lines)
			if !silent || successors != int(sum(enabled)) || !slices.Equal(got.enabled, enabled) || !slices.Equal(got.lines, want) {
				t.Fatalf("state %d (to be reported on: %t): %d steps, by action %d, want %d:\n%.900q, want\n%.900q", n, !silent, successors, got.enabled, enabled, got.lines, want)
			}
			for _, step := range got.changes {
				state, ok := cache.Make([]byte("x"), was, step)
				if news++; !ok {
					continue
				}
				knownNews++
				want := after[w.Label(step)]
				if string(state) != "x"+string(want) {
					t.Fatalf("%s leads to %x, want %x", w.Label(step), state[1:], want)
				}
				apart.Restore(want)
				fp, differs := cache.WithoutHistory()
				if wantFP, wantDiffers := apart.WithoutHistory(); fp != wantFP || differs != wantDiffers {
					t.Fatalf("%s: without history %x (%t), want %x (%t)", w.Label(step), fp, differs, wantFP, wantDiffers)
				}
			}
		}
	}
	if len(seen) < 500 {
		t.Errorf("%d states are too few for a test", len(seen))
	}
	return known / states, knownNews / news
}

func sum(counts []uint64) (all uint64) {
	for _, n := range counts {
		all += n
	}
	return all
}

// TestTransitionCache: what is cached is what the definitions say, whoever looks at the messages,
// and however often it forgets; and where nobody does look at them it knows nearly all.
func TestTransitionCache(t *testing.T) {
	visits, size := machine.SetCacheLimits(1, 1<<26)
	defer machine.SetCacheLimits(visits, size)
	odd := func(s *circuit) bool { return s.Node.Get(ns[1]).Count == 1 && s.Node.Get(ns[2]).Level == 2 }
	many := func(s *circuit) bool { return s.Net.Len() > 3 }
	fails := errors.New("fails")
	all, none := [2]float64{1, 1}, [2]float64{0, 0}
	for name, tt := range map[string]struct {
		change func(*spec.Model[circuit])
		least  [2]float64 // the part of the states that are to be expanded and made
		most   [2]float64
	}{
		"nobody looks": {func(*spec.Model[circuit]) {}, all, all},
		"an action looks at the messages": {func(m *spec.Model[circuit]) {
			m.Actions = append(m.Actions, spec.Do("Look", func(s *circuit) bool { return odd(s) && many(s) }))
		}, [2]float64{0.5, 0.5}, [2]float64{0.99, 1}},
		"a domain looks at the messages": {func(m *spec.Model[circuit]) {
			m.Actions = append(m.Actions, spec.ForEach("Look", func(s *circuit) iter.Seq[pulse] { return s.Net.All() }, func(s *circuit, _ pulse) bool { return true }))
		}, none, none},
		"an action replaces the network": {func(m *spec.Model[circuit]) {
			m.Actions = append(m.Actions, spec.Do("Clear", func(s *circuit) bool {
				if odd(s) {
					s.Net = spec.Messages[pulse]{}
					return true
				}
				return false
			}))
		}, [2]float64{0.5, 0.5}, [2]float64{0.99, 1}},
		"an action always looks at the messages": {func(m *spec.Model[circuit]) {
			m.Actions = append(m.Actions, spec.Do("Look", func(s *circuit) bool { return many(s) && odd(s) }))
		}, none, none},
		"a property looks at the messages": {func(m *spec.Model[circuit]) {
			m.Properties = []spec.Property[circuit]{spec.Invariant("Few", func(s *circuit) error {
				if odd(s) && many(s) {
					return fails
				}
				return nil
			})}
		}, all, all},
		"properties fail": {func(m *spec.Model[circuit]) {
			m.Properties = []spec.Property[circuit]{
				spec.Reachable("Odd", odd),
				spec.StepInvariant("Even", func(old, new *circuit, _ spec.Step) error {
					if odd(old) && !odd(new) {
						return fails
					}
					return nil
				}),
				spec.ReachableStep("Two", func(_, new *circuit, step spec.Step) bool {
					return step.Action == "Handle2" && new.Node.Get(ns[1]).Level == 2
				}),
			}
		}, [2]float64{0.1, 0.1}, [2]float64{0.99, 1}},
		"many messages at once": {func(m *spec.Model[circuit]) {
			m.Actions = append(m.Actions, spec.Do("Flood", func(s *circuit) bool {
				if !odd(s) {
					return false
				}
				for k := range uint8(7) {
					s.Net.Send(pulse{From: ns[0], To: ns[1], Kind: 9, Level: k})
				}
				return true
			}))
		}, [2]float64{0.5, 0.5}, [2]float64{0.99, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			m := circuits()
			tt.change(&m)
			expanded, made := caches(t, m)
			if got := [2]float64{expanded, made}; got[0] < tt.least[0] || got[0] > tt.most[0] || got[1] < tt.least[1] || got[1] > tt.most[1] {
				t.Errorf("expands and makes %.3f of the states, want %.3f to %.3f", got, tt.least, tt.most)
			}
		})
	}
	t.Run("forgetful", func(t *testing.T) {
		machine.SetCacheLimits(2, 30_000)
		defer machine.SetCacheLimits(1, 1<<26)
		if expanded, _ := caches(t, circuits()); expanded < 0.1 || expanded > 0.9 {
			t.Errorf("expands %.3f of the states", expanded)
		}
	})
}

// Models that send no messages, or of which more is asked, have no cache.
func TestNoTransitionCache(t *testing.T) {
	type past struct {
		Node spec.Fn[node, gauge, [4]gauge]
		Net  spec.Messages[pulse] `spec:"history"`
	}
	history := spec.Model[past]{
		Name: "past", Domains: []spec.AnyDomain{three}, Init: spec.Only(past{}),
		Actions: []spec.Action[past]{spec.Do("Stay", func(*past) bool { return true })},
		Network: &spec.Network[past, node, gauge, pulse]{
			Channel: func(s *past) spec.Channel[pulse] { return &s.Net },
			Node:    func(s *past, n node) *gauge { return s.Node.At(n) },
			From:    func(p *pulse) node { return p.From },
			To:      func(p *pulse) node { return p.To },
		},
	}
	type named struct {
		circuit
		Name string
	}
	text := spec.Model[named]{
		Name: "named", Domains: []spec.AnyDomain{three}, Init: spec.Only(named{}),
		Actions: []spec.Action[named]{spec.Do("Stay", func(*named) bool { return true })},
		Network: &spec.Network[named, node, gauge, pulse]{
			Channel: func(s *named) spec.Channel[pulse] { return &s.Net },
			Node:    func(s *named, n node) *gauge { return s.Node.At(n) },
			From:    func(p *pulse) node { return p.From },
			To:      func(p *pulse) node { return p.To },
		},
	}
	silent := circuits()
	silent.Network, silent.Actions = nil, silent.Actions[:1]
	bounded := circuits()
	bounded.Constraints = []spec.Constraint[circuit]{{Name: "Few", Holds: func(*circuit) bool { return true }}}
	for name, m := range map[string]spec.Checkable{
		"no network": silent, "messages that are history": history, "with strings": text, "with a constraint": bounded,
	} {
		m, err := m.Untyped().Compile(machine.CompileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if m.NewWorker().TransitionCache() != nil {
			t.Errorf("%s: cached", name)
		}
	}
}
