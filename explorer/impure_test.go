package explorer_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// What spectest finds in a test, the engine finds in a run.
func TestEngineCatchesUpdateBeforeGuard(t *testing.T) {
	fails(t, counter(spec.Do("Hasty", func(s *vertex) bool {
		if s.At == 3 {
			s.At = 9
		}
		return false
	})), "Hasty", "disabled Hasty changed the state: an action that returns false", []int{1, 2, 3})
}

func TestEngineCatchesGlobalCounter(t *testing.T) {
	var calls atomic.Int64
	fails(t, counter(spec.Do("Tick", func(s *vertex) bool {
		if s.At == 3 {
			s.At = int(100 + calls.Add(1))
			return true
		}
		return false
	})), "Tick", "action Tick has different results when repeated in the same state", []int{1, 2, 3})
}

func TestEngineCatchesGlobalGuard(t *testing.T) {
	var calls atomic.Int64
	fails(t, counter(spec.Do("Once", func(s *vertex) bool {
		if s.At == 1 { // each search begins alike
			calls.Store(0)
		}
		if s.At != 3 || calls.Add(1)%2 == 0 {
			return false
		}
		s.At = 100
		return true
	})), "Once", "action Once has different results when repeated in the same state", []int{1, 2, 3})
}

func TestEngineCatchesInvariantThatUpdates(t *testing.T) {
	m := counter()
	m.Properties = []spec.Property[vertex]{spec.Invariant("P", func(s *vertex) error {
		if s.At == 3 {
			s.At = 9
		}
		return nil
	})}
	fails(t, m, "P", "P changed the state", []int{1, 2, 3})
}

// at3 changes the state from 3 to 9, and nothing else.
func at3(s *vertex) {
	if s.At == 3 {
		s.At = 9
	}
}

// What may only read changes nothing, whatever it is: a constraint that did once
// made a violated model hold.
func TestEngineCatchesReadersThatUpdate(t *testing.T) {
	for _, tt := range []struct {
		name, want string
		change     func(spec.Model[vertex]) spec.Model[vertex]
		path       []int
	}{
		{"constraint", "C changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m.Constraints = []spec.Constraint[vertex]{{Name: "C", Holds: func(s *vertex) bool { at3(s); return true }}}
			return m
		}, []int{1, 2}},
		{"step invariant, new state", "P changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m.Properties = []spec.Property[vertex]{spec.StepInvariant("P", func(_, new *vertex, _ spec.Step) error { at3(new); return nil })}
			return m
		}, []int{1, 2}},
		{"step invariant, old state", "P changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m.Properties = []spec.Property[vertex]{spec.StepInvariant("P", func(old, _ *vertex, _ spec.Step) error { at3(old); return nil })}
			return m
		}, []int{1, 2, 3}},
		{"witness of steps", "P changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m.Properties = []spec.Property[vertex]{spec.ReachableStep("P", func(_, new *vertex, _ spec.Step) bool { at3(new); return false })}
			return m
		}, []int{1, 2}},
		{"bound", "the domain or a bound of Skip changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m.Actions = append(m.Actions, spec.Do("Skip", func(*vertex) bool { return true }).Bound("B", func(s *vertex) bool { at3(s); return true }))
			return m
		}, []int{1, 2, 3}},
		{"domain", "the domain or a bound of Skip changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m.Actions = append(m.Actions, spec.ForEach("Skip", func(s *vertex) iter.Seq[int] { at3(s); return spec.Only(1) }, func(*vertex, int) bool { return false }))
			return m
		}, []int{1, 2, 3}},
		{"terminal", "Terminal changed the state", func(m spec.Model[vertex]) spec.Model[vertex] {
			m = graph{init: []int{1}, edges: chain(1, 3)}.model()
			m.AllowDeadlock, m.Terminal = false, func(s *vertex) bool { at3(s); return true }
			return m
		}, []int{1, 2, 3}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			_, err := explorer.Check(t.Context(), tt.change(counter()), explorer.CheckOptions{})
			var failed *explorer.ModelError
			if !errors.As(err, &failed) || !strings.Contains(err.Error(), tt.want) {
				t.Fatalf("error %v, want %q", err, tt.want)
			}
			if got := path(failed.Trace); len(got) != len(tt.path) {
				t.Errorf("after %v, want %v", got, tt.path)
			}
		})
	}
}

type room struct {
	Last  peer
	Count int8
}

func peers(m spec.Model[room], d spec.Domain[peer]) spec.Model[room] {
	m.Name, m.Init = "room", spec.Only(room{})
	m.Domains, m.Symmetry = []spec.AnyDomain{d}, []spec.AnyDomain{d}
	m.Actions = []spec.Action[room]{spec.ForAll("Enter", d.All(), func(s *room, p peer) bool {
		if s.Count > 0 {
			return false
		}
		s.Last, s.Count = p, 1
		return true
	})}
	return m
}

