package main

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

func TestFairNetwork(t *testing.T) { checktest.Run(t, model(true)) }

// Each counterexample names the next condition that is missing.
func TestMissingFairness(t *testing.T) {
	m := model(false)
	m.Fairness = []spec.Fairness{spec.WF("Lose")}
	for _, c := range []struct {
		starved explorer.Starved
		remedy  spec.Fairness
	}{
		{explorer.Starved{Action: "Send", Always: true}, spec.WF("Send")},
		{explorer.Starved{Action: "OnData"}, spec.SF("OnData")},
		{explorer.Starved{Action: "OnAck"}, spec.SF("OnAck")},
	} {
		r, err := explorer.Check(t.Context(), m, explorer.CheckOptions{Liveness: true})
		if err != nil || r.Violation() == nil {
			t.Fatalf("no violation without %v: %v", c.remedy, err)
		}
		if got := r.Violation().Lasso.Starved; !slices.Equal(got, []explorer.Starved{c.starved}) {
			t.Errorf("starved: %+v; want %+v", got, c.starved)
		}
		m.Fairness = append(m.Fairness, c.remedy)
	}
	m.Fairness = m.Fairness[1:] // a loss need not happen
	checktest.Run(t, m)
}
