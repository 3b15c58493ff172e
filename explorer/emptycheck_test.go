package explorer_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/invariants"
	"github.com/mcheck/mcheck/spec"
)

type lamp struct{ On, Down bool }

// withUnused has one action that takes steps, and one that never does.
func withUnused(env spec.Environment) spec.Model[lamp] {
	return spec.Model[lamp]{
		Name: "lamp", Init: spec.Only(lamp{}), Environment: env, AllowDeadlock: true,
		Actions: []spec.Action[lamp]{
			spec.Do("Used", func(s *lamp) bool { s.On = !s.On; return true }),
			spec.Do("Unused", func(s *lamp) bool { return s.Down }),
		},
	}
}

func TestUnusedAction(t *testing.T) {
	declaredUsed := withUnused(nil)
	declaredUsed.MayBeUnused = map[string]bool{"Unused": false}
	for _, m := range []spec.Model[lamp]{
		withUnused(nil), withUnused(spec.Environment{"Unused": spec.Timeout}), declaredUsed,
		withUnused(spec.Environment{"Used": spec.Crash, "Unused": spec.Recover}),
	} {
		reservedAs(t, checkAlone(t, m, explorer.CheckOptions{}), reservation.UnusedAction, "action Unused never")
	}
	for _, kind := range []spec.EventKind{spec.Crash, spec.Restart, spec.Loss, spec.Fault} {
		r := checkAlone(t, withUnused(spec.Environment{"Unused": kind}), explorer.CheckOptions{})
		reservedAs(t, r, reservation.UnusedAction, "action Unused never")
	}
	unreserved(t, withUnused(spec.Environment{"Unused": spec.Recover}))
	unreserved(t, withUnused(spec.Environment{"Used": spec.Loss, "Unused": spec.Recover}))

	off := withUnused(nil)
	off.MayBeUnused = map[string]bool{"Unused": true}
	unreserved(t, off)
	unreserved(t, spec.WithHistory(off, func(_, _ *struct{ lamp }, _ spec.Step) {}))
	off.MayBeUnused["Misspelt"] = true
	_, err := explorer.Check(t.Context(), off, explorer.CheckOptions{})
	if err == nil || !strings.Contains(err.Error(), `MayBeUnused: unknown action "Misspelt"`) {
		t.Errorf("got the error %v", err)
	}
}

type dialler struct{ spec.Index }

type call struct {
	From, To dialler
	Reply    bool
}

type calls struct {
	Done spec.Fn[dialler, bool, [2]bool]
	Net  spec.Messages[call]
}

// Reductions take the steps that only send at once, and drop the messages that are ignored. Neither makes an action
// unused.
func TestReductionsLeaveNoActionUnused(t *testing.T) {
	nodes := spec.NewDomain[dialler](2)
	net := &spec.Network[calls, dialler, bool, call]{
		Channel: func(s *calls) spec.Channel[call] { return &s.Net },
		Node:    func(s *calls, i dialler) *bool { return s.Done.At(i) },
		From:    func(m *call) dialler { return m.From },
		To:      func(m *call) dialler { return m.To },
	}
	m := spec.Model[calls]{
		Name: "calls", Domains: []spec.AnyDomain{nodes}, Init: spec.Only(calls{}), Network: net, AllowDeadlock: true,
		MayBeUnused: map[string]bool{"Ignore": true}, // it changes nothing
		Actions: []spec.Action[calls]{
			spec.ForAll("Call", nodes.All(), func(s *calls, i dialler) bool {
				s.Net.Send(call{From: i, To: i})
				return true
			}),
			spec.Handle("Echo", net, func(_ *bool, m call, out *spec.Outbox[call]) bool {
				if !m.Reply {
					out.Send(call{m.To, m.From, true})
				}
				return !m.Reply
			}),
			spec.Handle("Finish", net, func(done *bool, m call, _ *spec.Outbox[call]) bool {
				if !m.Reply || *done {
					return false
				}
				*done = true
				return true
			}),
			spec.Handle("Ignore", net, func(done *bool, m call, _ *spec.Outbox[call]) bool { return m.Reply && *done }),
		},
	}
	late := spec.Reduction[bool, call]{Name: "late", Drop: func(_ *call, _, done *bool) bool { return *done }}
	for _, reductions := range [][]spec.Reduction[bool, call]{nil, {late}} {
		net.Reductions = reductions
		r := checkAlone(t, m, explorer.CheckOptions{Certify: true})
		t.Logf("%+v; never enabled: %v", r.Ledger.Reductions, r.Ledger.NeverEnabled)
		if r.Verdict != explorer.Holds || r.Reservations != nil || !r.Ledger.Reductions[len(reductions)].Used {
			t.Errorf("got %s with %+v", r.Verdict, r.Reservations)
		}
	}
}

