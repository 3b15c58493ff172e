package search

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/spec"
)

type elector struct{ spec.Index }

func (v elector) String() string { return spec.Name("v", v) }

type election struct {
	Read [5]int8 // an elector reads three pages, and then votes
	Vote [5]int8
	Won  [3]bool
}

// electing returns an election between two candidates, of whom one with a quorum of votes wins.
func electing(quorum func(nodes int) int) *catalog.Entry {
	build := func(c catalog.Constants) (spec.Checkable, error) {
		electors := spec.NewDomain[elector](c.Int("nodes"))
		all, candidates := slices.Collect(electors.All()), slices.Values([]int8{1, 2})
		read := func(s *election, v elector) bool {
			k := slices.Index(all, v)
			s.Read[k] = min(3, s.Read[k]+1)
			return true
		}
		vote := func(s *election, v elector, candidate int8) bool {
			k := slices.Index(all, v)
			if s.Read[k] < 3 || s.Vote[k] != 0 {
				return false
			}
			s.Vote[k] = candidate
			return true
		}
		win := func(s *election, candidate int8) bool {
			votes := slices.DeleteFunc(slices.Clone(s.Vote[:]), func(v int8) bool { return v != candidate })
			s.Won[candidate] = len(votes) >= quorum(len(all))
			return s.Won[candidate]
		}
		oneWinner := func(s *election) error {
			if s.Won[1] && s.Won[2] {
				return errors.New("both have won")
			}
			return nil
		}
		return spec.Model[election]{
			Name: "election", Domains: []spec.AnyDomain{electors}, Init: slices.Values([]election{{}}),
			AllowDeadlock: true,
			Actions: []spec.Action[election]{
				spec.ForAll("Read", electors.All(), read),
				spec.ForAll2("Vote", spec.Product(electors.All(), candidates), vote),
				spec.ForAll("Win", candidates, win),
			},
			Properties: []spec.Property[election]{spec.Invariant("OneWinner", oneWinner)},
		}, nil
	}
	nodes := catalog.Param{Name: "nodes", Min: 1, Max: 5, Default: 3}
	return &catalog.Entry{Name: "election", Params: []catalog.Param{nodes}, New: build}
}

func half(nodes int) int { return nodes / 2 }

