package explorer_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/spec"
)

// threads is two threads that each need two locks, after some unrelated work.
type threads struct {
	PC, Owner, Tries [2]int8
	Backing          [2]bool
	Beat             bool
	Work             [3]int8
}

func bothDone(s *threads) bool { return s.PC == [2]int8{3, 3} }

// twoThreads returns threads that wait in the given way. If opposite is set, they take the locks in opposite orders.
// They may start only after all of (work+1)^3 other states.
func twoThreads(waiting string, opposite bool, work int8) spec.Model[threads] {
	wanted := func(s *threads, p int) *int8 {
		if opposite && p == 1 {
			return &s.Owner[1-s.PC[p]]
		}
		return &s.Owner[s.PC[p]]
	}
	waits := func(s *threads, p int) bool { return s.PC[p] < 2 && *wanted(s, p) != 0 }
	m := spec.Model[threads]{
		Name: waiting, Init: spec.Only(threads{}), Terminal: bothDone, MayBeUnused: map[string]bool{"Work": work == 0},
		Actions: []spec.Action[threads]{
			spec.ForAll("Work", spec.Range(0, 2), func(s *threads, k int) bool {
				if s.Work[k] == work {
					return false
				}
				s.Work[k]++
				return true
			}),
			spec.ForAll("Acquire", spec.Range(0, 1), func(s *threads, p int) bool {
				if s.Work != [3]int8{work, work, work} || s.PC[p] >= 2 || s.Backing[p] {
					return false
				}
				if waits(s, p) {
					return waiting == "spin"
				}
				*wanted(s, p), s.PC[p] = int8(p+1), s.PC[p]+1
				return true
			}),
			spec.ForAll("Release", spec.Range(0, 1), func(s *threads, p int) bool {
				if s.PC[p] != 2 {
					return false
				}
				s.Owner, s.PC[p] = [2]int8{}, 3
				return true
			}),
		},
	}
	switch waiting {
	case "allowed":
		m.AllowDeadlock = true
	case "heartbeat":
		m.Actions = append(m.Actions, spec.Do("Beat", func(s *threads) bool { s.Beat = !s.Beat; return true }))
		m.Environment = spec.Environment{"Beat": spec.Timeout}
	case "retry":
		m.Actions = append(m.Actions, spec.ForAll("Retry", spec.Range(0, 1), func(s *threads, p int) bool {
			if !waits(s, p) {
				return false
			}
			s.Tries[p]++
			return true
		}).Bound("tries < 2", func(s *threads, p int) bool { return s.Tries[p] < 2 }))
	case "back-off":
		m.Actions = append(m.Actions, spec.ForAll("BackOff", spec.Range(0, 1), func(s *threads, p int) bool {
			if !s.Backing[p] && !waits(s, p) {
				return false
			}
			s.Backing[p] = !s.Backing[p]
			return true
		}))
	}
	return m
}

func TestWaitingIsNoWayOut(t *testing.T) {
	for waiting, text := range map[string]string{
		"spin": "the steps of Acquire change nothing", "allowed": "Terminal is false", "heartbeat": "a loop of Beat",
		"retry": "only Retry can go on", "back-off": "a loop of BackOff",
	} {
		kind := reservation.HiddenDeadlock
		if waiting == "retry" {
			kind = reservation.BoundHidesLoops
		}
		for _, work := range []int8{0, 30} {
			for _, o := range []explorer.Options{{}, {Order: explorer.DFS, Workers: 3}, {Exact: true}} {
				r := checkAlone(t, twoThreads(waiting, true, work), explorer.CheckOptions{Options: o})
				if run := reservedAs(t, r, kind, text); strings.Count(run, "Acquire") != 2 {
					t.Errorf("%s: the run is %s", waiting, run)
				}
			}
			unreserved(t, twoThreads(waiting, false, work))
		}
	}
}

