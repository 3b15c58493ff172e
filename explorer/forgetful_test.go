package explorer_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/invariants"
	"github.com/mcheck/mcheck/spec"
)

func TestForgetfulInvariantsAreNoted(t *testing.T) {
	holds := func(s *int, i int) (int, bool) { return 0, *s == i }
	log := invariants.Log[int, int, int]{
		Len: func(*int, int) int { return 0 }, At: func(*int, int, int) int { return 0 },
	}
	for instead, p := range map[string]spec.Property[int]{
		"AtMostOneEver":         invariants.AtMostOne("P", spec.Range(0, 1), holds),
		"AgreementEver":         invariants.Agreement("P", spec.Range(0, 1), holds),
		"PrefixConsistencyEver": invariants.PrefixConsistency("P", spec.Range(0, 1), log),
	} {
		for _, env := range []spec.Environment{nil, {"Pass": spec.Restart}} {
			r := checkAlone(t, spec.Model[int]{
				Name: "lock", Init: spec.Only(0), Environment: env, AllowDeadlock: true,
				Properties: []spec.Property[int]{p},
				Actions:    []spec.Action[int]{spec.Do("Pass", func(s *int) bool { *s = 1 - *s; return true })},
			}, explorer.CheckOptions{})
			isNoted := strings.Contains(strings.Join(r.Ledger.Notes.Texts(), "\n"), instead)
			if isNoted != (env != nil) || len(r.Reservations) > 0 {
				t.Errorf("%s with %v: got %q and %v", instead, env, r.Ledger.Notes.Texts(), r.Reservations)
			}
		}
	}
}

func TestRestartThatForgetsNothing(t *testing.T) {
	r := checkAlone(t, spec.Model[int]{
		Name: "count", Init: spec.Only(0), Environment: spec.Environment{"Restart": spec.Restart}, AllowDeadlock: true,
		Actions: []spec.Action[int]{
			spec.Do("Restart", func(n *int) bool { *n++; return true }).
				Bound("once", func(n *int) bool { return *n < 1 }),
		},
	}, explorer.CheckOptions{})
	reservedAs(t, r, reservation.IdleFault, "the fault Restart was not seen to change anything but a counter")
}

// twoWayMessage goes from one of two nodes to the other.
type twoWayMessage struct{ From, To string }

func (m twoWayMessage) Ends() (from, to any) { return m.From, m.To }

func TestCrashOfNobodyNamesNoHandler(t *testing.T) {
	type state struct {
		Net  spec.FIFO[twoWayMessage]
		Down bool
		Got  int
	}
	var first state
	first.Net.Send(twoWayMessage{"client", "server"})
	first.Net.Send(twoWayMessage{"server", "client"})
	net := func(s *state) spec.Channel[twoWayMessage] { return &s.Net }
	r := checkAlone(t, spec.Model[state]{
		Name: "nobody", Init: spec.Only(first), Environment: spec.Environment{"Crash": spec.Crash}, AllowDeadlock: true,
		Actions: []spec.Action[state]{
			spec.Receive("Finish", net, func(s *state, _ twoWayMessage) bool { s.Got++; return true }),
			spec.Do("Crash", func(s *state) bool { s.Down = true; return true }),
		},
	}, explorer.CheckOptions{})
	reservedAs(t, r, reservation.CrashedNodeReceives, "every node still receives messages after Crash")
	if advice := r.Reservations[0].Advice; strings.Contains(advice, "Finish") || !strings.Contains(advice, "By") {
		t.Errorf("the advice is %q", advice)
	}
}
