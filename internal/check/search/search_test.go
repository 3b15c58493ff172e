package search

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

func TestClass(t *testing.T) {
	violated := func(kinds ...explorer.BehaviourKind) *explorer.Result {
		r := &explorer.Result{Verdict: explorer.Violated}
		for _, kind := range kinds {
			r.Violations = append(r.Violations, &explorer.Behaviour{Kind: kind})
		}
		return r
	}
	for _, test := range []struct {
		result *explorer.Result
		want   outcome.Class
	}{
		{&explorer.Result{}, outcome.Failed}, // no verdict is no success
		{violated(), outcome.Failed},
		{&explorer.Result{Verdict: explorer.Shown}, outcome.Success},
		{&explorer.Result{Verdict: explorer.NotShown}, outcome.Unreachable},
		{violated(explorer.Unreachable, explorer.Deadlock), outcome.Deadlock},
		{violated(explorer.Deadlock, explorer.Liveness, explorer.Unreachable), outcome.Liveness},
		{violated(explorer.Liveness, explorer.Safety, explorer.Deadlock), outcome.Safety},
	} {
		if got := Class(test.result, &machine.Machine{}); got != test.want {
			t.Errorf("%q with %d violations: %v, want %v", test.result.Verdict, len(test.result.Violations), got, test.want)
		}
	}
}