// The advice for a model that has finished is Terminal. It must not hide the hang of the twin.
func TestTerminalHidesNoHang(t *testing.T) {
	for _, waiting := range []string{"heartbeat", "retry", "spin"} {
		for _, opposite := range []bool{false, true} {
			m := twoThreads(waiting, opposite, 0)
			if m.Terminal = nil; checkAlone(t, m, explorer.CheckOptions{}).Verdict == explorer.Holds {
				t.Errorf("%s holds without Terminal", waiting)
			}
			m.Terminal = bothDone
			if holds := checkAlone(t, m, explorer.CheckOptions{}).Verdict == explorer.Holds; holds == opposite {
				t.Errorf("%s with opposite orders %t: holds is %t", waiting, opposite, holds)
			}
		}
	}
}

// A service that runs forever may have a Terminal for the case that it has crashed.
func TestServiceNeedNotEnd(t *testing.T) {
	for _, crashes := range []bool{true, false} {
		unreserved(t, spec.Model[lamp]{
			Name: "service", Init: spec.Only(lamp{}), Terminal: func(s *lamp) bool { return s.Down },
			Actions: []spec.Action[lamp]{
				spec.Do("Serve", func(s *lamp) bool { s.On = s.On == s.Down; return !s.Down }),
				spec.Do("Crash", func(s *lamp) bool { s.Down = crashes; return crashes }),
			},
			Environment: spec.Environment{"Crash": spec.Crash}, MayBeUnused: map[string]bool{"Crash": !crashes},
		})
	}
}

// Nothing tells a service whose Terminal this size cannot reach from a protocol that always fails to finish.
func TestUnreachableEndIsADoubt(t *testing.T) {
	m := spec.Model[lamp]{
		Name: "service", Init: spec.Only(lamp{}), Terminal: func(s *lamp) bool { return s.Down },
		Actions: []spec.Action[lamp]{spec.Do("Serve", func(s *lamp) bool { s.On = !s.On; return true })},
	}
	reservedAs(t, checkAlone(t, m, explorer.CheckOptions{}), reservation.NothingChecked, "never finishes")
	m.Terminal = nil
	unreserved(t, m)
}

// The model rests harmlessly in state 1, which is found before the hang in state 2.
func TestHarmlessRestHidesNoHang(t *testing.T) {
	moves := func(name string, to map[int]int) spec.Action[int] {
		return spec.Do(name, func(s *int) bool {
			next, isEnabled := to[*s]
			if isEnabled {
				*s = next
			}
			return isEnabled
		})
	}
	m := spec.Model[int]{
		Name: "rest", Init: spec.Only(0), MayBeUnused: map[string]bool{"Never": true},
		Actions: []spec.Action[int]{
			moves("Finish", map[int]int{0: 1, 1: 1}), moves("Fail", map[int]int{0: 2, 2: 3, 3: 2}), moves("Never", nil),
		},
		Environment: spec.Environment{"Fail": spec.Crash},
	}
	reservedAs(t, checkAlone(t, m, explorer.CheckOptions{}), reservation.HiddenDeadlock, "only faults")
}

// The oracle closes the steps without faults transitively, and applies the rule as the manual states it.
func TestHangsOfRandomGraphs(t *testing.T) {
	const n = 6
	kinds := []spec.EventKind{"", spec.Timeout, spec.Crash}
	hanging := 0
	for seed := range uint64(400) {
		random := rand.New(rand.NewPCG(seed, 1))
		var steps [3][n][n]bool
		m := spec.Model[int]{Name: "graph", Init: spec.Only(0), Environment: spec.Environment{}}
		for k, kind := range kinds {
			for range 9 - 3*k {
				steps[k][random.IntN(n)][random.IntN(n)] = true
			}
			name := fmt.Sprint("A", k)
			m.Actions = append(m.Actions, spec.ForAll(name, spec.Range(0, n-1), func(s *int, to int) bool {
				if !steps[k][*s][to] {
					return false
				}
				*s = to
				return true
			}))
			if kind != "" {
				m.Environment[name] = kind
			}
		}
		from := func(start int, actions int) []int {
			all := []int{start}
			for i := 0; i < len(all); i++ {
				for k := range actions * n {
					if to := k % n; steps[k/n][all[i]][to] && !slices.Contains(all, to) {
						all = append(all, to)
					}
				}
			}
			return all
		}
		isEnd := func(s int) bool { return s == n-1 }
		if !slices.ContainsFunc(from(0, 2), isEnd) {
			continue
		}
		m.Terminal, m.AllowDeadlock = func(s *int) bool { return isEnd(*s) }, seed%2 == 0
		want := slices.ContainsFunc(from(0, 3), func(s int) bool { return !slices.ContainsFunc(from(s, 2), isEnd) })
		r := checkAlone(t, m, explorer.CheckOptions{})
		if got := r.Verdict == explorer.Violated; got != want {
			t.Fatalf("seed %d: got %s with %v; hangs is %t", seed, r.Verdict, r.Reservations, want)
		}
		if want {
			hanging++
		}
	}
	if hanging < 20 {
		t.Errorf("only %d graphs hang", hanging)
	}
}