// A state is a deadlock exactly if its images are.
func TestEngineCatchesAsymmetricTerminal(t *testing.T) {
	d := spec.NewDomain[peer](3)
	var first peer
	for p := range d.All() {
		first = p
		break
	}
	for _, terminal := range []func(*room) bool{
		func(s *room) bool { return s.Last == first },
		func(s *room) bool { return s.Last != first },
	} {
		r, err := explorer.Check(t.Context(), peers(spec.Model[room]{Terminal: terminal}, d), explorer.CheckOptions{})
		if err != nil || r.Verdict != explorer.Violated || !strings.Contains(r.Ledger.Asymmetric, "hold: Terminal treats") {
			t.Errorf("%+v, %v; want a deadlock, found without the symmetry that Terminal breaks", r, err)
		}
	}
}

// A broken symmetry is named after the code that treats a peer in another way.
func TestAsymmetryHasAName(t *testing.T) {
	d := spec.NewDomain[peer](3)
	leave := func(name string, stays func(s *room) bool) spec.Action[room] {
		return spec.Do(name, func(s *room) bool {
			leaves := s.Count == 1 && !stays(s)
			if leaves {
				s.Count = 2
			}
			return leaves
		})
	}
	for want, change := range map[string]func(m *spec.Model[room], favoured peer){
		"Leave": func(m *spec.Model[room], favoured peer) {
			m.Actions = append(m.Actions, leave("Leave", func(s *room) bool { return s.Last == favoured }))
		},
		"Stay": func(m *spec.Model[room], favoured peer) {
			m.Actions = append(m.Actions, leave("Leave", func(*room) bool { return false }))
			m.Constraints = []spec.Constraint[room]{{Name: "Stay", Holds: func(s *room) bool { return s.Count < 2 || s.Last != favoured }}}
		},
		"Follow": func(m *spec.Model[room], favoured peer) { // Leave leads to the same state
			m.Actions = append(m.Actions, leave("Follow", func(s *room) bool { return s.Last != favoured }), leave("Leave", func(*room) bool { return false }))
		},
	} {
		found := 0
		for favoured := range d.All() {
			m := peers(spec.Model[room]{AllowDeadlock: true}, d)
			change(&m, favoured)
			r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
			if err == nil && len(r.Ledger.Symmetry) == 0 && strings.Contains(strings.Join(r.Ledger.Notes.Texts(), " "), want) {
				found++
			}
		}
		if found != 3 {
			t.Errorf("%d of 3 runs noticed that %s favours a peer", found, want)
		}
	}
}

// A renaming may turn one action into another: the model is symmetric all the same.
func TestActionsOfElements(t *testing.T) {
	d := spec.NewDomain[peer](3)
	m := peers(spec.Model[room]{AllowDeadlock: true}, d)
	for p := range d.All() {
		m.Actions = append(m.Actions, spec.Do("Leave"+spec.Name("P", p), func(s *room) bool {
			leaves := s.Count == 1 && s.Last == p
			if leaves {
				s.Count = 2
			}
			return leaves
		}))
	}
	if r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err != nil || r.Verdict != explorer.Holds {
		t.Errorf("%v, %v", r, err)
	}
}

// TestSymmetryOfSharedSlices: an action may keep a slice in two places of a state, or what a parameter holds.
func TestSymmetryOfSharedSlices(t *testing.T) {
	type office struct{ Queue, Backup, Left []peer }
	d := spec.NewDomain[peer](3)
	pairs := func(yield func([]peer) bool) {
		for p, q := range d.Pairs() {
			if !yield([]peer{p, q}) {
				return
			}
		}
	}
	distinct := map[bool]uint64{}
	for _, clone := range []bool{false, true} {
		keep := func(s []peer) []peer {
			if clone {
				return slices.Clone(s)
			}
			return s
		}
		m := spec.Model[office]{
			Name: "office", Domains: []spec.AnyDomain{d}, Symmetry: []spec.AnyDomain{d}, AllowDeadlock: true, Init: spec.Only(office{}),
			Actions: []spec.Action[office]{
				spec.ForAll("Join", d.All(), func(s *office, p peer) bool {
					joins := !slices.Contains(s.Queue, p)
					if joins {
						s.Queue = append(s.Queue, p)
					}
					return joins
				}),
				spec.Do("Save", func(s *office) bool { s.Backup = keep(s.Queue); return true }),
				spec.ForAll("Leave", pairs, func(s *office, both []peer) bool { s.Left = keep(both); return true }),
			},
		}
		for _, noReduction := range []bool{false, true} {
			r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{NoReduction: noReduction})
			if err != nil || r.Verdict != explorer.Holds {
				t.Fatalf("clones %v: %v, %v", clone, r, err)
			}
			if was, known := distinct[noReduction]; known && was != r.Distinct {
				t.Errorf("%d states, and %d with clones", was, r.Distinct)
			}
			distinct[noReduction] = r.Distinct
		}
	}
}

