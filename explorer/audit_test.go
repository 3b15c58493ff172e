package explorer_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// reservedAs requires one reservation and the verdict of its class, and returns the labels of its run.
func reservedAs(t *testing.T, r *explorer.Result, kind reservation.Kind, text string) (labels string) {
	t.Helper()
	want := explorer.Incomplete
	if kind == reservation.HiddenDeadlock || kind == reservation.BlockedLink {
		want = explorer.Violated
	}
	if r.Verdict != want || len(r.Reservations) != 1 || r.Reservations[0].Kind != kind ||
		!strings.Contains(r.Reservations[0].Text, text) {
		t.Fatalf("got %s with %+v; want %s: %s", r.Verdict, r.Reservations, want, text)
	}
	if run := r.ReservationRuns[kind]; run != nil {
		for _, step := range run.Trace {
			labels += " " + step.Label
		}
	}
	return strings.TrimSpace(labels)
}

func unreserved(t *testing.T, m spec.Checkable) *explorer.Result {
	t.Helper()
	r := checkAlone(t, m, explorer.CheckOptions{Liveness: true})
	if r.Verdict != explorer.Holds || r.Reservations != nil {
		t.Errorf("got %s (%s) with %+v; want a plain holds", r.Verdict, r.Reason, r.Reservations)
	}
	return r
}

// twoLocks has two workers, who take two locks in opposite orders.
type twoLocks struct {
	Held [2]int8 // how many each has
	Down bool    // the first
}

// locking adds an event of some kind, which frees the locks of the first worker and stops it.
func locking(kind spec.EventKind) spec.Model[twoLocks] {
	work := func(s *twoLocks, w int) bool {
		if w == 0 && s.Down || s.Held[w] < 2 && s.Held[0]+s.Held[1] == 2 {
			return false
		}
		s.Held[w] = (s.Held[w] + 1) % 3
		return true
	}
	event := func(s *twoLocks) bool {
		if s.Down {
			return false
		}
		s.Down, s.Held[0] = true, 0
		return true
	}
	return spec.Model[twoLocks]{
		Name: "locks", Init: spec.Only(twoLocks{}), Environment: spec.Environment{"Event": kind},
		Actions: []spec.Action[twoLocks]{spec.ForAll("Work", spec.Range(0, 1), work), spec.Do("Event", event)},
	}
}

func TestFaultHidesDeadlock(t *testing.T) {
	for _, kind := range []spec.EventKind{spec.Crash, spec.Restart, spec.Loss, spec.Fault} {
		for _, o := range []explorer.Options{{}, {Order: explorer.DFS}, {Exact: true}, {Workers: 3, Continue: true}} {
			r := checkAlone(t, locking(kind), explorer.CheckOptions{Options: o})
			if run := reservedAs(t, r, reservation.HiddenDeadlock, "stuck"); run != "Init Work(0) Work(1)" {
				t.Errorf("%s, %+v: the run is %s", kind, o, run)
			}
		}
	}
	for _, kind := range []spec.EventKind{spec.Timeout, spec.Request, spec.Recover} {
		unreserved(t, locking(kind))
	}
	allowed, terminal, bounded, live := locking(spec.Crash), locking(spec.Crash), locking(spec.Crash), locking(spec.Crash)
	allowed.AllowDeadlock = true
	terminal.Terminal = func(s *twoLocks) bool { return s.Held == [2]int8{1, 1} || s.Down }
	bounded.Actions = append(bounded.Actions,
		spec.Do("Abort", func(s *twoLocks) bool { s.Held = [2]int8{}; return true }).
			Bound("never", func(*twoLocks) bool { return false }))
	bounded.MayBeUnused = map[string]bool{"Abort": true}
	for _, m := range []spec.Model[twoLocks]{allowed, terminal, bounded} {
		unreserved(t, m)
	}
	live.Properties = []spec.Property[twoLocks]{spec.Eventually("True", func(*twoLocks) bool { return true })}
	reservedAs(t, checkAlone(t, live, explorer.CheckOptions{Liveness: true}), reservation.HiddenDeadlock, "stuck")
}

// The state is found before the checkpoint, or by one of several ranks.
func TestHiddenDeadlockIsKept(t *testing.T) {
	m := locking(spec.Crash)
	alone := checkAlone(t, m, explorer.CheckOptions{})
	likeAlone(t, alone, onRanks(t, 3, m, explorer.CheckOptions{}, nil))

	type long struct {
		twoLocks
		Steps int
	}
	longer := spec.WithHistory(m, func(_, s *long, _ spec.Step) { s.Steps = min(s.Steps+1, 12) })
	dir := t.TempDir()
	stopped := explorer.Options{MaxStates: 20, Checkpoints: &explorer.Checkpoints{Dir: dir}}
	if r := checkAlone(t, longer, explorer.CheckOptions{Options: stopped}); !r.Stopped || r.Reservations != nil {
		t.Fatalf("got %s with %+v; want a stopped search", r.Verdict, r.Reservations)
	}
	resumed := explorer.Options{Checkpoints: &explorer.Checkpoints{Dir: dir, Resume: true}}
	reservedAs(t, checkAlone(t, longer, explorer.CheckOptions{Options: resumed}), reservation.HiddenDeadlock, "stuck")
}