type telegram struct{ Kind, From, To string }

func (m telegram) Ends() (from, to any) { return m.From, m.To }

type bureau struct {
	Work         [3]int8
	Down, Served bool
	Net          spec.FIFO[telegram]
}

func telegrams(s *bureau) spec.Channel[telegram] { return &s.Net }

func onKind(name, kind string, handle func(*bureau, telegram) bool) spec.Action[bureau] {
	return spec.Receive(name, telegrams, func(s *bureau, m telegram) bool { return m.Kind == kind && handle(s, m) })
}

// Only the last of 28,000 states has the message that nobody handles.
func TestLinkIsBlockedLate(t *testing.T) {
	isOpen := func(s *bureau) bool { return !s.Served && s.Net.Len() == 0 }
	m := spec.Model[bureau]{
		Name: "late", Init: spec.Only(bureau{}), AllowDeadlock: true,
		Actions: []spec.Action[bureau]{
			spec.ForAll("Work", spec.Range(0, 2), func(s *bureau, k int) bool {
				if s.Work[k] == 20 || !isOpen(s) {
					return false
				}
				s.Work[k]++
				return true
			}),
			spec.Do("Report", func(s *bureau) bool {
				if !isOpen(s) {
					return false
				}
				if s.Work == [3]int8{20, 20, 20} {
					s.Net.Send(telegram{"full", "a", "b"})
				}
				s.Net.Send(telegram{"done", "a", "b"})
				return true
			}),
			onKind("Finish", "done", func(s *bureau, _ telegram) bool { s.Served = true; return true }),
		},
	}
	reservedAs(t, checkAlone(t, m, explorer.CheckOptions{}), reservation.BlockedLink, "b can refuse")
}

// A node that is down may refuse a connection, or be started by a message. It may not serve as if it were running.
func TestReactionsOfACrashedNode(t *testing.T) {
	server := func(testsDown bool, whenDown func(*bureau), loss bool) spec.Model[bureau] {
		var first bureau
		first.Net.Send(telegram{"get", "client", "server"})
		m := spec.Model[bureau]{
			Name: "server", Init: spec.Only(first), Environment: spec.Environment{"Crash": spec.Crash},
			Terminal: func(s *bureau) bool { return s.Served },
			Actions: []spec.Action[bureau]{
				spec.Do("Crash", func(s *bureau) bool { s.Down = true; return true }).By("server"),
				onKind("Serve", "get", func(s *bureau, _ telegram) bool {
					if testsDown && s.Down {
						return false
					}
					s.Net.Send(telegram{"reply", "server", "client"})
					return true
				}),
				onKind("WhenDown", "get", func(s *bureau, _ telegram) bool {
					if !s.Down {
						return false
					}
					whenDown(s)
					return true
				}),
				onKind("Hear", "reply", func(s *bureau, _ telegram) bool { s.Served = true; return true }),
			},
		}
		if loss {
			m.Environment["WhenDown"] = spec.Loss
		}
		return m
	}
	refuse := func(s *bureau) { s.Net.Send(telegram{"reply", "network", "client"}) }
	restart := func(s *bureau) { s.Down = false; s.Net.Send(telegram{"get", "client", "server"}) }
	for _, whenDown := range []func(*bureau){refuse, restart} {
		unreserved(t, server(true, whenDown, false))
		r := checkAlone(t, server(false, whenDown, false), explorer.CheckOptions{})
		reservedAs(t, r, reservation.CrashedNodeReceives, "server still receives")
	}
	unreserved(t, server(true, refuse, true))
	r := checkAlone(t, server(true, func(*bureau) {}, true), explorer.CheckOptions{})
	reservedAs(t, r, reservation.HiddenDeadlock, "only faults")
}

