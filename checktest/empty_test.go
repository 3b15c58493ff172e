package checktest_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/invariants"
	"github.com/mcheck/mcheck/spec"
)

// outcomeOf runs a test, and returns whether it has failed, and its log on one line.
func outcomeOf(t *testing.T, run func(testing.TB)) (failed bool, log string) {
	t.Helper()
	r := &recorder{TB: t}
	defer func() {
		if cause := recover(); cause != nil && !r.failed {
			panic(cause)
		}
		failed, log = r.failed, strings.Join(strings.Fields(r.log.String()), " ")
	}()
	run(r)
	return
}

type pair struct {
	Standby bool
	Retries int
}

// failover is a wrong design, in which the standby applies a retry.
func failover(takesOver func(*pair) bool, retries int) spec.Model[pair] {
	return spec.Model[pair]{
		Name: "pair", Init: spec.Only(pair{}), AllowDeadlock: true,
		Actions: []spec.Action[pair]{
			spec.Do("TakeOver", func(s *pair) bool {
				if !takesOver(s) {
					return false
				}
				s.Standby = true
				return true
			}),
			spec.Do("Retry", func(s *pair) bool { s.Retries++; return true }).
				Bound("retries remain", func(s *pair) bool { return s.Retries < retries }),
		},
		Environment: spec.Environment{"TakeOver": spec.Timeout, "Retry": spec.Timeout},
		Properties: []spec.Property[pair]{spec.Invariant("NoRetryAtStandby", func(s *pair) error {
			if s.Standby && s.Retries > 0 {
				return errors.New("the standby has applied a retry")
			}
			return nil
		})},
	}
}

type cell struct{ Value int }

func (c cell) Apply(int) (cell, int) { return c, c.Value }

type reading struct {
	Phase int
	Seen  invariants.Operations[string, cell, int, int]
}

// oneRead begins a read in its first step, and calls end in the second.
func oneRead(end func(*reading)) spec.Model[reading] {
	step := func(s *reading) bool {
		if s.Phase == 2 {
			return false
		}
		if s.Phase++; s.Phase == 1 {
			s.Seen.Invoke("reader", 0)
		} else {
			end(s)
		}
		return true
	}
	seen := func(s *reading) *invariants.Operations[string, cell, int, int] { return &s.Seen }
	return spec.Model[reading]{
		Name: "reads", Init: spec.Only(reading{}), AllowDeadlock: true,
		Actions:    []spec.Action[reading]{spec.Do("Step", step)},
		Properties: []spec.Property[reading]{invariants.LinearizableObject("Linearizable", seen)},
	}
}

type backlog struct{ Asked, Done int }

// jobs has a bound on an action of the given kind, and none on the protocol.
func jobs(kind spec.EventKind) spec.Model[backlog] {
	idle := func(s *backlog) bool { return s.Done == s.Asked }
	return spec.Model[backlog]{
		Name: "jobs", Init: spec.Only(backlog{}), Fairness: []spec.Fairness{spec.Fair()}, Terminal: idle,
		Actions: []spec.Action[backlog]{
			spec.Do("Ask", func(s *backlog) bool { s.Asked++; return true }).
				Bound("requests remain", func(s *backlog) bool { return s.Asked < 2 }),
			spec.Do("Work", func(s *backlog) bool {
				if idle(s) {
					return false
				}
				s.Done++
				return true
			}),
		},
		Environment: spec.Environment{"Ask": kind},
		Properties:  []spec.Property[backlog]{spec.AlwaysEventually("CatchesUp", idle)},
	}
}

func TestEmptyChecks(t *testing.T) {
	always, inverted := func(*pair) bool { return true }, func(s *pair) bool { return s.Standby }
	checktest.Refute(t, failover(always, 1), "NoRetryAtStandby")
	nothing := failover(always, 1)
	nothing.Properties = nil
	vacuous := jobs(spec.Request)
	vacuous.Properties = []spec.Property[backlog]{spec.Temporal("Drains", spec.LeadsTo(
		spec.Pred("ten wait", func(s *backlog) bool { return s.Asked == 10 }),
		spec.Pred("ten are done", func(s *backlog) bool { return s.Done == 10 })))}
	for want, model := range map[string]spec.Checkable{
		"the action TakeOver never takes a step":                            failover(inverted, 1),
		"the action Retry never takes a step":                               failover(always, 0),
		"no operation ever gets a response, so Linearizable checks nothing": oneRead(func(*reading) {}),
		"a bound has cut off steps":                                         jobs(spec.Timeout),
		"neither a property nor the absence of deadlock was checked":        nothing,
		"no run reaches the situation from which progress is claimed":       vacuous,
	} {
		failed, log := outcomeOf(t, func(t testing.TB) { checktest.Run(t, model) })
		if !failed || !strings.Contains(log, "INCOMPLETE: "+want) || !strings.Contains(log, " advice ") {
			t.Errorf("%s: failed = %t:\n%s", want, failed, log)
		}
	}
}

