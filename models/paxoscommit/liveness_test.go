package paxoscommit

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
	c := modeltest.Constants(t, &Protocol, values{"acceptors": 1, "ballots": 3, "down": 1}, "")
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

// With one acceptor, the protocol is two-phase commit.
func TestOneAcceptorBlocksGolden(t *testing.T) {
	c := modeltest.Constants(t, &Protocol, values{"acceptors": 1, "down": 1}, "")
	modeltest.Lasso(t, &Protocol, c, "Termination", "one-acceptor")
}

// The bugs stand in for edits of the rules.
func TestLiveFormCallsTheRules(t *testing.T) {
	for bug, given := range map[string]values{
		FreeValue: {"down": 1}, AcceptBelowPromise: {"down": 1}, AbortCommitted: {"down": 1},
	} {
		r := modeltest.Check(t, &Protocol, modeltest.Constants(t, &Protocol, given, bug), explorer.CheckOptions{})
		if r.Verdict != explorer.Violated {
			t.Errorf("%s: got %s, want a violation", bug, r.Verdict)
		}
	}
}

func TestConstantsThatContradictDown(t *testing.T) {
	for _, given := range []values{{"down": 4}, {"down": 1, "ballots": 1}} {
		if modeltest.Model(t, &Protocol, modeltest.Constants(t, &Protocol, given, "")).Untyped().Assume() == nil {
			t.Errorf("%v is accepted", given)
		}
	}
}

func TestFit(t *testing.T) {
	for acceptors, down := range map[int]int{1: 0, 3: 1, 4: 1, 5: 2} {
		if got := progress.For(values{"acceptors": acceptors}); got["down"] != down || got["rms"] != 1 {
			t.Errorf("%d acceptors: got %v; want one RM and down = %d", acceptors, got, down)
		}
	}
}

func TestPictureShowsWhoStopped(t *testing.T) {
	c := liveConfig{config(modeltest.Constants(t, &Protocol, values{"down": 1}, "")), 1}
	var s liveState
	c.stop(&s, slices.Collect(c.Acceptors.All())[1])
	var down []string
	for _, row := range c.livePicture(&s).Rows {
		if row.Down {
			down = append(down, row.Name)
		}
	}
	if want := []string{"a2"}; !slices.Equal(down, want) {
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
