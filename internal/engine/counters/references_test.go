package counters_test

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// TestCountersBehindReferences checks one model in two forms: with plain fields, and with a map and shared pointers.
func TestCountersBehindReferences(t *testing.T) {
	type cell struct{ T token }
	type linked struct {
		Now, Alias *cell
		Seen       map[token]bool
	}
	behind := func(s *linked) bool { return !s.Seen[s.Alias.T] }
	now := &cell{}
	for _, fairness := range [][]spec.Fairness{{spec.WF("Tick")}, {spec.WF("Tick"), spec.WF("Sync")}} {
		plain := ticking()
		plain.Actions[1], plain.Fairness = when("Sync", always, func(s *clock) { s.Seen = s.Now }), fairness
		plain.Properties = []spec.Property[clock]{
			spec.AlwaysEventually("Synced", func(s *clock) bool { return s.Seen == s.Now }),
		}
		want, got := check(t, plain), check(t, spec.Model[linked]{
			Name: "linked", Counters: plain.Counters, Fairness: fairness,
			Init: spec.Only(linked{now, now, map[token]bool{0: true}}),
			Actions: []spec.Action[linked]{
				spec.Do("Tick", func(s *linked) bool { s.Now.T++; return true }),
				spec.Do("Sync", func(s *linked) bool { s.Seen = map[token]bool{s.Alias.T: true}; return true }),
			},
			Properties: []spec.Property[linked]{spec.AlwaysEventually("Synced", func(s *linked) bool { return !behind(s) })},
		})
		verdict := []explorer.Verdict{explorer.Violated, explorer.Holds}[len(fairness)-1]
		if got.Verdict != verdict || want.Verdict != verdict || got.Distinct != want.Distinct {
			t.Errorf("%s (%s) in %d states, and %s in %d with plain fields; expected %s",
				got.Verdict, got.Reason, got.Distinct, want.Verdict, want.Distinct, verdict)
		}
	}
}
