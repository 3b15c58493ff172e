package search

import (
	"fmt"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

// listedOnly returns the listed searches of a check, each as its size and its outcome.
func listedOnly(t *testing.T, e *catalog.Entry, req Request) (r *Result, searches []string) {
	t.Helper()
	ctx := WithJournal(t.Context(), func(line string) {
		if rest, listed := strings.CutPrefix(line, string(forListed)+": "); listed {
			searches = append(searches, strings.Replace(rest, ", only Sane, at most", " in", 1))
		}
	})
	r, err := Decide(ctx, e, variant.Defaults(e), req)
	if err != nil {
		t.Fatal(err)
	}
	return r, searches
}

// leased is a copy whose edit shows at every size, so that no heuristic looks further. It does harm with one lease.
func leased(harmful int, edit func(*spec.Model[counter])) *catalog.Entry {
	lease := catalog.Param{Name: "lease", Max: 4}
	return withChoice(lease, nil, func(m *spec.Model[counter], edited bool, lease int) {
		m.Actions = []spec.Action[counter]{spec.Do("Wait", func(s *counter) bool {
			if s.N < 0 {
				return false
			}
			if s.N = 1; edited {
				s.N, s.Broken = 2, lease == harmful
			}
			return true
		})}
		if edited && edit != nil {
			edit(m)
		}
	})
}

func TestTheListIsSearchedWhateverFailsFirst(t *testing.T) {
	for name, edit := range map[string]func(*spec.Model[counter]){
		"nothing": nil,
		"a deadlock": func(m *spec.Model[counter]) {
			m.AllowDeadlock, m.Init = false, spec.Only(counter{N: -1}, counter{})
		},
		"a supporting property": func(m *spec.Model[counter]) {
			m.Properties = append(m.Properties, spec.Invariant("Low", func(s *counter) error {
				if s.N > 1 {
					return fmt.Errorf("%d is too high", s.N)
				}
				return nil
			}).Supporting())
		},
	} {
		e := leased(4, edit)
		if r, _ := listedOnly(t, e, Request{}); !r.Harmful(e) || r.Constants.Int("lease") != 4 || r.Searched != nil {
			t.Errorf("after %s: got %s with %v", name, r.Verdict, r.Constants.Values)
		}
	}
}

func TestTheListKeepsTypedConstants(t *testing.T) {
	r, _ := listedOnly(t, leased(4, nil), Request{Fixed: values{"lease": 0}})
	if r.Verdict != explorer.Holds {
		t.Errorf("got %s with %v", r.Verdict, r.Constants.Values)
	}
}

func TestTheListBlamesNoFaultOfTheOriginal(t *testing.T) {
	e := leased(4, nil)
	e.Original.New = e.New
	r, _ := listedOnly(t, e, Request{})
	for _, size := range r.Searched {
		if (size.Status == Excluded) != (size.Constants.Int("lease") == 4) {
			t.Errorf("%v has the status %s", size.Constants.Values, size.Status)
		}
	}
	if r.Violation() != nil || len(r.Searched) < 5 {
		t.Errorf("got %s after %d sizes", r.Verdict, len(r.Searched))
	}
}

// With a lease of n, the copy counts to 4,000 n. The default size has one state, and is not searched again.
func TestTheListIsSearchedInRoundsWithinItsBudget(t *testing.T) {
	e := withChoice(catalog.Param{Name: "lease", Max: 3}, nil, func(m *spec.Model[counter], _ bool, lease int) {
		m.Actions = []spec.Action[counter]{spec.Do("Count", func(s *counter) bool {
			s.N = min(s.N+1, int16(4000*lease))
			return true
		})}
	})
	e.Params[0].Max = 1
	defer func(check, answer uint64) { ListedInCheck, ListedInAnswer = check, answer }(ListedInCheck, ListedInAnswer)
	ListedInCheck, ListedInAnswer = 9_000, 30_000
	for _, workers := range []int{1, 3} {
		var req Request
		req.Options.Workers = workers
		_, searches := listedOnly(t, e, req)
		expectText(t, "searches", strings.Join(searches, "\n"), `--lease 1 in 2000 states -> incomplete
--lease 1 in 7000 states -> holds in 4001 states
--lease 2 in 2999 states -> incomplete`)
	}
	r, _ := listedOnly(t, e, Request{HandedIn: true})
	if at := variant.Defaults(e).With("lease", 2); !r.Searched.Covers(e, at) {
		t.Errorf("a report has not finished %v", at.Values)
	}
}

// The motion never passes with three members, so progress fails first. With four, both outcomes are possible.
func TestTheListIsSearchedAfterAFailureOfProgress(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: func(s *motion.State, n int8) bool { return n > 3 && motion.Half(s, n) }})
	r, searches := listedOnly(t, e, Request{Liveness: true, Options: explorer.CheckOptions{Liveness: true}})
	if violatedAt(r) != "OneOutcome at 4" {
		t.Errorf("got %s after %q", violatedAt(r), searches)
	}
}

// withoutList turns the list and the walks off for a test of the heuristics.
func withoutList(t *testing.T) {
	t.Helper()
	states, work := ListedInCheck, WalkedInCheck
	ListedInCheck, WalkedInCheck = 0, 0
	t.Cleanup(func() { ListedInCheck, WalkedInCheck = states, work })
}
