package explorer_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
)

func TestViolationsArePassedOnWhileTheSearchContinues(t *testing.T) {
	g := graph{init: []int{1}, edges: chain(1, 100), bad: []int{8}, deadlock: true}
	var early []*explorer.Result
	r, err := explorer.Check(t.Context(), g.model(), explorer.CheckOptions{
		Options: explorer.Options{Continue: true},
		Found:   func(r *explorer.Result) { early = append(early, r) },
	})
	if err != nil || r.Distinct != 100 || len(early) == 0 {
		t.Fatalf("result %+v, error %v, %d calls; want 100 states and a call", r, err, len(early))
	}
	if e := early[0]; e.Verdict != explorer.Violated || len(e.Violation().Trace) != 8 || e.Distinct != 8 {
		t.Errorf("got %+v; want the violation in the eighth state, with 8 states", e)
	}
	if last := early[len(early)-1]; last.Distinct < 98 || len(last.Violations) != 1 {
		t.Errorf("the last call has %d states and %d violations; want nearly 100 and 1", last.Distinct, len(last.Violations))
	}
}