// TestGrow: a sequence that outgrows its array is one of a state like any other, but symmetry is refused.
func TestGrow(t *testing.T) {
	type entry struct { // with a byte that is no part of a state
		Leader peer
		Term   int16
	}
	type state struct{ Log spec.Vec[entry, [1]entry] }
	d := spec.NewDomain[peer](2)
	m := spec.Model[state]{
		Name: "grow", Domains: []spec.AnyDomain{d}, AllowDeadlock: true, Init: spec.Only(state{}),
		Actions: []spec.Action[state]{spec.ForAll2("Append", spec.Product(d.All(), spec.Range(1, 2)), func(s *state, p peer, term int) bool {
			if s.Log.Len() == 5 {
				return false
			}
			s.Log.Grow(entry{p, int16(term)})
			return true
		})},
	}
	if r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err != nil || r.Distinct != 1+4+16+64+256+1024 {
		t.Errorf("%+v, %v", r, err)
	}
	m.Symmetry = m.Domains
	if _, err := explorer.Check(t.Context(), m, explorer.CheckOptions{}); err == nil || !strings.Contains(err.Error(), "symmetry cannot rename") {
		t.Errorf("%v, want that symmetry is refused", err)
	}
}

// TestKeptNetworks: a network that an action has kept in the state does not get what is sent later.
func TestKeptNetworks(t *testing.T) {
	type state struct{ Net, Before, After spec.Messages[int8] }
	m := spec.Model[state]{
		Name: "kept", AllowDeadlock: true, Init: spec.Only(state{}),
		Actions: []spec.Action[state]{spec.Do("Send", func(s *state) bool {
			if s.Net.Len() > 0 {
				return false
			}
			s.Net.Send(3)
			s.Before = s.Net
			s.Net.Send(2)
			s.After = s.Net
			s.Net.Send(1)
			return true
		})},
		Properties: []spec.Property[state]{spec.Invariant("Kept", func(s *state) error {
			if texts := fmt.Sprint(s.Before, s.After, s.Net); texts != "{} {} {}" && texts != "{3} {2, 3} {1, 2, 3}" {
				return errors.New(texts)
			}
			return nil
		})},
	}
	r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err != nil || r.Verdict != explorer.Holds || r.Distinct != 2 {
		t.Errorf("%+v, %v", r, err)
	}
}

// crowd is a room where one peer has entered, and whoever has is handled wrongly.
type crowd struct {
	In   spec.Fn[peer, bool, [3]bool]
	Seen int8
}

// TestErrorsNameWhatTheTraceShows: the search sees renamed images of states, and what it says
// went wrong in one is told of the state that is shown.
func TestErrorsNameWhatTheTraceShows(t *testing.T) {
	var calls atomic.Int64
	d := spec.NewDomain[peer](3)
	within := func(s *crowd) (who []peer) {
		for p := range d.All() {
			if s.In.Get(p) {
				who = append(who, p)
			}
		}
		return who
	}
	wrong := func(do func(s *crowd, p peer) bool) spec.Action[crowd] {
		return spec.ForAll("Wrong", d.All(), func(s *crowd, p peer) bool { return s.In.Get(p) && do(s, p) })
	}
	for name, tt := range map[string]struct {
		action   spec.Action[crowd]
		property []spec.Property[crowd]
		want     string // %v is who has entered, and NAME that process as steps name it
	}{
		"update before a guard": {
			action: wrong(func(s *crowd, _ peer) bool { s.Seen = 1; return false }),
			want:   "disabled Wrong(NAME) changed the state",
		},
		"panic": {
			action: wrong(func(_ *crowd, p peer) bool { panic(fmt.Sprintf("%v is lost", p)) }),
			want:   "Wrong(NAME) panicked: %v is lost",
		},
		"property": {property: []spec.Property[crowd]{spec.Invariant("Empty", func(s *crowd) error {
			for _, p := range within(s) {
				panic(fmt.Sprintf("%v is lost", p))
			}
			return nil
		})}, want: "Empty panicked: %v is lost"},
		"chance": {
			action: wrong(func(s *crowd, _ peer) bool { s.Seen = int8(calls.Add(1)); return true }),
			want:   "Wrong has different results",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if name == "chance" { // where states are watched, their images are found to differ
				defer explorer.SetStrictStates(explorer.SetStrictStates(0))
			}
			m := spec.Model[crowd]{
				Name: "crowd", Domains: []spec.AnyDomain{d}, Symmetry: []spec.AnyDomain{d}, Init: spec.Only(crowd{}), AllowDeadlock: true,
				Properties: tt.property,
				Actions: []spec.Action[crowd]{spec.ForAll("Enter", d.All(), func(s *crowd, p peer) bool {
					enabled := len(within(s)) == 0
					if enabled {
						s.In.Set(p, true)
					}
					return enabled
				})},
			}
			if tt.action != nil {
				m.Actions = append(m.Actions, tt.action)
			}
			_, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
			var failed *explorer.ModelError
			if !errors.As(err, &failed) || len(failed.Trace) != 2 {
				t.Fatalf("%v, want an error after one step", err)
			}
			entered := failed.Trace[1].Args[0]
			want := strings.Replace(tt.want, "(NAME)", strings.TrimPrefix(failed.Trace[1].Name(), "Enter"), 1)
			if strings.Contains(want, "%") {
				want = fmt.Sprintf(want, entered)
			}
			if !strings.Contains(err.Error(), want) {
				t.Errorf("%q after %s, want %q", err, failed.Trace[1].Label, want)
			}
		})
	}
}

