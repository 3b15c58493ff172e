package explorer_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// patients are greeters who receive a greeting again and again, to no effect.
func patients(answer func(m greeting, out *spec.Outbox[greeting]), properties []spec.Property[friendsState], reductions ...abstraction) spec.Model[friendsState] {
	m := greeters(reductions...)
	m.Actions[1] = spec.Handle("Receive", m.Network.(*network), func(n *friendState, g greeting, out *spec.Outbox[greeting]) bool {
		n.Greeted = true
		answer(g, out)
		return true
	})
	m.Properties = properties
	return m
}

func silent(greeting, *spec.Outbox[greeting]) {}

var friends = spec.NewDomain[friend](2)

func both(s *friendsState, is func(*friendState) bool) bool {
	for p := range friends.All() {
		if !is(s.Friends.At(p)) {
			return false
		}
	}
	return true
}

func allGreeted(s *friendsState) bool {
	return both(s, func(n *friendState) bool { return n.Greeted })
}

// TestIdleReceipts: a property of steps may say something of a receipt that changes nothing, of a message that message abstraction drops.
func TestIdleReceipts(t *testing.T) {
	over := []spec.Property[friendsState]{
		spec.StepInvariant("NothingAfterwards", func(old, _ *friendsState, _ spec.Step) error {
			if allGreeted(old) {
				return errors.New("a step is taken")
			}
			return nil
		}),
	}
	again := []spec.Property[friendsState]{
		spec.ReachableStep("Again", func(old, _ *friendsState, step spec.Step) bool { return step.Action == "Receive" && allGreeted(old) }),
	}
	for _, o := range []explorer.CheckOptions{{NoReduction: true}, {Certify: true}, {Small: patients(silent, nil, received), SmallName: "these constants"}} {
		if r, err := explorer.Check(t.Context(), patients(silent, over, received), o); err != nil || r.Verdict != explorer.Violated || len(r.Violation().Trace) != 6 {
			t.Errorf("%+v: %v, %v, want a violation in state 6", o, r, err)
		}
		if r, err := explorer.Check(t.Context(), patients(silent, again, received), o); err != nil || r.Verdict != explorer.Holds || !r.Ledger.Witnesses[0].Found {
			t.Errorf("%+v: %v, %v, want the witness", o, r, err)
		}
	}
}

// TestNoIdleReceipts: a property need not make sense of receipts that change nothing where there are none, and reductions stay in use.
func TestNoIdleReceipts(t *testing.T) {
	for name, fails := range map[string]func() error{
		"violated": func() error { return errors.New("no friend is greeted") },
		"panics":   func() error { panic("no friend is greeted") },
	} {
		m := greeters(received)
		m.Properties = []spec.Property[friendsState]{
			spec.StepInvariant("Greeted", func(old, new *friendsState, step spec.Step) error {
				if step.Action == "Receive" && old.Friends == new.Friends {
					return fails()
				}
				return nil
			}),
		}
		for _, o := range []explorer.CheckOptions{{Certify: true}, {Small: greeters(received), SmallName: "these constants"}} {
			r, err := explorer.Check(t.Context(), m, o)
			if err != nil || r.Verdict != explorer.Holds || r.Ledger.Reductions[0].Evidence.States == 0 {
				t.Errorf("%s, %+v: %v, %v, want it to hold, with the reduction", name, o, r, err)
			}
		}
	}
}

// TestCertifiedOnce: what refutes a certificate may be no reduction, but a handler that does not answer the sender.
func TestCertifiedOnce(t *testing.T) {
	passOn := func(g greeting, out *spec.Outbox[greeting]) { out.Send(greeting{g.To, g.To}) }
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	r, err := explorer.Check(ctx, patients(passOn, nil, received), explorer.CheckOptions{Certify: true})
	if err != nil || r.Verdict != explorer.Holds || r.Ledger.Reductions[0].Name == received.Name && r.Ledger.Reductions[0].Evidence.States > 0 {
		t.Errorf("%v, %v", r, err)
	}
}

// TestUncertifiedIsNotShortest: a reduction that no certificate has judged may have hidden a shorter trace.
func TestUncertifiedIsNotShortest(t *testing.T) {
	greeted := []spec.Property[friendsState]{spec.Invariant("NotBoth", func(s *friendsState) error {
		if both(s, func(n *friendState) bool { return n.Greets }) {
			return errors.New("both greet")
		}
		return nil
	})}
	r, err := explorer.Check(t.Context(), patients(silent, greeted, everything), explorer.CheckOptions{Certify: true})
	if err != nil || r.Verdict != explorer.Violated || !r.Violation().Unshortened {
		t.Errorf("%v, %v, want a trace that is perhaps not a shortest one", r, err)
	}
}

