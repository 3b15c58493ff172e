package vsr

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
	c := modeltest.Constants(t, &Protocol, values{"views": 2, "down": 1}, "")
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

// One replica of three is no quorum.
func TestMajorityDownGolden(t *testing.T) {
	c := modeltest.Constants(t, &Protocol, values{"length": 1, "down": 2}, "")
	modeltest.Lasso(t, &Protocol, c, "Termination", "majority-down")
}

// The bugs stand in for edits of the rules.
func TestLiveFormCallsTheRules(t *testing.T) {
	for bug, given := range map[string]values{
		Gap: {"down": 1}, ViewFirst: {"down": 1}, LengthFirst: {"down": 1},
	} {
		r := modeltest.Check(t, &Protocol, modeltest.Constants(t, &Protocol, given, bug), explorer.CheckOptions{})
		if r.Verdict != explorer.Violated {
			t.Errorf("%s: got %s, want a violation", bug, r.Verdict)
		}
	}
}

func TestConstantsThatContradictDown(t *testing.T) {
	for _, given := range []values{{"down": 1, "crashes": 1}, {"down": 1, "views": 1}} {
		if modeltest.Model(t, &Protocol, modeltest.Constants(t, &Protocol, given, "")).Untyped().Assume() == nil {
			t.Errorf("%v is accepted", given)
		}
	}
}

func TestPictureShowsWhoStopped(t *testing.T) {
	s := liveState{State: initial()}
	liveConfig{down: 1}.stop(&s, primary(2))
	var down []string
	for _, row := range drawLive(&s).Rows {
		if row.Down {
			down = append(down, row.Name)
		}
	}
	if want := []string{"r2"}; !slices.Equal(down, want) {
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
