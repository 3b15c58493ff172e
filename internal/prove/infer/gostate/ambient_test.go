package gostate

import (
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/infer"
	"github.com/mcheck/mcheck/spec"
)

type peer struct{ spec.Index }

type note struct {
	Kind     string
	From, To peer
}

type peerState struct{ Done, Told bool }

type greeting struct {
	Peers spec.Fn[peer, peerState, [2]peerState]
	Net   spec.Messages[note]
}

// greetings is a model in which a peer sends ping, is done when it gets pong, and then says bye. Its space has the
// sets of at most the given number of messages.
func greetings(most int) spec.Model[greeting] {
	peers := spec.NewDomain[peer](2)
	net := &spec.Network[greeting, peer, peerState, note]{
		Channel: func(s *greeting) spec.Channel[note] { return &s.Net },
		Node:    func(s *greeting, p peer) *peerState { return s.Peers.At(p) },
		From:    func(m *note) peer { return m.From },
		To:      func(m *note) peer { return m.To },
	}
	var notes []note
	for _, kind := range []string{"ping", "pong", "bye"} {
		for from, to := range peers.Pairs() {
			notes = append(notes, note{kind, from, to})
		}
	}
	induction := &spec.Induction[greeting]{States: []spec.Variable[greeting]{
		spec.Choose("net", spec.UpTo(most, slices.Values(notes)), func(s *greeting, sent []note) {
			for _, m := range sent {
				s.Net.Send(m)
			}
		}),
	}}
	if most < len(notes) {
		within := func(s *greeting) bool { return s.Net.Len() <= most }
		induction.Within = []spec.Constraint[greeting]{{Name: "few", Holds: within}}
	}
	for p := range peers.All() {
		values := spec.Only(peerState{}, peerState{true, false}, peerState{false, true}, peerState{true, true})
		induction.States = append(induction.States,
			spec.ChooseAt("peers", p, values, func(s *greeting, p peer, v peerState) { s.Peers.Set(p, v) }))
	}
	return spec.Model[greeting]{
		Name: "greetings", Domains: []spec.AnyDomain{peers}, Init: spec.Only(greeting{}), Network: net,
		Induction: induction,
		Actions: []spec.Action[greeting]{
			spec.ForAll2("Ping", peers.Pairs(), func(s *greeting, from, to peer) bool {
				s.Net.Send(note{"ping", from, to})
				return true
			}),
			spec.Handle("Receive", net, func(n *peerState, m note, out *spec.Outbox[note]) bool {
				switch m.Kind {
				case "ping":
					out.Send(note{"pong", m.To, m.From})
				case "pong":
					n.Done = true
					out.Send(note{"bye", m.To, m.From})
				default:
					n.Told = true
				}
				return true
			}),
		},
		Properties: []spec.Property[greeting]{spec.Invariant("ToldTruly", func(s *greeting) error {
			for p, q := range peers.Pairs() {
				if s.Peers.At(p).Told && !s.Peers.At(q).Done {
					return errors.New("told too early")
				}
			}
			return nil
		})},
	}
}