// TestEmptySlicesAreNil: the encoding does not tell nil from an empty slice, so a model that does is refused.
func TestEmptySlicesAreNil(t *testing.T) {
	type state struct {
		Opened int8
		Log    []int8
	}
	m := spec.Model[state]{
		Name: "log", Init: spec.Only(state{}), AllowDeadlock: true,
		Actions: []spec.Action[state]{spec.Do("Open", func(s *state) bool {
			if s.Log != nil || s.Opened == 3 {
				return false
			}
			s.Log, s.Opened = []int8{}, s.Opened+1
			return true
		})},
	}
	const want = "Open is disabled on the original state but enabled on a copy"
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%v, %v, want the error %q", r, err, want)
	}
}

// TestIdleReceiptsAfterResume: what a search has seen of such receipts is kept in its checkpoints.
func TestIdleReceiptsAfterResume(t *testing.T) {
	m := patients(silent, []spec.Property[friendsState]{
		spec.StepInvariant("Once", func(old, new *friendsState, step spec.Step) error {
			one := 0
			for p := range friends.All() {
				if old.Friends.At(p).Greeted {
					one++
				}
			}
			if step.Action == "Receive" && one == 1 && old.Friends == new.Friends {
				return errors.New("greeted again")
			}
			return nil
		}),
	}, received)
	o := explorer.CheckOptions{Small: patients(silent, nil, received), SmallName: "these constants"}
	cut := 0
	for limit := range 9 {
		o.MaxStates = uint64(limit + 1)
		o.Checkpoints = &explorer.Checkpoints{Dir: t.TempDir()}
		if r, err := explorer.Check(t.Context(), m, o); err != nil || r.Verdict != explorer.Incomplete {
			continue // it was found
		}
		cut++
		o.MaxStates, o.Checkpoints = 0, &explorer.Checkpoints{Dir: o.Checkpoints.Dir, Resume: true}
		if r, err := explorer.Check(t.Context(), m, o); err != nil || r.Verdict != explorer.Violated {
			t.Errorf("resumed after %d states: %v, %v, want a violation", limit+1, r, err)
		}
	}
	if cut == 0 {
		t.Error("no run was cut short")
	}
}

// numbered is a message of some kind between friends who count.
type numbered struct {
	From, To friend
	Kind     uint8
}

type senderState struct {
	Friends spec.Fn[friend, uint8, [2]uint8]
	Sent    spec.Messages[numbered]
}

// senders send a message of kind 1, and then one of kind 2. Only those of kind 2 matter to who receives them.
func senders(r spec.Reduction[uint8, numbered], properties ...spec.Property[senderState]) spec.Model[senderState] {
	net := &spec.Network[senderState, friend, uint8, numbered]{
		Channel: func(s *senderState) spec.Channel[numbered] { return &s.Sent }, Node: func(s *senderState, f friend) *uint8 { return s.Friends.At(f) },
		From: func(m *numbered) friend { return m.From }, To: func(m *numbered) friend { return m.To },
		Reductions: []spec.Reduction[uint8, numbered]{r},
	}
	return spec.Model[senderState]{
		Name: "senders", Domains: []spec.AnyDomain{friends}, Init: spec.Only(senderState{}), Network: net, AllowDeadlock: true, Properties: properties,
		Actions: []spec.Action[senderState]{
			spec.ForAll2("Send", friends.Pairs(), func(s *senderState, p, q friend) bool {
				n := s.Friends.At(p)
				if *n == 2 {
					return false
				}
				*n++
				s.Sent.Send(numbered{p, q, *n})
				return true
			}),
			spec.Handle("Receive", net, func(n *uint8, m numbered, _ *spec.Outbox[numbered]) bool {
				if m.Kind == 2 && *n == 1 {
					*n = 2
				}
				return true
			}),
		},
	}
}

// TestLaterThanNecessary: the receipt of a message that message abstraction drops may violate a property sooner than what the search
// finds, whose trace is not claimed to be a shortest one then.
func TestLaterThanNecessary(t *testing.T) {
	noise := spec.Reduction[uint8, numbered]{Name: "noise", Drop: func(m *numbered, _, _ *uint8) bool { return m.Kind == 1 }}
	m := senders(noise, spec.StepInvariant("NothingReceived", func(_, _ *senderState, step spec.Step) error {
		if step.Action == "Receive" {
			return errors.New("a message was received")
		}
		return nil
	}))
	for _, o := range []explorer.CheckOptions{{NoReduction: true}, {Certify: true}, {Small: m, SmallName: "these constants"}} {
		r, err := explorer.Check(t.Context(), m, o)
		if err != nil || r.Verdict != explorer.Violated {
			t.Fatalf("%+v, %v, want a violation", r, err)
		}
		if v := r.Violation(); len(v.Trace) > 3 && !v.Unshortened {
			t.Errorf("certified %v: %d steps are claimed to be the fewest, want 2", o.Certify, len(v.Trace)-1)
		}
	}
}
