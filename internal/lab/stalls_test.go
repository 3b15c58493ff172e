package lab

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/internal/sim/toolchain"
	"github.com/mcheck/mcheck/simnet"
)

// A goroutine that reads the term only when it gets to send does harm only if it is delayed. The story says where.
func TestBugThatNeedsAStall(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "replication.go"), "", "\tvar reply AppendReply\n",
			"\trf.mu.Lock(); args.Term = rf.currentTerm; rf.mu.Unlock(); var reply AppendReply\n")
	})
	o := Options{Workers: 1, Time: 5 * time.Minute, Seed: 1}
	found, err := p.Explore(t.Context(), o)
	if err != nil || found.Failure == nil {
		t.Fatal(found, err)
	}
	f, err := p.Retell(t.Context(), *found.Failure, o)
	if err != nil || f.Again != f.Times {
		t.Fatalf("%+v, %v", f, err)
	}
	story, _ := Story(f.Servers, f.Run, f.Verdict)
	stall := regexp.MustCompile(`^a goroutine of s\d stalls for \S+ before Lock \(replication.go:45\)$`)
	if !slices.ContainsFunc(story.Trace, func(s explorer.Step) bool { return stall.MatchString(s.Label) }) {
		t.Errorf("no step of %v is the stall", story.Trace)
	}
	if !slices.ContainsFunc(f.Quotes, func(q Quote) bool { return q.Place == "raft1/replication.go:45" }) {
		t.Errorf("the stall is not among the quotes %+v", f.Quotes)
	}
}

// A seed gives the same run whether it is alone in its process or not, and whether variables are recorded or not.
func TestSeedsRepeat(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(string) {})
	plans := map[uint64]string{} // they have the times of all stalls, and of the faults that events provoke
	var stalled uint64
	see := func(r task.Report) bool {
		plan := fmt.Sprint(*r.Plan, r.Length)
		if before, ok := plans[r.Seed]; ok && before != plan {
			t.Errorf("seed %d ran as\n%s\nand as\n%s", r.Seed, before, plan)
		}
		if plans[r.Seed] = plan; hasStalls(r.Plan) {
			stalled = r.Seed
		}
		return true
	}
	for _, wish := range []task.Task{{First: 1, Step: 1, Runs: 20}, {First: 2, Step: 3, Runs: 6}} {
		if err := p.do(t.Context(), Options{}, wish, see); err != nil || stalled == 0 {
			t.Fatalf("error %v; the last seed with stalls is %d", err, stalled)
		}
	}
	recorded := task.Task{First: stalled, Runs: 1, Events: true, Locks: true}
	if err := p.do(t.Context(), Options{}, recorded, see); err != nil {
		t.Fatal(err)
	}
}

// The report of a deadlock has the line that acquired the lock, with the edited runtime and with the fallback.
func TestMissingUnlock(t *testing.T) {
	slowtest.Skip(t)
	diff, err := os.ReadFile(filepath.Join(example, "stalls", "missing-unlock.diff"))
	if err != nil {
		t.Fatal(err)
	}
	for _, scheduler := range []string{"on", "off"} {
		t.Run(scheduler, func(t *testing.T) {
			t.Setenv(toolchain.Variable, scheduler)
			p, o := build(t, patch(t, diff)), Options{Workers: 1, Time: time.Minute, Seed: 1}
			found, err := p.Explore(t.Context(), o)
			if err != nil || found.Failure == nil {
				t.Fatal(found, err)
			}
			f, err := p.Retell(t.Context(), *found.Failure, o)
			if err != nil || len(f.Wants) == 0 || len(f.Holds) > 0 || len(f.Quotes) == 0 {
				t.Fatalf("expected a waiter, a holder that has ended and a quote: %v", err)
			}
			if q := f.Quotes[0]; !strings.Contains(q.Lines[q.Line-q.First], "rf.mu.Lock()") {
				t.Errorf("the quote is %+v", q)
			}
		})
	}
}

// The story of a panic has the stall that ends with it, and not those that were over before.
func TestStallBeforePanic(t *testing.T) {
	stall := func(at, length time.Duration, site string) simnet.Event {
		step := simnet.Step{Do: simnet.Stall, For: length, Op: "before Lock", Site: "lab/raft/" + site}
		return simnet.Event{At: at, Kind: simnet.Stalled, Node: 1, Value: step}
	}
	story, _ := Story(3, []simnet.Event{
		stall(0, time.Second, "raft.go:10"),
		stall(time.Second, 2*time.Second, "raft.go:20"),
		{At: 2 * time.Second, Kind: simnet.Delivered, Node: 1, Name: "Raft.RequestVote", Value: figure2.RequestVote{}},
		{At: 2 * time.Second, Kind: simnet.Panicked, Node: 1, Text: "panic: boom"},
	}, figure2.Verdict{})
	var got []string
	for _, step := range story.Trace[1:] {
		got = append(got, step.Label)
	}
	want := []string{
		"a goroutine of s1 stalls for 2s before Lock (raft.go:20)", "s1 receives RequestVote from s0", "s1: panic: boom",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, expected %q", got, want)
	}
}

// A stalled goroutine may panic because its server was killed meanwhile, so the story has the crash.
func TestCrashBeforePanic(t *testing.T) {
	story, _ := Story(3, []simnet.Event{
		{Kind: simnet.Delivered, Node: 1, Name: "Raft.RequestVote", Value: figure2.RequestVote{}},
		{At: time.Second, Kind: simnet.Crashed, Node: 1},
		{At: 2 * time.Second, Kind: simnet.Panicked, Node: 1, Text: "panic: send on closed channel"},
	}, figure2.Verdict{})
	if !slices.ContainsFunc(story.Trace, func(s explorer.Step) bool { return s.Label == "s1 crashes" }) {
		t.Errorf("no step of %v is the crash", story.Trace)
	}
}