func TestNoteOnScopeDoesNotFail(t *testing.T) {
	onlyDeadlock := counter(9)
	onlyDeadlock.Properties, onlyDeadlock.AllowDeadlock = nil, false
	onlyDeadlock.Terminal = func(*State) bool { return true }
	if r := checktest.Run(t, onlyDeadlock); r.Reservations.Clauses() != "no property was checked" {
		t.Errorf("got the reservations %q", r.Reservations.Clauses())
	}
}

func TestBoundOnRequestsOrFaults(t *testing.T) {
	for _, kind := range []spec.EventKind{spec.Request, spec.Restart} {
		failed, log := outcomeOf(t, func(t testing.TB) {
			if r := checktest.Run(t, jobs(kind)); len(r.Reservations) > 0 {
				t.Fatalf("got the reservations %q", r.Reservations.Clauses())
			}
		})
		if failed || strings.Contains(log, "livelock") || !strings.Contains(log, "assumes that Ask steps stop") {
			t.Errorf("%s: failed = %t:\n%s", kind, failed, log)
		}
	}
}

func TestTraceShowsOperations(t *testing.T) {
	model := oneRead(func(s *reading) { s.Seen.Respond("reader", 7) })
	ends := spec.Reachable("Ends", func(s *reading) bool { return s.Phase == 2 })
	const want = "0 initial state: phase = 0, seen = no operations 1 Step phase 0 -> 1 reader invokes 0 " +
		"2 Step phase 1 -> 2 reader gets the response 7 "
	for verdict, run := range map[string]func(testing.TB){
		"VIOLATED": func(t testing.TB) { checktest.Refute(t, model, "Linearizable") },
		"SHOWN":    func(t testing.TB) { checktest.Show(t, model, ends) },
	} {
		if failed, log := outcomeOf(t, run); failed || !strings.HasPrefix(log, want+verdict) {
			t.Errorf("failed = %t:\n%s", failed, log)
		}
	}
}

type ping struct{ From, To string }

func (p ping) Ends() (from, to any) { return p.From, p.To }

type pings struct {
	Sent [2]bool
	Got  int
	Net  spec.FIFO[ping]
}

// pinging numbers its clients in one action, and names them in its messages.
func pinging(receive func(*pings, ping) bool) spec.Model[pings] {
	send := spec.ForAll("Send", spec.Range(0, 1), func(s *pings, i int) bool {
		if s.Sent[i] {
			return false
		}
		s.Sent[i] = true
		s.Net.Send(ping{fmt.Sprint("c", i+1), "server"})
		return true
	})
	get := spec.Receive("Get", func(s *pings) spec.Channel[ping] { return &s.Net }, receive)
	return spec.Model[pings]{
		Name: "pings", Init: spec.Only(pings{}), AllowDeadlock: true, Fairness: []spec.Fairness{spec.Fair()},
		Actions:    []spec.Action[pings]{send, get},
		Properties: []spec.Property[pings]{spec.Eventually("Arrives", func(s *pings) bool { return s.Got == 2 })},
	}
}

// Code that compiled as it is suggested would name the processes 0 and 1, and the property would hold for those.
func TestFairnessAdviceHasAPlaceholder(t *testing.T) {
	model := pinging(func(s *pings, _ ping) bool { s.Got++; return true })
	failed, log := outcomeOf(t, func(t testing.TB) { checktest.Run(t, model) })
	if !failed || !strings.Contains(log, ".By(func(_ *pings, p int) string { return NAME_OF_THE_PROCESS })") {
		t.Errorf("failed = %t:\n%s", failed, log)
	}
}

func TestPanicIsAnAssertion(t *testing.T) {
	model := pinging(func(s *pings, p ping) bool {
		if s.Got++; s.Got == 1 && p.From == "c2" {
			panic("c2 came first")
		}
		return true
	})
	failed, log := outcomeOf(t, func(t testing.TB) { checktest.Run(t, model) })
	if !failed || !strings.Contains(log, "panicked: c2 came first") || !strings.Contains(log, "c2 sends ping to server") {
		t.Errorf("failed = %t:\n%s", failed, log)
	}
}