// Reset reaches no new state, and changes only the last of 512,000.
func TestActionThatChangesNothing(t *testing.T) {
	counting := func(reset func(*bureau)) spec.Model[bureau] {
		return spec.Model[bureau]{
			Name: "counting", Init: spec.Only(bureau{}),
			Actions: []spec.Action[bureau]{
				spec.ForAll("Work", spec.Range(0, 2), func(s *bureau, k int) bool {
					if s.Work[k] == 79 {
						return false
					}
					s.Work[k]++
					return true
				}),
				spec.Do("Reset", func(s *bureau) bool {
					if s.Work != [3]int8{79, 79, 79} {
						return false
					}
					reset(s)
					return true
				}),
			},
		}
	}
	unreserved(t, counting(func(s *bureau) { s.Work = [3]int8{} }))
	copied := counting(func(*bureau) {})
	reservedAs(t, checkAlone(t, copied, explorer.CheckOptions{}), reservation.UnusedAction, "Reset never changes")
	copied.MayBeUnused = map[string]bool{"Reset": true}
	reservedAs(t, checkAlone(t, copied, explorer.CheckOptions{}), reservation.HiddenDeadlock, "Reset change nothing")
}

func TestBugsUseActions(t *testing.T) {
	broken := withUnused(nil)
	broken.Init = spec.Only(lamp{Down: true})
	for bug, want := range map[*spec.Model[lamp]]explorer.Verdict{
		&broken: explorer.Holds, new(withUnused(nil)): explorer.Incomplete,
	} {
		opts := explorer.CheckOptions{Bugs: slices.Values([]spec.Checkable{*bug})}
		if r := checkAlone(t, withUnused(nil), opts); r.Verdict != want {
			t.Errorf("got %s with %v; want %s", r.Verdict, r.Reservations, want)
		}
	}
}

func TestGreatestValueMayMeanNone(t *testing.T) {
	type lock struct{ Owner uint8 }
	from255 := func(step func(*lock)) spec.Model[lock] {
		next := spec.Do("Next", func(s *lock) bool { step(s); return true })
		return spec.Model[lock]{Name: "lock", Init: spec.Only(lock{255}), Actions: []spec.Action[lock]{next}}
	}
	unreserved(t, from255(func(s *lock) { s.Owner = 255 - s.Owner }))
	r, err := explorer.Check(t.Context(), from255(func(s *lock) { s.Owner-- }), explorer.CheckOptions{})
	if _, fails := errors.AsType[*explorer.ModelError](err); !fails && !r.Reservations.Has(reservation.Overflow) {
		t.Errorf("a counter that wraps around to its start: got %+v, %v", r, err)
	}
}

// Without Terminal, only the steps tell a model that has done its work from a thread that spins.
func TestRestWithoutTerminal(t *testing.T) {
	only := func(step func(*int)) spec.Model[int] {
		next := spec.Do("Step", func(s *int) bool { step(s); return true })
		return spec.Model[int]{Name: "rest", Init: spec.Only(0), Actions: []spec.Action[int]{next}}
	}
	unreserved(t, only(func(s *int) { *s = 1 }))
	r := checkAlone(t, only(func(s *int) { *s = min(*s+1, 2) }), explorer.CheckOptions{})
	reservedAs(t, r, reservation.HiddenDeadlock, "Step change nothing")
}
