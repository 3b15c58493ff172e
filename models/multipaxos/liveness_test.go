package multipaxos

import (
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

type values = map[string]int

func TestLiveLaws(t *testing.T) {
	c := modeltest.Constants(t, &Protocol, values{"acceptors": 2, "slots": 1, "down": 1}, "")
	model, ok := modeltest.Model(t, &Protocol, c).(spec.Model[liveState])
	if !ok {
		t.Fatal("down does not select the form for progress")
	}
	spectest.Check(t, model)
}

func TestTerminatesWithOneDown(t *testing.T) {
	slowtest.Skip(t)
	modeltest.Live(t, &Protocol, modeltest.Constants(t, &Protocol, values{"down": 1}, ""), "Termination")
}

// One acceptor of three is no quorum.
func TestMajorityDownGolden(t *testing.T) {
	c := modeltest.Constants(t, &Protocol, values{"slots": 1, "down": 2}, "")
	modeltest.Lasso(t, &Protocol, c, "Termination", "majority-down")
}

// The bugs stand in for edits of the rules.
func TestLiveFormCallsTheRules(t *testing.T) {
	for bug, given := range map[string]values{
		SkipPhase1: {"down": 1, "commands": 2, "slots": 1}, AcceptBelow: {"down": 1, "commands": 2, "slots": 1},
		LearnMinority: {"down": 1, "commands": 2, "slots": 1},
	} {
		r := modeltest.Check(t, &Protocol, modeltest.Constants(t, &Protocol, given, bug), explorer.CheckOptions{})
		if r.Verdict != explorer.Violated {
			t.Errorf("%s: got %s, want a violation", bug, r.Verdict)
		}
	}
}

func TestConstantsThatContradictDown(t *testing.T) {
	for _, given := range []values{{"down": 4}, {"down": 2, "acceptors": 1}} {
		if modeltest.Model(t, &Protocol, modeltest.Constants(t, &Protocol, given, "")).Untyped().Assume() == nil {
			t.Errorf("%v is accepted", given)
		}
	}
}

func TestFit(t *testing.T) {
	for acceptors, want := range map[int][2]int{2: {0, 2}, 3: {1, 2}, 5: {2, 1}} {
		if got := progress.For(values{"acceptors": acceptors}); [2]int{got["down"], got["slots"]} != want {
			t.Errorf("%d acceptors: got %v; want down and slots %v", acceptors, got, want)
		}
	}
}

func TestPictureShowsWhoStopped(t *testing.T) {
	c := liveConfig{Config{Acceptors: spec.NewDomain[Acceptor](3), Ballots: 2, Slots: 1}, 1}
	s := slices.Collect(c.model().Init)[0]
	c.stop(&s, slices.Collect(c.Acceptors.All())[1])
	c.stopLeader(&s, 1)
	c.stopLeader(&s, 2) // the last leader stays up
	var down []string
	for _, row := range c.livePicture(&s).Rows {
		if row.Down {
			down = append(down, row.Name)
		}
	}
	if want := []string{"leader of 1", "a2"}; !slices.Equal(down, want) {
		t.Errorf("drawn as down: %v; want %v", down, want)
	}
}

func TestFailoverIsARun(t *testing.T) {
	c := modeltest.Constants(t, &Protocol, values{"down": 1}, "")
	compiled, err := modeltest.Model(t, &Protocol, c).Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	labels := failover(c)
	if _, _, err := behaviour.NewGuide(compiled).Follow(labels, nil, nil); err != nil || len(labels) == 0 {
		t.Errorf("%q: %v", labels, err)
	}
}