type update struct{ N int }

func (update) Ends() (from, to any) { return "primary", "backup" }
func (m update) String() string     { return fmt.Sprint("update ", m.N) }

type replication struct {
	Sent, Applied     int
	Resent, Gap, Down bool
	Net               spec.FIFO[update]
}

func updates(s *replication) spec.Channel[update] { return &s.Net }

// replicating has a primary that skips a number after it has resent one. duplicate is what the backup returns for that.
func replicating(duplicate bool) spec.Model[replication] {
	send := func(s *replication) bool { s.Sent++; s.Net.Send(update{s.Sent}); return true }
	resend := func(s *replication) bool {
		if s.Sent == 0 || s.Resent {
			return false
		}
		s.Net.Send(update{s.Sent})
		s.Sent, s.Resent = s.Sent+1, true
		return true
	}
	apply := func(s *replication, m update) bool {
		if m.N <= s.Applied {
			return duplicate
		}
		s.Gap, s.Applied = s.Gap || m.N != s.Applied+1, m.N
		return true
	}
	return spec.Model[replication]{
		Name: "replication", Init: spec.Only(replication{}), AllowDeadlock: true,
		Actions: []spec.Action[replication]{
			spec.Do("Send", send).Bound("sent < 3", func(s *replication) bool { return s.Sent < 3 }),
			spec.Do("Resend", resend), spec.Receive("Apply", updates, apply),
		},
		Properties: []spec.Property[replication]{spec.Invariant("NoGap", func(s *replication) error {
			if s.Gap {
				return errors.New("an update is missing")
			}
			return nil
		})},
	}
}

func TestRefusedMessageHidesAViolation(t *testing.T) {
	if r := checkAlone(t, replicating(true), explorer.CheckOptions{}); r.AsSearched().Verdict != explorer.Violated {
		t.Errorf("got %s if duplicates are discarded", r.Verdict)
	}
	run := reservedAs(t, checkAlone(t, replicating(false), explorer.CheckOptions{}), reservation.BlockedLink,
		"backup can refuse update 1 forever, which blocks its link from primary")
	if run != "Init Send Resend Send Apply(update 1)" {
		t.Errorf("the run is %s", run)
	}
}

// derived is a model that was made from another.
type derived struct {
	spec.Checkable
	lineage machine.Lineage
}

func (d derived) Untyped() *machine.Model {
	m := d.Checkable.Untyped()
	m.Lineage = d.lineage
	return m
}

// A question blocks links on purpose, and an edited copy inherits the conventions of its original.
func TestOnlyOwnModelsAreAudited(t *testing.T) {
	for _, lineage := range []machine.Lineage{{Copy: true}, {Question: true}} {
		unreserved(t, derived{replicating(false), lineage})
		unreserved(t, derived{locking(spec.Crash), lineage})
	}
}

// oneUpdate is sent once, and never again.
func oneUpdate(env spec.Environment, others ...spec.Action[replication]) spec.Model[replication] {
	var first replication
	first.Net.Send(update{1})
	isEmpty := func(s *replication) bool { return s.Net.Len() == 0 }
	apply := spec.Receive("Apply", updates, func(s *replication, m update) bool { s.Applied = m.N; return true })
	return spec.Model[replication]{
		Name: "update", Init: spec.Only(first), AllowDeadlock: true, Environment: env, Actions: append(others, apply),
		Fairness:   []spec.Fairness{spec.Fair()},
		Properties: []spec.Property[replication]{spec.Eventually("Gone", isEmpty)},
	}
}

func TestMessageWithoutAHandler(t *testing.T) {
	upTo := func(last int, declaresEnd bool) spec.Model[replication] {
		m := oneUpdate(nil, spec.Do("Send", func(s *replication) bool {
			if s.Applied != 1 || s.Net.Len() > 0 {
				return false
			}
			s.Net.Send(update{2})
			return true
		}))
		m.Actions[1] = spec.Receive("Apply", updates, func(s *replication, u update) bool {
			if u.N > last {
				return false
			}
			s.Applied = u.N
			return true
		})
		m.Properties = []spec.Property[replication]{spec.Invariant("Any", func(*replication) error { return nil })}
		if declaresEnd {
			m.AllowDeadlock, m.Terminal = false, func(s *replication) bool { return s.Applied == 1 }
		}
		return m
	}
	reservedAs(t, checkAlone(t, upTo(1, false), explorer.CheckOptions{}), reservation.UnreceivedMessage,
		"no handler ever accepts the message update 2 to backup")
	unreserved(t, upTo(2, false))
	unreserved(t, upTo(1, true))
}