func searched(t *testing.T, m spec.Model[greeting]) (*Model, *infer.Result) {
	t.Helper()
	g, err := New(t.Context(), m.Untyped(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := g.Find(t.Context(), infer.Options{Samples: 2000})
	if err != nil {
		t.Fatal(err)
	}
	return g, r
}

func TestAllSetsOfMessages(t *testing.T) {
	g, result := searched(t, greetings(1))
	r := g.Report(result)
	if r.Verdict != found.Proved || len(r.Lemmas) != 1 {
		t.Fatalf("unexpected report %+v", r)
	}
	// The lemma is that whoever said bye is done. For each peer, it is done, with or without a bye and the other
	// told, or none of these holds.
	if c := r.Checked; c.Satisfying != 5*5 || len(c.Within) != 0 || *c.Messages != (found.Messages{All: 6, Ambient: 4}) {
		t.Errorf("unexpected check %+v of %+v", c, c.Messages)
	}
	if n := (*greeting)(result.Removes[0].From.(*state).at).Net.Len(); n != 1 {
		t.Errorf("the counterexample has %d messages; expected only the bye", n)
	}
}

// The check with ambient messages must give the verdict of a check that generates every set of messages.
func TestAmbientAgreesWithEnumeration(t *testing.T) {
	slowtest.Skip(t)
	g, result := searched(t, greetings(1))
	whole, _ := searched(t, greetings(6))
	r, verdicts := rand.New(rand.NewPCG(1, 1)), map[bool]int{}
	literal := func() []infer.Literal {
		k := r.IntN(len(g.atoms))
		if whole.Problem.Predicates[k].Name != g.Problem.Predicates[k].Name {
			t.Fatal("the models have different predicates")
		}
		return []infer.Literal{{Pred: k, Args: r.Perm(2)[:len(g.atoms[k].params)]}}
	}
	for k := range 60 {
		lemmas := []infer.Lemma{{Vars: []int{0, 0}, Universal: 2, If: literal(), Then: literal()}}
		if k%4 > 0 {
			lemmas = append(lemmas, result.Lemmas...)
		}
		clear(g.outside)
		got, err := g.confirm(t.Context(), lemmas)
		want, wantErr := whole.confirm(t.Context(), lemmas)
		if err != nil || wantErr != nil || g.open == nil || got.Exhaustive != want.Exhaustive {
			t.Fatalf("%s: %v, %v; expected %v, %v", g.Sentence(lemmas[0]), got.Exhaustive, err, want.Exhaustive, wantErr)
		}
		verdicts[got.Exhaustive]++
	}
	if verdicts[true] < 5 || verdicts[false] < 5 {
		t.Errorf("too few of one verdict: %v", verdicts)
	}
}

// Without lemmas, the only counterexample receives an ambient message. The search must get it with that message.
func TestAmbientCounterexample(t *testing.T) {
	g, _ := searched(t, greetings(1))
	answer, err := g.confirm(t.Context(), nil)
	escapes := func(from infer.State) (violates bool) {
		g.next(from, func(_ string, to infer.State) { violates = violates || g.violated(to) == "ToldTruly" })
		return violates
	}
	if err != nil || answer.Exhaustive || !slices.ContainsFunc(answer.From, escapes) {
		t.Errorf("unexpected answer %v, %v", answer, err)
	}
}

// Code that reads the network may behave differently with more messages, even if it does not here.
func TestReadingTheNetworkKeepsTheBound(t *testing.T) {
	busy := func(s *greeting) bool { return s.Net.Len() > 6 }
	idle := func(*greeting) bool { return true }
	for name, change := range map[string]func(m *spec.Model[greeting]){
		"an action": func(m *spec.Model[greeting]) { m.Actions = append(m.Actions, spec.Do("Look", busy)) },
		"a bound": func(m *spec.Model[greeting]) {
			m.Actions = append(m.Actions, spec.Do("Look", idle).Bound("busy", busy))
		},
		"a domain": func(m *spec.Model[greeting]) {
			all := func(s *greeting) iter.Seq[note] { return s.Net.All() }
			m.Actions = append(m.Actions, spec.ForEach("Look", all, func(*greeting, note) bool { return false }))
		},
		"fmt, which recovers": func(m *spec.Model[greeting]) {
			m.Actions = append(m.Actions, spec.Do("Look", func(s *greeting) bool { return fmt.Sprint(s.Net) == "" }))
		},
		"a property": func(m *spec.Model[greeting]) {
			m.Properties = append(m.Properties, spec.Invariant("Calm", func(s *greeting) error { busy(s); return nil }))
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := greetings(1)
			change(&m)
			g, result := searched(t, m)
			if r := g.Report(result); r.Verdict != found.Incomplete || r.Checked == nil || r.Checked.Messages != nil {
				t.Errorf("unexpected report %+v", r)
			}
		})
	}
}

// If a step sends a message that was not collected, the check does not cover all sets of messages.
func TestUnknownMessageIsNoProof(t *testing.T) {
	g, result := searched(t, greetings(1))
	pong := slices.IndexFunc(slices.Collect(spec.Range(0, 5)), func(k int) bool {
		return (*note)(g.open.Messages.At(&g.open.all, k)).Kind == "pong"
	})
	g.open.Messages.Delete(&g.open.all, pong)
	if answer, err := g.confirm(t.Context(), result.Lemmas); err != nil || answer.Exhaustive {
		t.Errorf("unexpected answer %v, %v", answer, err)
	}
	again, err := g.Find(t.Context(), infer.Options{Samples: 2000})
	if err != nil || again.Outcome != infer.Found || g.Report(again).Verdict != found.Incomplete {
		t.Errorf("unexpected result %+v, %v", again, err)
	}
}