type seats struct {
	Taken spec.Fn[peer, bool, [3]bool]
}

// What is written beyond the declared domain would be lost, and with it states.
func TestEngineCatchesWriteOutsideOfDomain(t *testing.T) {
	m := spec.Model[seats]{
		Name: "seats", Domains: []spec.AnyDomain{spec.NewDomain[peer](2)}, Init: spec.Only(seats{}), AllowDeadlock: true,
		Actions: []spec.Action[seats]{spec.ForAll("Take", spec.NewDomain[peer](3).All(), func(s *seats, p peer) bool {
			s.Taken.Set(p, true)
			return true
		})},
	}
	_, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if err == nil || !strings.Contains(err.Error(), "beyond the declared domain") {
		t.Errorf("error %v, want that the third seat is outside of the domain", err)
	}
}

// Nothing was looked at, so nothing holds.
func TestNoInitialState(t *testing.T) {
	none := func(func(vertex) bool) {}
	cut := []spec.Constraint[vertex]{{Name: "Never", Holds: func(*vertex) bool { return false }}}
	for _, o := range searches {
		for _, tt := range []struct {
			init        iter.Seq[vertex]
			constraints []spec.Constraint[vertex]
			want        string
		}{
			{none, nil, "there is no initial state"},
			{spec.Only(vertex{1}), cut, "no initial state satisfies the constraints"},
		} {
			m := counter()
			m.Init, m.Constraints = tt.init, tt.constraints
			r, err := explorer.Check(context.Background(), m, explorer.CheckOptions{Options: o})
			if err != nil || r.Verdict != explorer.Incomplete || r.Reason != tt.want {
				t.Errorf("%s: %v, error %v, want incomplete: %s", name(o), r, err, tt.want)
			}
		}
	}
}

// A domain without end is refused, and not collected until memory ends.
func TestEndlessDomain(t *testing.T) {
	endless := func(*vertex) iter.Seq[int] {
		return func(yield func(int) bool) {
			for k := 0; yield(k); k++ {
			}
		}
	}
	_, err := explorer.Check(t.Context(), counter(spec.ForEach("Any", endless, func(*vertex, int) bool { return false })), explorer.CheckOptions{})
	if err == nil || !strings.Contains(err.Error(), "action Any has more than 4194304 instances in one state") {
		t.Errorf("error %v, want that there are too many instances", err)
	}
}

// Beyond the states that are watched, the change shows only in the step of the next action.
func TestUpdateBeforeGuardIsBlamedInAnyState(t *testing.T) {
	type bank struct{ Ticks, Lost int }
	m := spec.Model[bank]{Name: "bank", Init: spec.Only(bank{}), AllowDeadlock: true, Actions: []spec.Action[bank]{
		spec.Do("Hasty", func(b *bank) bool {
			if b.Ticks == 30_001 {
				b.Lost++
			}
			return false
		}),
		spec.Do("Tick", func(b *bank) bool {
			if b.Ticks > 30_001 {
				return false
			}
			b.Ticks++
			return true
		}),
	}}
	_, err := explorer.Check(t.Context(), m, explorer.CheckOptions{})
	if e, ok := errors.AsType[*explorer.ModelError](err); !ok || e.Where != "Hasty" ||
		!strings.Contains(e.Error(), "disabled Hasty changed the state") {
		t.Errorf("got %v", err)
	}
}