func TestCrashedNodeReceives(t *testing.T) {
	crash := spec.Do("Crash", func(s *replication) bool { s.Down = true; return true }).By("backup")
	r := checkAlone(t, oneUpdate(spec.Environment{"Crash": spec.Crash}, crash), explorer.CheckOptions{})
	run := reservedAs(t, r, reservation.CrashedNodeReceives, "backup still receives messages after its Crash")
	if run != "Init Crash Apply(update 1)" {
		t.Errorf("the run is %s", run)
	}
}

func TestMayBeUnusedExcusesAnIdleFault(t *testing.T) {
	type counted struct{ Restarts int }
	for text, restart := range map[string]func(*counted) bool{
		"never changes the state": func(*counted) bool { return true },
		"anything but a counter":  func(s *counted) bool { s.Restarts++; return true },
	} {
		m := spec.Model[counted]{
			Name: "restarts", Init: spec.Only(counted{}), AllowDeadlock: true,
			Actions: []spec.Action[counted]{
				spec.Do("Restart", restart).Bound("once", func(s *counted) bool { return s.Restarts < 1 }),
				spec.Do("Wait", func(*counted) bool { return true }),
			},
			Environment: spec.Environment{"Restart": spec.Restart},
			MayBeUnused: map[string]bool{"Restart": false, "Wait": true},
		}
		r := checkAlone(t, m, explorer.CheckOptions{})
		reservedAs(t, r, reservation.IdleFault, text)
		if advice := r.Reservations[0].Advice; !strings.Contains(advice, "MayBeUnused") {
			t.Errorf("the advice is %q", advice)
		}
		m.MayBeUnused["Restart"] = true
		unreserved(t, m)
	}
}

func TestFaultThatChangesNothing(t *testing.T) {
	restart := spec.Do("Restart", func(*replication) bool { return true })
	r := checkAlone(t, oneUpdate(spec.Environment{"Restart": spec.Restart}, restart), explorer.CheckOptions{})
	reservedAs(t, r, reservation.IdleFault, "the fault Restart never changes the state")

	// The audit does not get as far as the only state that the fault changes, but the search does.
	const last = 6000
	rare := spec.Model[int]{
		Name: "rare", Init: spec.Only(0), Environment: spec.Environment{"Flip": spec.Fault}, AllowDeadlock: true,
		Actions: []spec.Action[int]{
			spec.Do("Count", func(n *int) bool { *n = min(*n+1, 5*last); return true }),
			spec.Do("Flip", func(n *int) bool {
				if *n == 5*last {
					*n = -1
				}
				return true
			}),
		},
	}
	unreserved(t, rare)
}

func TestStopDuringTheAudit(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	crash := spec.ForAll("Crash", spec.Only(1), func(s *replication, _ int) bool { s.Down = true; return true }).
		By(func(*replication, int) string { cancel(); return "backup" }) // a search for safety does not ask
	m := oneUpdate(spec.Environment{"Crash": spec.Crash}, crash)
	m.Properties, m.Fairness = nil, nil
	r, err := explorer.Check(ctx, m, explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Incomplete || !strings.Contains(r.Reason, "after the search") {
		t.Errorf("got %+v, %v", r, err)
	}
}

func TestProgressSaysThatNothingIsLost(t *testing.T) {
	lose := func(can bool) spec.Action[replication] {
		return spec.Receive("Lose", updates, func(*replication, update) bool { return can })
	}
	lossy, safety, unfair := spec.Environment{"Lose": spec.Loss}, oneUpdate(nil), oneUpdate(nil)
	safety.Properties = nil
	unfair.Fairness = nil
	unfair.Properties = []spec.Property[replication]{spec.Eventually("True", func(*replication) bool { return true })}
	for name, c := range map[string]struct {
		model spec.Model[replication]
		says  bool
	}{
		"no loss":             {oneUpdate(nil), true},
		"a loss never occurs": {oneUpdate(lossy, lose(false)), true},
		"a loss":              {oneUpdate(lossy, lose(true)), false},
		"only safety":         {safety, false},
		"delivery is unfair":  {unfair, false},
	} {
		if c.model.Environment != nil {
			c.model.MayBeUnused = map[string]bool{"Lose": true}
		}
		notes := unreserved(t, c.model).Ledger.Notes.Texts()
		if slices.ContainsFunc(notes, func(n string) bool { return strings.Contains(n, "no message is lost") }) != c.says {
			t.Errorf("%s: the notes are %q", name, notes)
		}
	}
}
