package replicated_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/model/datatype"
	"github.com/mcheck/mcheck/replicated"
)

// register is a last-writer-wins register.
type register struct {
	value string
	at    int
}

func (r *register) merge(other *register) {
	if other.at > r.at || other.at == r.at && other.value > r.value {
		*r = *other
	}
}

// trusting replaces the value, even if the time is not later.
func trusting(r *register, u update) bool { *r = register{u.Op, u.Time}; return true }

func careful(r *register, u update) bool { r.merge(&register{u.Op, u.Time}); return true }

// tieProof survives a clock that has not advanced, but not one that lags.
func tieProof(r *register, u update) bool {
	if u.Time == r.at {
		return careful(r, u)
	}
	return trusting(r, u)
}

func registers(write func(*register, update) bool, clock replicated.Clock) replicated.States[register, string] {
	return replicated.States[register, string]{
		New: zero[register], Merge: (*register).merge, Read: func(r *register) string { return r.value },
		Ops: ops[register]{"a": write, "b": write}, Clock: clock, Replicas: 2, Updates: 2,
	}
}

func TestClocks(t *testing.T) {
	for name, c := range map[string]struct {
		write func(*register, update) bool
		clock replicated.Clock
		want  string
	}{
		"tie":     {trusting, replicated.WallClock, `^(Strong|Merge).*\|clocks may tie.*passes with Clock: .*Lamport`},
		"lag":     {tieProof, replicated.WallClock, "^StrongConvergence"},
		"correct": {careful, replicated.WallClock, `^holds.*\|clocks tied and lagged, but never`},
		"lamport": {trusting, replicated.LamportClock, `^holds.*\|each time is assumed to exceed[^|]*$`},
		"unset":   {careful, 0, `^holds.*clocks that tie and lag also passed$`},
		"invalid": {careful, 3, "invalid Clock 3"},
	} {
		t.Run(name, func(t *testing.T) { expect(t, registers(c.write, c.clock).Model(), explorer.CheckOptions{}, c.want) })
	}
}

func TestUnsetClockHasReservation(t *testing.T) {
	// Its first write ignores the time, so only the search finds out that the type uses it.
	late := func(r *register, u update) bool {
		if r.at == 0 {
			u.Time = 1
		}
		return trusting(r, u)
	}
	for name, write := range map[string]func(*register, update) bool{"at once": trusting, "later": late} {
		r, err := explorer.Check(t.Context(), registers(write, 0).Model(), explorer.CheckOptions{})
		if err != nil {
			t.Fatal(err)
		}
		run := r.ReservationRuns[reservation.FailsWithWallClock]
		if r.Verdict != explorer.Incomplete || len(r.Reservations) != 1 || run == nil {
			t.Fatalf("%s: got the reservations %v, expected one with a run", name, r.Reservations)
		}
		expectNoLawDecided(t, r)
		isOther := func(s explorer.Step) bool { return s.Action != datatype.UpdateAction }
		writes := slices.DeleteFunc(slices.Clone(run.Trace), isOther)
		if len(writes) != 2 || !strings.Contains(writes[1].Sentence, "at time 1") {
			t.Errorf("%s: got the writes %v, expected two, of which the second is not later", name, writes)
		}
	}
}

func TestUnsetClockIsNoViolation(t *testing.T) {
	for kind, onSkew := range map[reservation.Kind]func(interrupt func()){
		reservation.FailsWithWallClock: func(func()) { panic("time went back") },
		reservation.WallClockUndecided: func(interrupt func()) { interrupt() },
	} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		write := func(r *register, u update) bool {
			if r.at == 0 {
				u.Time = 1 // so the first call that depends on the time is also one that fails
			} else if u.Time <= r.at {
				onSkew(cancel)
			}
			return careful(r, u)
		}
		r, err := explorer.Check(ctx, registers(write, 0).Model(), explorer.CheckOptions{})
		if err != nil || r.Verdict != explorer.Incomplete || !r.Reservations.Has(kind) {
			t.Fatalf("got %+v and %v, expected INCOMPLETE with the reservation %s", r, err, kind)
		}
		expectNoLawDecided(t, r)
	}
}

func expectNoLawDecided(t *testing.T, r *explorer.Result) {
	t.Helper()
	laws := []string{"StrongConvergence", "MergeIdempotent", "MergeCommutes", "MergeAssociates", "MergeIsolates"}
	for _, law := range laws {
		if _, undecided := r.Reservations.Undecided(law); !undecided {
			t.Errorf("%s counts as decided, despite %v", law, r.Reservations.Texts())
		}
	}
}