type unchanging struct{}

func (o unchanging) Apply(int) (unchanging, int) { return o, 0 }

type clientCalls = invariants.Operations[string, unchanging, int, int]

type service struct {
	Phase int
	Seen  *clientCalls // behind a pointer, which the audit must not write through
}

// serviceWith takes the given steps in turn.
func serviceWith(steps ...func(*clientCalls)) spec.Model[service] {
	return spec.Model[service]{
		Name: "service", Init: spec.Only(service{Seen: new(clientCalls)}), AllowDeadlock: true,
		Actions: []spec.Action[service]{spec.Do("Step", func(s *service) bool {
			if s.Phase == len(steps) {
				return false
			}
			steps[s.Phase](s.Seen)
			s.Phase++
			return true
		})},
		Properties: []spec.Property[service]{
			invariants.LinearizableObject("Linearizable", func(s *service) *clientCalls { return s.Seen }),
		},
	}
}

func TestOperationsThatNeverEnd(t *testing.T) {
	begin := func(o *clientCalls) { o.Invoke("reader", 0) }
	respond := func(o *clientCalls) { o.Respond("reader", 0) }
	abandon := func(o *clientCalls) { o.Abandon("reader") }
	again := func(o *clientCalls) { respond(o); begin(o) } // which leaves the state as it was
	write := func(o *clientCalls) { o.Invoke("writer", 1); o.Respond("writer", 0) }
	for _, m := range []spec.Model[service]{
		serviceWith(begin, respond), serviceWith(begin, again), serviceWith(write), serviceWith(begin, write, abandon),
	} {
		unreserved(t, m)
		unreserved(t, m) // the first check has left the initial state as it was
	}
	const none = "no operation ever gets a response, so Linearizable checks nothing"
	for want, models := range map[string][]spec.Model[service]{
		none: {serviceWith(begin), serviceWith(begin, abandon), serviceWith(func(*clientCalls) {})},
		"no operation of reader ever ends, so Linearizable": {serviceWith(begin, write)},
	} {
		for _, m := range models {
			reservedAs(t, checkAlone(t, m, explorer.CheckOptions{}), reservation.NoResponse, want)
		}
	}
	if r := checkAlone(t, serviceWith(begin), explorer.CheckOptions{Properties: []string{}}); r.Reservations != nil {
		t.Errorf("a property that is not checked has the reservations %+v", r.Reservations)
	}
}

// Almost every random walk gives up before the response, which takes 40 steps.
func TestRareResponseIsFound(t *testing.T) {
	steps := []func(*clientCalls){func(o *clientCalls) { o.Invoke("reader", 0) }}
	for range 38 {
		steps = append(steps, func(*clientCalls) {})
	}
	steps = append(steps, func(o *clientCalls) { o.Respond("reader", 0) })
	m := serviceWith(steps...)
	m.Actions = append(m.Actions, spec.Do("GiveUp", func(s *service) bool { s.Phase = len(steps); return true }))
	unreserved(t, m)
}
