package lab

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/lab/task"
)

// A run repeats although the timeouts come from a generator that was seeded from the real clock.
func TestOwnGenerator(t *testing.T) {
	slowtest.Skip(t)
	p := build(t, func(source string) {
		edit(t, filepath.Join(source, "raft1", "raft.go"), "", "rand.Int63n(", "own.Int63n(",
			"// Kill ends", "var own = rand.New(rand.NewSource(time.Now().UnixNano()))\n\n// Kill ends")
	})
	firstRequests := map[time.Duration]bool{}
	for range 2 {
		err := p.do(t.Context(), Options{}, task.Task{First: 1, Runs: 2, Events: true}, func(r task.Report) bool {
			f, err := p.Recorded(r)
			if err != nil {
				t.Fatal(err)
			}
			for _, e := range f.Run {
				if e.Call != 0 {
					firstRequests[e.At] = true
					break
				}
			}
			return true
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if len(firstRequests) != 1 {
		t.Errorf("the first election of one seed starts at %v", firstRequests)
	}
}

// A leader that sends no entries is not accused, and the result says that it replicates nothing.
func TestElectionsOnly(t *testing.T) {
	slowtest.Skip(t)
	for _, replicates := range []bool{true, false} {
		p := build(t, func(source string) {
			if !replicates {
				edit(t, filepath.Join(source, "raft1", "raft.go"), "", "func (rf *Raft) Start(",
					"func (rf *Raft) Start(any) (int, int, bool) { return -1, -1, true }\n\nfunc (rf *Raft) start(")
			}
		})
		found := &Result{Unclear: map[string]int{}}
		see := func(r task.Report) bool { found.add(r); return true }
		if err := p.do(t.Context(), Options{}, task.Task{First: 1, Step: 1, Runs: 2}, see); err != nil {
			t.Fatal(err)
		}
		if found.Failure != nil || found.Stalled != nil || found.ElectionsOnly() == replicates {
			t.Errorf("replicates %t: %+v", replicates, found)
		}
	}
}
