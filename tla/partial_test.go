package tla_test

import (
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/tla"
)

// The counter never ends. Only stuttering and Blink make a lasso.
const endless = `---- MODULE M ----
EXTENDS Naturals
VARIABLES n, on
Count == n' = n + 1 /\ on' = on
Blink == n >= 3 /\ on' = ~on /\ n' = n
Unfair == n = 0 /\ on = FALSE /\ [][Count \/ Blink]_<<n, on>>
Blinking == Unfair /\ WF_<<n, on>>(Count \/ Blink)
Counting == Unfair /\ WF_n(Count)
Far == <>(n = 1000000)
====`

func TestLassosInAPartOfTheGraph(t *testing.T) {
	for spec, want := range map[string]explorer.Verdict{
		"Unfair": explorer.Violated, "Blinking": explorer.Violated,
		"Counting": explorer.Incomplete, // Count is enabled at the edge of the part, so stopping there is unfair
	} {
		model, err := tla.Model("M.tla", tla.Options{FS: fstest.MapFS{
			"M.tla": {Data: []byte(endless)}, "M.cfg": {Data: []byte("SPECIFICATION " + spec + " PROPERTY Far")},
		}})
		if err != nil {
			t.Fatal(err)
		}
		for _, opts := range []explorer.Options{
			{MaxStates: 100}, {MaxDepth: 9}, {MaxStates: 100, Order: explorer.DFS}, {MaxStates: 9000, EarlyLiveness: true},
			{Order: explorer.Simulate, Walks: 300, MaxDepth: 12, EarlyLiveness: true},
		} {
			r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{Options: opts, Liveness: true})
			if err != nil || r.Verdict != want || r.Ledger.Exhausted {
				t.Fatalf("%s, %+v: got %+v, %v; want %s", spec, opts, r, err, want)
			}
			if v := r.Violation(); v != nil && (v.Lasso.Back == nil) != (spec == "Unfair") {
				t.Errorf("%s, %+v: the lasso is %+v", spec, opts, v.Lasso)
			}
			if opts.MaxStates == 9000 && (r.Distinct < 9000) != (want == explorer.Violated) {
				t.Errorf("%s: the search ended after %d states", spec, r.Distinct)
			}
		}
	}
}
