package search

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
)

// simulating asks for two walks with each seed from 5 on.
func simulating(seeds Seeds) Request {
	opts := explorer.Options{Order: explorer.Simulate, Walks: 2, Seed: 5, Workers: 1}
	return Request{Seeds: &seeds, Options: explorer.CheckOptions{Options: opts}}
}

func TestSeedsAddUp(t *testing.T) {
	finished := 0
	e, req := ladder{}.entry(), simulating(Seeds{Count: 3, Finished: func() { finished++ }})
	var shards []Tally
	for count := 1; count <= 2; count++ {
		tally, err := Shard(t.Context(), e, withTop(2), simulating(Seeds{Count: count}), whole{})
		if err != nil {
			t.Fatal(err)
		}
		shards = append(shards, tally)
	}
	for _, req := range []Request{req, simulating(Seeds{Count: 3, Shards: shards})} {
		r, err := Run(t.Context(), e, withTop(2), req)
		if !strings.HasSuffix(summed(r, err), "finished 3 seeds, starting at 5") || r.Walks != 3*2 || finished != 3 {
			t.Errorf("got %s after %d seeds: %+v", summed(r, err), finished, r)
		}
	}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	if _, err := Shard(stopped, e, withTop(2), req, whole{}); err == nil || finished != 3 {
		t.Error("a shard that was stopped counts as finished")
	}
}

func TestTheLowestSeedWithAFindingIsReported(t *testing.T) {
	shards := []Tally{{Finding: new(uint64(7))}, {Finding: new(uint64(6))}}
	for _, c := range []struct {
		ladder ladder
		shards []Tally
		want   string
	}{
		{ladder{unsafe: 2}, nil, "violated Safe after 2; found with seed 5;"},
		{ladder{unsafe: 2}, shards, "violated Safe after 2; found with seed 6;"},
		{ladder{throws: 1}, nil, "seed 5: "},
		{ladder{}, shards, "a shard has a finding with seed 6 that does not repeat"},
	} {
		got := summed(Run(t.Context(), c.ladder.entry(), withTop(2), simulating(Seeds{Count: 3, Shards: c.shards})))
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestATotalDoesNotDependOnTheOrder(t *testing.T) {
	result := func(count, largest uint64, depth int, never ...string) *explorer.Result {
		return &explorer.Result{
			Walks: count,
			Ledger: explorer.Ledger{
				Bounds: []explorer.Cut{{Steps: count}}, Witnesses: []explorer.Witness{{Found: true, Depth: depth}},
				Refinements: []explorer.Refinement{{States: explorer.Part{Seen: largest}}}, NeverEnabled: never,
			},
			Coverage: explorer.Coverage{Expanded: count, MaxOut: int(largest)},
		}
	}
	for first := range 2 {
		both := []*explorer.Result{result(1, 5, 4, "A", "B"), result(2, 3, 2, "B")}
		total := addSimulation(addSimulation(nil, both[first]), both[1-first])
		expectText(t, first, cmp.Diff(result(3, 5, 2, "B"), total), "")
		expectText(t, first, fmt.Sprint(noteSeeds(total, 0, 2).Ledger.Notes.Texts()),
			"[finished 2 seeds, starting at 0; the counts of abstract states and steps are the largest of any one seed]")
	}
}
