package etcd

import (
	"bytes"
	"slices"
	"testing"
	"testing/cryptotest"
	"time"

	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/ui/render"
	"github.com/mcheck/mcheck/simnet"
)

// run runs a plan and judges it. Etcd draws its time-outs from crypto/rand, which has to be
// seeded for a run to repeat.
func run(t *testing.T, plan *simnet.Plan, mistaken bool, provoke func(simnet.Event) []simnet.Step) ([]simnet.Event, figure2.Verdict) {
	cryptotest.SetGlobalRandom(t, plan.Seed)
	events := plan.Run(t, func(n *simnet.Network) simnet.System {
		s := System(n, plan.Nodes, mistaken)
		s.Provoke = provoke
		return s
	})
	return events, figure2.Judge(plan.Nodes, events)
}

// draw plans the run of a seed.
func draw(seed uint64) (simnet.Plan, func(simnet.Event) []simnet.Step) {
	return figure2.Draw(seed, simnet.Limits{Nodes: []int{3}, Length: 8 * time.Second, Crashes: true})
}

func TestEtcdIsRaft(t *testing.T) {
	applied := 0
	for seed := range uint64(200) {
		plan, provoke := draw(seed)
		events, v := run(t, &plan, false, provoke)
		panics := slices.ContainsFunc(events, func(e simnet.Event) bool { return e.Kind == simnet.Panicked })
		if panics || len(v.Violations) > 0 || len(v.Departures) > 0 {
			t.Fatalf("seed %d, panics: %t, %+v", seed, panics, v)
		}
		if slices.ContainsFunc(events, func(e simnet.Event) bool { _, ok := e.Value.(figure2.Applied); return ok }) {
			applied++
		}
	}
	if applied < 100 {
		t.Errorf("something was applied in %d of 200 runs only", applied)
	}
}

// TestForgottenVote finds two leaders of one term, makes the run smaller, and tells it.
func TestForgottenVote(t *testing.T) {
	for seed := range uint64(2000) {
		plan, provoke := draw(seed)
		if _, v := run(t, &plan, true, provoke); len(v.Violations) == 0 {
			continue
		}
		smaller := simnet.Shrink(plan, 200, func(p simnet.Plan) (time.Duration, bool) {
			events, v := run(t, &p, true, nil)
			if len(v.Violations) == 0 {
				return 0, false
			}
			return events[v.Violations[0].At].At, true
		})
		events, v := run(t, &smaller, true, nil)
		if len(v.Violations) == 0 || v.Violations[0].Name != "Election Safety" {
			t.Fatalf("seed %d does not repeat: %+v", seed, v)
		}
		story, wrong := lab.Story(smaller.Nodes, events, v)
		var text bytes.Buffer
		if err := render.Story(&text, story, wrong); err != nil {
			t.Fatal(err)
		}
		t.Logf("seed %d:\n%s", seed, text.String())
		return
	}
	t.Fatal("two leaders of a term were never seen")
}