// decideEagerly decides a request with a scout that starts early, and has no limit on its share.
func decideEagerly(t *testing.T, e *catalog.Entry, nodes int, bug string, req Request) *Result {
	t.Helper()
	defer func(states uint64, share float64) { longSearch, scoutShare = states, share }(longSearch, scoutShare)
	longSearch, scoutShare = 100, 1e6
	req.Fixed = map[string]int{"nodes": nodes}
	at, err := e.Constants(req.Fixed, bug)
	if err != nil {
		t.Fatal(err)
	}
	r, err := Decide(t.Context(), e, at, req)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRunOfThreeIsReplayedWithFive(t *testing.T) {
	e := electing(half)
	var runs [][]string
	for _, workers := range []int{1, 3} {
		var req Request
		req.Options.Workers = workers
		r := decideEagerly(t, e, 5, "", req)
		// Five electors take up to four steps in 126 ways, and in five of those one has a second choice.
		if violatedAt(r) != "OneWinner at 5" || r.BeforeReplay != 126+5 || !IsReplay(r.Options, r.Violation()) {
			t.Fatalf("got %s, replayed after %d states", violatedAt(r), r.BeforeReplay)
		}
		notes := fmt.Sprint(r.Ledger.Notes.Texts())
		if len(r.Options.From) != 4*4+2 || !strings.Contains(notes, "--nodes 3") {
			t.Errorf("got %v with the notes %s", r.Options.From, notes)
		}
		if again, err := Once(t.Context(), e, r.Constants, r.Options); err != nil || again.Verdict != explorer.Violated {
			t.Errorf("the options do not repeat the result: %v", err)
		}
		runs = append(runs, r.Options.From)
	}
	if !slices.Equal(runs[0], runs[1]) {
		t.Errorf("the run depends on the workers: %v", runs)
	}
}

func TestEditThatIsUnsafeOnlyWithThreeIsNotAccusedWithFive(t *testing.T) {
	e := electing(func(nodes int) int { return nodes - 2 })
	if got := violatedAt(decideEagerly(t, e, 3, "", Request{})); got != "OneWinner at 3" {
		t.Errorf("with three: got %s", got)
	}
	// Each elector has six states. With at least three votes for one candidate, the state exists twice.
	const states = 6*6*6*6*6 + 2*(10*5*5+5*5+1)
	if r := decideEagerly(t, e, 5, "", Request{}); r.Verdict != explorer.Holds || r.Distinct != states {
		t.Errorf("with five: got %s in %d states; want that it holds in %d", violatedAt(r), r.Distinct, states)
	}
}

func TestRequestsThatNotEveryRunAnswers(t *testing.T) {
	with := func(o explorer.Options) Request { return Request{Options: explorer.CheckOptions{Options: o}} }
	for name, req := range map[string]Request{
		"shortest":     {Shortest: true},
		"sweep":        {Pinned: true},
		"no reduction": {Options: explorer.CheckOptions{NoReduction: true}},
		"continue":     with(explorer.Options{Continue: true}),
		"depth":        with(explorer.Options{MaxDepth: 30}),
		"from":         with(explorer.Options{From: []string{"Read(v1)"}}),
	} {
		if r := decideEagerly(t, electing(half), 5, "", req); r.BeforeReplay > 0 || r.Violation().Unshortened {
			t.Errorf("%s: the search was given up", name)
		}
	}
}

func TestKnownViolationIsNotHeldBack(t *testing.T) {
	e := raft.Protocol
	e.Feasible = nil
	e.Small = func(c catalog.Constants) catalog.Constants { return c.With("nodes", 2) }
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Int("nodes") == 3 {
			return nil, errors.New("the scout must find nothing")
		}
		return raft.Protocol.New(c)
	}
	r := decideEagerly(t, &e, 4, raft.DoubleVote, Request{})
	notes := fmt.Sprint(r.Ledger.Notes.Texts())
	if violatedAt(r) != "ElectionSafety at 4" || r.Reason != "" || !strings.Contains(notes, "a shorter run was long") {
		t.Errorf("got %s (%s) with the notes %s", violatedAt(r), r.Reason, notes)
	}
}

func TestScoutGetsAtMostAFifth(t *testing.T) {
	for _, switches := range []uint64{15, 17, 20, 30} { // level k has the states in which k switches are on
		var spent uint64
		var pace pacer
		scout := func(spend func(uint64) bool) {
			for spend(1000) {
				spent += 1000
			}
		}
		level := uint64(1)
		for k := range switches + 1 {
			pace.advance(explorer.Level{Depth: int(k) + 1, States: level}, scout)
			level = level * (switches - k) / (k + 1)
		}
		pace.stop()
		if all := uint64(1) << switches; spent > all/5 || (spent > 0) != (all >= longSearch) {
			t.Errorf("the scout has spent %d states beside %d", spent, all)
		}
	}
}

func TestSmallerSizesKeepARaisedBound(t *testing.T) {
	e := &raft.Protocol
	at, err := e.Constants(map[string]int{"nodes": 5, "terms": 4}, "")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range smallerSizes(e, at) {
		got = append(got, fmt.Sprint(c.Int("nodes"), c.Int("terms"), c.Int("log")))
	}
	if want := []string{"3 4 1", "3 4 2", "5 2 1"}; !slices.Equal(got, want) {
		t.Errorf("got %q; want %q", got, want)
	}
}

func TestBugOfSafetyKeepsItsBoundsWhenOneOfFiveStops(t *testing.T) {
	e, typed := &raft.Protocol, map[string]int{"nodes": 5, "down": 1}
	at, err := e.Constants(typed, raft.CommitOldTerm)
	if err != nil {
		t.Fatal(err)
	}
	if safe := sizeWithoutDown(e, at, typed); safe.Int("nodes") != 5 || safe.Int("terms") != 4 {
		t.Errorf("safety is searched with %v; want five servers and the four terms of Figure 8", safe.Values)
	}
}
