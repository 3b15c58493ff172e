package lab

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// However runs are ordered and split into stored results, the merged result is the same.
func TestMerge(t *testing.T) {
	found := func(m figure2.Mistake) []figure2.Finding { return []figure2.Finding{{Mistake: m}} }
	stall := &figure2.Finding{Mistake: figure2.NoWinner}
	verdicts := []figure2.Verdict{
		{Unclear: []string{"LeaderCommit"}},
		{Stall: stall, Departures: found(figure2.Truncated)},
		{Departures: found(figure2.SecondVote)},
		{Stall: stall},
		{Stall: stall},
		{Violations: found(figure2.ElectionSafety), Departures: found(figure2.SecondVote)},
		{Violations: found(figure2.StateMachineSafety)},
	}
	dice := rand.New(rand.NewPCG(1, 2))
	for runs, failure := range map[int]uint64{2: 1, 5: 3, 7: 5} {
		var first *Result
		for range 20 {
			var parts [3]Result
			for _, seed := range dice.Perm(runs) {
				parts[dice.IntN(3)].add(task.Report{Seed: uint64(seed), Length: time.Second, Verdict: verdicts[seed]})
			}
			all := &Result{}
			for _, part := range parts {
				part.conclude()
				all.Merge(throughJSON(t, &part))
			}
			if all.Runs != runs || all.Failure.Seed != failure || all.Departures[0].Name != figure2.Truncated.Name {
				t.Fatalf("%d runs: got %+v, expected the failure of seed %d", runs, all, failure)
			}
			if others := all.OtherKinds(); runs == 7 && (len(others) != 1 || all.Kinds[others[0]] != 6) {
				t.Fatalf("the other kinds are %q of %v, expected that of seed 6", others, all.Kinds)
			}
			if first == nil {
				first = all
			} else if !reflect.DeepEqual(first, all) {
				t.Fatalf("got %+v and %+v", first, all)
			}
		}
	}
}

func throughJSON(t *testing.T, r *Result) (again *Result) {
	t.Helper()
	b, err := json.Marshal(r)
	if err == nil {
		err = json.Unmarshal(b, &again)
	}
	if err != nil {
		t.Fatal(err)
	}
	return again
}

// All seeds are run although some fail, and two interleaved halves give the result of the whole.
func TestSeeds(t *testing.T) {
	slowtest.Skip(t)
	diff, err := os.ReadFile(filepath.Join(example, "mistakes", "double-vote.diff"))
	if err != nil {
		t.Fatal(err)
	}
	p := build(t, patch(t, diff))
	run := func(o Options) *Result {
		r, err := p.Explore(t.Context(), o)
		if err != nil || r.Runs != o.Seeds || r.Failure == nil {
			t.Fatalf("%+v: %d runs, error %v; expected a failure", o, r.Runs, err)
		}
		r.Took, r.Failure.Took, r.Failure.Events = 0, 0, ""
		for i := range r.Departures {
			r.Departures[i].First.Took, r.Departures[i].First.Events = 0, ""
		}
		return r
	}
	whole := run(Options{Workers: 2, Seed: 1, Seeds: 24})
	halves := run(Options{Workers: 1, Seed: 2, Seeds: 12, Stride: 2})
	halves.Merge(run(Options{Workers: 1, Seed: 1, Seeds: 12, Stride: 2}))
	if !reflect.DeepEqual(whole, halves) {
		t.Errorf("all seeds give\n%+v\nand the halves\n%+v", whole, halves)
	}
}

// A violation with a faulty step is shown rather than one of a lower seed whose stalls hide the step.
func TestExplainedFailureIsPreferred(t *testing.T) {
	violation := []figure2.Finding{{Mistake: figure2.ElectionSafety}}
	stalls := &simnet.Plan{Steps: []simnet.Step{{Do: simnet.Stall}}}
	s := &search{o: Options{Seed: 1}, cancel: func() {}}
	if !s.see(task.Report{Seed: 2, Plan: stalls, Verdict: figure2.Verdict{Violations: violation}}) {
		t.Error("the search ends at the unexplained violation")
	}
	explained := figure2.Verdict{Violations: violation, Departures: []figure2.Finding{{Mistake: figure2.SecondVote}}}
	if s.see(task.Report{Seed: 3, Verdict: explained}) || s.result.Failure.Seed != 3 {
		t.Errorf("expected the search to end with seed 3, got %d", s.result.Failure.Seed)
	}
}
