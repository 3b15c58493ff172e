package display

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

func TestSecondSearchCountsAsChecked(t *testing.T) {
	run := Run{Result: &explorer.Result{}, edit: &Edit{Live: []string{"Ends"}}}
	run.Result.Ledger.Temporal = []explorer.TemporalStatus{
		{Name: "Ends", Why: explorer.NotAsked}, {Name: "Fair", Why: explorer.NotAsked},
	}
	if got, want := unchecked(run, nil), []string{"Fair (not requested)"}; !slices.Equal(got, want) {
		t.Errorf("got %q; want %q", got, want)
	}
}

func TestCrashesWithRestartsAreNamedSo(t *testing.T) {
	const plain, restarting = "crashes (use --crashes 1)", "crashes followed by restarts (use --crashes 1)"
	for _, c := range []struct {
		events spec.Environment
		want   string
	}{
		{spec.Environment{"Fail": spec.Restart, "Wake": spec.Timeout}, restarting},
		{spec.Environment{"Restart": spec.Crash}, plain},
		{spec.Environment{"Fail": spec.Crash, "Join": spec.Restart}, plain},
		{nil, plain},
	} {
		model := spec.Model[struct{}]{Init: spec.Only(struct{}{}), Environment: c.events}
		run := Run{entry: &catalog.Entry{New: func(catalog.Constants) (spec.Checkable, error) { return model, nil }}}
		if got := run.withRestarts(plain); got != c.want {
			t.Errorf("%v: got %q; want %q", c.events, got, c.want)
		}
	}
}
