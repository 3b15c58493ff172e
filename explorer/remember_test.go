package explorer_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// remembering is a state of the friends with a history variable.
type remembering struct {
	friendsState
	Count int8
}

// answering are greeters that answer a greeting, once they were greeted, and do no more than that.
func answering(reductions ...abstraction) spec.Model[friendsState] {
	m := greeters(reductions...)
	m.Actions = append(m.Actions, spec.Handle("Answer", m.Network.(*network), func(n *friendState, m greeting, out *spec.Outbox[greeting]) bool {
		if n.Greeted {
			out.Send(greeting{m.To, m.From})
		}
		return n.Greeted
	}))
	return m
}

// finished: between friends who were both greeted, greetings and answers make no difference.
var finished = abstraction{Name: "finished", Drop: func(_ *greeting, from, to *friendState) bool { return from.Greeted && to.Greeted }}

func changed(old, new *remembering) (greeted int8) {
	for k := range spec.NewDomain[friend](2).All() {
		if !old.Friends.At(k).Greeted && new.Friends.At(k).Greeted {
			greeted++
		}
	}
	return greeted
}

// What can be remembered does not depend on reductions: they stay where they are sound, and are dropped where
// history tells what they take away.
func TestHistoryKeepsReductionsSound(t *testing.T) {
	for _, tt := range []struct {
		name    string
		record  func(old, new *remembering, step spec.Step)
		reaches int8
		why     string // reductions are dropped, if they are
	}{
		{"nothing", func(_, _ *remembering, _ spec.Step) {}, 0, ""},
		{"greeted", func(old, new *remembering, _ spec.Step) { new.Count += changed(old, new) }, 2, ""},
		{"received", func(_, new *remembering, step spec.Step) {
			if step.Action == "Receive" {
				new.Count++
			}
		}, 2, "the history recorder for Receive reads the network"},
		{"answered", func(_, new *remembering, step spec.Step) {
			if step.Action == "Answer" {
				new.Count++
			}
		}, 1, "the history recorder for Answer reads the network"}, // one of the two answers is no new message
		{"the message", func(_, new *remembering, step spec.Step) {
			if step.Action == "Receive" && step.Args()[0].(greeting).From != (friend{}) {
				new.Count++
			}
		}, 2, "the history recorder for Receive reads the network"},
		{"the label", func(_, new *remembering, step spec.Step) {
			if strings.HasPrefix(step.Label(), "Receive({f1") {
				new.Count++
			}
		}, 1, "the history recorder for Receive reads the network"},
		{"messages", func(_, new *remembering, _ spec.Step) { new.Count = int8(new.Messages.Len()) }, 2,
			"the history recorder for Greet reads the network"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			for _, reductions := range [][]abstraction{{}, {finished}} {
				m := spec.WithHistory(answering(reductions...), tt.record)
				for n := range int8(5) {
					m.Properties = append(m.Properties, spec.Reachable(fmt.Sprint(n), func(s *remembering) bool { return s.Count == n }).Needs("so much", n <= tt.reaches))
				}
				for _, opts := range []explorer.CheckOptions{{Certify: true}, {NoReduction: true}} {
					r, err := explorer.Check(context.Background(), m, opts)
					if err != nil {
						t.Fatal(err)
					}
					for _, w := range r.Ledger.Witnesses {
						if want := w.Name <= fmt.Sprint(tt.reaches); w.Found != want {
							t.Errorf("%d reductions, reduced: %v: %s is %v, want %v", len(reductions), !opts.NoReduction, w.Name, w.Found, want)
						}
					}
					for _, s := range r.Ledger.Reductions {
						if want := (tt.why == "") && !opts.NoReduction; s.Used != want {
							t.Errorf("%s: used = %v, want %v: %s", s.Name, s.Used, want, s.Basis)
						}
						if tt.why != "" && !opts.NoReduction && s.Basis != tt.why {
							t.Errorf("%s is dropped since %q, want %q", s.Name, s.Basis, tt.why)
						}
					}
				}
			}
		})
	}
}

// Which handler has received a message can be remembered, too: a reduction must not take it to another one.
func TestHistoryKnowsTheHandler(t *testing.T) {
	m := greeters(anonymous)
	receive := func(name string, oneself bool) spec.Action[friendsState] {
		return spec.Handle(name, m.Network.(*network), func(n *friendState, m greeting, _ *spec.Outbox[greeting]) bool {
			if n.Greeted || (m.From == m.To) != oneself {
				return false
			}
			n.Greeted = true
			return true
		})
	}
	m.Actions = []spec.Action[friendsState]{m.Actions[0], receive("FromAnother", false), receive("FromOneself", true)}
	asked := spec.WithHistory(m, func(old, new *remembering, step spec.Step) {
		if step.Action == "FromAnother" {
			new.Count += changed(old, new)
		}
	})
	asked.Properties = []spec.Property[remembering]{spec.Reachable("Both", func(s *remembering) bool { return s.Count == 2 })}
	r, err := explorer.Check(context.Background(), asked, explorer.CheckOptions{Certify: true})
	if err != nil || r.AsSearched().Verdict != explorer.Holds {
		t.Fatalf("%v, %+v", err, r)
	}
	if s := r.Ledger.Reductions[1]; s.Name != anonymous.Name || !strings.Contains(s.Basis, "changes the effect") {
		t.Errorf("%+v, want it refuted", s)
	}
}

// A step that changes nothing is none to record: the history would have no end.
func TestHistoryHasNoStuttering(t *testing.T) {
	type steps struct {
		vertex
		Taken int8
	}
	type twice struct {
		steps
		Last int8
	}
	m := spec.WithHistory(graph{init: []int{0}, edges: [][2]int{{0, 0}, {0, 1}, {1, 1}, {1, 2}, {2, 2}}}.model(), func(_, new *steps, _ spec.Step) { new.Taken++ })
	m.Properties = []spec.Property[steps]{spec.Invariant("Taken", func(s *steps) error {
		if int(s.Taken) != s.At {
			return fmt.Errorf("%d steps to %d", s.Taken, s.At)
		}
		return nil
	})}
	// History variables can be added to those that are there.
	again := spec.WithHistory(m, func(old, new *twice, _ spec.Step) { new.Last = old.Taken })
	counter := graph{init: []int{0}, edges: chain(0, 2)}.model()
	again.Properties = append(again.Properties, spec.Refines("Counts", counter, func(s *twice) vertex { return vertex{int(s.Taken)} }))
	again.AllowDeadlock, again.Terminal = true, nil
	r, err := explorer.Check(context.Background(), again, explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Holds || r.Distinct != 3 || !slices.Equal(r.Ledger.History, []string{"last", "taken"}) {
		t.Errorf("%v, %+v", err, r)
	}
}

func TestHistoryIsRefused(t *testing.T) {
	type elsewhere struct {
		Count int8
		friendsState
	}
	for want, m := range map[string]spec.Checkable{
		"the first field of explorer_test.elsewhere must be explorer_test.friendsState": spec.WithHistory(greeters(),
			func(_, _ *elsewhere, _ spec.Step) {}),
		"the recording function is nil": spec.WithHistory[remembering](greeters(), nil),
		"the history recorder for Greet changed the state of the model": spec.WithHistory(greeters(),
			func(_, new *remembering, _ spec.Step) { new.Messages = spec.Messages[greeting]{} }),
	} {
		if _, err := explorer.Check(context.Background(), m, explorer.CheckOptions{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