func TestUnfinishedSearchWithLamportClockIsNamed(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	model := datatype.Of(registers(trusting, replicated.WallClock).Model())
	stricter := model.Stricter
	model.Stricter = func() []datatype.Alternative {
		cancel()
		return stricter()
	}
	r, err := explorer.Check(ctx, model, explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Violated {
		t.Fatalf("got %+v and %v, expected a violation", r, err)
	}
	const want = "did not determine whether the check passes with Clock: replicated.LamportClock;"
	if notes := strings.Join(r.Ledger.Notes.Texts(), "|"); !strings.Contains(notes, want) {
		t.Errorf("got the notes %q, expected %q", notes, want)
	}
}

func TestSimulationSearchesNoOtherClock(t *testing.T) {
	opts := explorer.CheckOptions{Options: explorer.Options{Order: explorer.Simulate}}
	expect(t, registers(trusting, replicated.WallClock).Model(), opts, `\(Clock: WallClock\)$`)
}

func TestTypeWithoutTimePaysNothing(t *testing.T) {
	model := merging((*counter).merge)
	unset := checktest.Run(t, model)
	if datatype.Of(model).WithWallClock() != nil {
		t.Error("the type is searched again with a wall clock")
	}
	wall := checktest.Run(t, varied(func(d *counting) { d.Clock = replicated.WallClock }))
	if wall.Distinct != unset.Distinct {
		t.Errorf("got %d states with a wall clock, and %d without", wall.Distinct, unset.Distinct)
	}
}

// Only Want looks at the time of the second operation.
func TestUpdateThatIgnoresItsTimeIsTriedAtAll(t *testing.T) {
	d := registers(careful, replicated.WallClock)
	d.Ops = ops[register]{"a": careful, "nothing": func(*register, update) bool { return true }}
	d.Read = func(*register) string { return "" }
	d.Want = func(seen []update) string {
		if len(seen) == 1 && seen[0].Op == "nothing" && seen[0].Time > 1 {
			return "a clock that is ahead"
		}
		return ""
	}
	checktest.Refute(t, d.Model(), "QueryMeetsSpec")
}

// timesTried returns the times of each run's updates, by the replicas that have made them.
func timesTried(t *testing.T, replicas, updates int) map[string]map[string]bool {
	tried := map[string]map[string]bool{}
	checktest.Run(t, replicated.States[map[string]int, int]{
		New:   func(string) *map[string]int { return &map[string]int{} },
		Merge: func(a, b *map[string]int) { maps.Copy(*a, *b) },
		Read:  func(m *map[string]int) int { return len(*m) },
		Ops:   ops[map[string]int]{"log": func(m *map[string]int, u update) bool { (*m)[u.ID] = u.Time; return true }},
		Clock: replicated.WallClock, Replicas: replicas, Updates: updates,
		Want: func(seen []update) int {
			for k, u := range seen {
				if slices.ContainsFunc(seen[k:], u.After) {
					return -1 // Want's updates are out of order
				}
			}
			slices.SortFunc(seen, func(a, b update) int { return strings.Compare(a.ID, b.ID) })
			by, times := "", ""
			for _, u := range seen {
				by, times = by+u.Replica, times+fmt.Sprint(u.Time)
			}
			if tried[by] == nil {
				tried[by] = map[string]bool{}
			}
			tried[by][times] = true
			return len(seen)
		},
	}.Model())
	return tried
}

func TestWallClockShowsEveryOrder(t *testing.T) {
	tried := timesTried(t, 3, 3)
	if got := len(tried["r1r2r3"]); got != 13 { // the ordered Bell number of 3
		t.Errorf("three replicas had %d orders of times, expected 13", got)
	}
	if got := slices.Sorted(maps.Keys(tried["r1r1r1"])); !slices.Equal(got, []string{"111", "112", "122", "123"}) {
		t.Errorf("one replica had the times %v, expected those that never go back", got)
	}
	tried = timesTried(t, 2, 4)
	if got := slices.Sorted(maps.Keys(tried["r1r1r1r1"])); !slices.Equal(got, []string{"1234"}) {
		t.Errorf("the longest run had the times %v, expected those of a Lamport clock", got)
	}
}

// The search with a wall clock has three updates, which are too few for this value to change.
func TestShortRunsWithWallClockAccuseNobody(t *testing.T) {
	d := registers(careful, 0)
	d.Ops, d.Updates = ops[register]{"a": careful}, 4
	d.Read = func(r *register) string { return fmt.Sprint(r.at >= 4) }
	expect(t, d.Model(), explorer.CheckOptions{}, `^holds.*clocks that tie and lag also passed$`)
}

func TestTypeThatNeverChangesNamesItsIdleOperations(t *testing.T) {
	idle := registers(func(*register, update) bool { return true }, 0)
	expect(t, idle.Model(), explorer.CheckOptions{}, `^ValueChanges.*Ops\["a"\] always left its own replica unchanged`)
}
