package paxos

import (
	"maps"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/dev/modeltest"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/spec/spectest"
)

func TestDownLaws(t *testing.T) { spectest.Check(t, downConfig{liveConfig(2, 2, 1), 1}.model()) }

// Two acceptors are a quorum only together, so this has the failure of a proposer, and no other.
func TestAnotherProposerTakesOver(t *testing.T) {
	r, err := explorer.Check(t.Context(), downConfig{liveConfig(2, 2, 1), 0}.model(),
		explorer.CheckOptions{Properties: []string{"EventuallyChosen"}})
	if err != nil || r.Verdict != explorer.Holds || slices.Contains(r.Ledger.NeverEnabled, "StopProposer") {
		t.Errorf("got %+v, %v; want that it holds, and that proposers stop", r, err)
	}
}

func TestMajorityDownGolden(t *testing.T) {
	c := modeltest.Constants(t, &Protocol, map[string]int{"acceptors": 5, "down": 3}, "")
	modeltest.Lasso(t, &Protocol, c, "EventuallyChosen", "majority-down")
}

func TestDuelWithStops(t *testing.T) {
	slowtest.Skip(t)
	c := modeltest.Constants(t, &Protocol, map[string]int{"proposers": 2, "down": 1}, "")
	r := modeltest.Check(t, &Protocol, c, explorer.CheckOptions{Properties: []string{"EventuallyChosen"}})
	if v := r.Violation(); v == nil || v.Lasso == nil || v.Lasso.Raised == 0 {
		t.Errorf("got %+v; want a loop in which ballots grow", v)
	}
}

func TestFit(t *testing.T) {
	type values = map[string]int
	for _, test := range []struct {
		typed                  values
		proposers, elect, down int
	}{
		{nil, 2, 1, 1},
		{values{"acceptors": 2}, 2, 1, 0},
		{values{"acceptors": 5}, 1, 0, 2},
		{values{"down": 2}, 2, 1, 2},
		{values{"elect": 0}, 1, 0, 1},
		{values{"proposers": 2}, 2, 0, 0},
		{values{"proposers": 2, "down": 1}, 2, 0, 1},
	} {
		want := values{"proposers": test.proposers, "elect": test.elect, "down": test.down, "crashes": 0}
		maps.Copy(want, test.typed)
		if got := progress.For(test.typed); !maps.Equal(got, want) {
			t.Errorf("typed %v: got %v; want %v", test.typed, got, want)
		}
	}
}

func TestPictureShowsWhoStopped(t *testing.T) {
	c := downConfig{liveConfig(3, 2, 1), 1}
	s := DownState{LiveState: c.live.liveInitial()}
	c.stop(&s, slices.Collect(c.live.Acceptors.All())[1])
	c.stopProposer(&s, slices.Collect(c.live.Proposers.All())[0])
	var down []string
	for _, row := range c.picture(&s).Rows {
		if row.Down {
			down = append(down, row.Name)
		}
	}
	if want := []string{"p1", "a2"}; !slices.Equal(down, want) {
		t.Errorf("drawn as down: %v; want %v", down, want)
	}
}

// The run is one of the model, and a value is chosen only in its last step.
func TestFailover(t *testing.T) {
	for _, typed := range []map[string]int{{"down": 1}, {"down": 1, "proposers": 2}, {"acceptors": 5, "down": 2}} {
		k := modeltest.Constants(t, &Protocol, typed, "")
		compiled, err := modeltest.Model(t, &Protocol, k).Untyped().Compile(machine.CompileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		path, _, err := behaviour.NewGuide(compiled).Follow(failover(k), nil, nil)
		if err != nil {
			t.Fatalf("%v: %v", typed, err)
		}
		chosen := slices.IndexFunc(path, func(p *explorer.Place) bool { return slices.Contains(p.Shown, "SomeChosen") })
		if chosen != len(path)-1 {
			t.Errorf("%v: a value is chosen in step %d of %d", typed, chosen, len(path)-1)
		}
	}
}

// The bugs stand in for edits: each changes a rule of the acceptors or the learners, and so a step of this form.
func TestLiveFormCallsTheRules(t *testing.T) {
	correct := liveConfig(3, 2, 1)
	a, p := slices.Collect(correct.Acceptors.All())[0], slices.Collect(correct.Proposers.All())
	for bug, promised := range map[string]Ballot{
		AcceptBelow: 2, VoteNoPromise: 0, StaleBallot: 1, KeepFirstValue: 1, LearnMinority: 1,
	} {
		// a has voted for the value of p2 in ballot 0, and p1 proposes its own in ballot 1.
		s := correct.liveInitial()
		s.Proposer.Set(p[0], Attempt{Bal: 1, VBal: NoBallot, Value: spec.SubsetOf(p[0]), Proposed: true})
		s.Proposer.Set(p[1], Attempt{Bal: 0, VBal: NoBallot})
		s.MaxBal.Set(a, promised)
		s.MaxVBal.Set(a, 0)
		s.MaxVal.Set(a, spec.SubsetOf(p[1]))
		broken, want, got := correct, s, s
		broken.Bug = bug
		correct.livePhase2b(&want, a, p[0])
		broken.livePhase2b(&got, a, p[0])
		if got == want && broken.chosen(&got) == correct.chosen(&want) {
			t.Errorf("%s makes no difference", bug)
		}
	}
}
