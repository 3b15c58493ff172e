package impurities

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

type shared struct {
	Own    account
	P      *account
	A, B   []int
	Set    spec.Set[int]
	Before spec.Set[int]
	M      map[int]int
	Err    error
	Notify func() `spec:"-"`
}

func modelOf[S any](initial S, updates ...func(*S) bool) spec.Model[S] {
	m := spec.Model[S]{Name: "copies", AllowDeadlock: true, Init: spec.Only(initial)}
	for k, update := range updates {
		m.Actions = append(m.Actions, spec.Do(fmt.Sprint("Step", k), update))
	}
	m.Properties = []spec.Property[S]{spec.Invariant("True", func(*S) error { return nil })}
	return m
}

func TestCopiesThatDifferFromTheOriginal(t *testing.T) {
	global, captured, self := &account{}, &account{}, &shared{}
	self.P = &self.Own
	idle := func(*shared) bool { return true }
	watched := modelOf(shared{P: global}, idle)
	watched.Properties = []spec.Property[shared]{spec.Invariant("Local", func(s *shared) error {
		if s.P == global {
			return io.EOF
		}
		return nil
	})}
	for want, m := range map[string]spec.Model[shared]{
		"Step0 is enabled on the original": modelOf(shared{P: global}, func(s *shared) bool { return s.P == global }),
		"Step1 is enabled on the original": modelOf(shared{},
			func(s *shared) bool { s.A = []int{}; return true }, func(s *shared) bool { return s.A != nil }),
		"Step1 gives b = ": modelOf(shared{A: []int{0}},
			func(s *shared) bool { s.B = s.A; return true }, func(s *shared) bool { s.A[0] ^= 1; return true }),
		"its own field shared.Own": modelOf(*self, idle),
		"Step0 gives p.balance = ": modelOf(shared{P: captured, Notify: func() { captured.Balance++ }},
			func(s *shared) bool { s.Notify(); return true }),
		"invariant Local fails": watched,
	} {
		captured.Balance = 0
		if verdict, err := check(t, m, explorer.CheckOptions{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("verdict %q, error %v; expected %q", verdict, err, want)
		}
	}
}

func TestWalksRestoreTheInitialState(t *testing.T) {
	initial := shared{P: &account{}, A: []int{0}, M: map[int]int{}}
	m := modelOf(initial,
		func(s *shared) bool { s.P.Balance, s.M[1] = 1, 1; return true },
		func(s *shared) bool { s.A[0] ^= 1; s.B = slices.Clone(s.A); return true },
		func(s *shared) bool { s.Before = s.Set; return true },
		func(s *shared) bool { s.Set.Add(1); return true },
		func(s *shared) bool { s.Set.Add(0); return true },
	)
	r := search(t, m, explorer.CheckOptions{})
	if r.Verdict != explorer.Holds || !strings.Contains(fmt.Sprint(r.Ledger.State), "random walks") {
		t.Errorf("%s, ledger %q", r.Verdict, r.Ledger.State)
	}
	if initial.P.Balance != 0 || initial.A[0] != 0 || len(initial.M) != 0 {
		t.Errorf("the initial state is now %+v", initial)
	}
}

func TestSentinelErrors(t *testing.T) {
	m := modelOf(shared{},
		func(s *shared) bool { s.Err = io.EOF; return true },
		func(s *shared) bool {
			if !errors.Is(s.Err, io.EOF) {
				return false
			}
			s.Err = io.ErrClosedPipe
			return true
		})
	if r := search(t, m, explorer.CheckOptions{}); r.Verdict != explorer.Holds || r.Distinct != 3 {
		t.Errorf("%s with %d states, expected 3", r.Verdict, r.Distinct)
	}
	m.Properties = []spec.Property[shared]{spec.Invariant("None", func(s *shared) error { return s.Err })}
	trace := search(t, m, explorer.CheckOptions{}).Violation().Trace
	if last := trace[len(trace)-1].State.String(); !strings.Contains(last, "EOF") {
		t.Errorf("the last state is %s", last)
	}
}

func TestDifferencesWithoutPointersAreErrors(t *testing.T) {
	type state struct{ A, B []int }
	flip := func(s *state) bool { s.A[0] ^= 1; return true }
	for want, m := range map[string]spec.Model[state]{
		"Step1 gives b = ": modelOf(state{A: []int{0}}, func(s *state) bool { s.B = s.A; return true },
			flip),
		"Step0 is enabled on the original": modelOf(state{A: []int{}}, func(s *state) bool { return s.A != nil }),
	} {
		if verdict, err := check(t, m, explorer.CheckOptions{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("verdict %q, error %v; expected %q", verdict, err, want)
		}
	}
	r := search(t, modelOf(state{A: []int{0}}, func(s *state) bool { s.B = slices.Clone(s.A); return true }, flip),
		explorer.CheckOptions{})
	if r.Ledger.State != nil {
		t.Errorf("ledger %q", r.Ledger.State)
	}
}
