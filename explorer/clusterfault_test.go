package explorer_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

func TestRanksFailTogether(t *testing.T) {
	defer explorer.SetRanks(3, 0)()
	for _, fault := range []func(){func() { panic("broken") }, runtime.Goexit} {
		for _, at := range []lattice{{}, {4, 3, 2}} {
			model := latticeOf(func(s lattice) {
				if s == at {
					fault()
				}
			})
			_, err := explorer.Check(t.Context(), model, explorer.CheckOptions{})
			for _, n := range rankCounts {
				sameModelError(t, err, onRanks(t, n, model, explorer.CheckOptions{}, nil))
			}
		}
	}
}

func TestRanksStopTogether(t *testing.T) {
	defer explorer.SetRanks(3, 0)()
	cancelAt := func(r *rankRun, depth int) {
		ctx, cancel := context.WithCancel(r.ctx)
		if r.ctx = ctx; depth == 0 {
			cancel()
		}
		r.opts.Level = func(l explorer.Level) {
			if l.Depth == depth {
				cancel()
			}
		}
	}
	for _, c := range []struct {
		reason string
		stop   func(*rankRun)
	}{
		{"the memory limit of 1024 MiB was reached on rank 1", func(r *rankRun) { r.opts.RunOutAt(9) }},
		{"interrupted", func(r *rankRun) { cancelAt(r, 5) }},
		{"interrupted", func(r *rankRun) { cancelAt(r, 0) }},
		{"the time limit of 1ns was reached", func(r *rankRun) { r.opts.Timeout = 1 }},
	} {
		runs := onRanks(t, 3, latticeOf(func(lattice) {}), explorer.CheckOptions{}, func(r *rankRun) {
			if r.rank == 1 {
				c.stop(r)
			}
		})
		likeAlone(t, runs[0].result, runs)
		if r := runs[0].result; r.Verdict != explorer.Incomplete || r.Reason != c.reason {
			t.Errorf("%s (%s); want incomplete (%s)", r.Verdict, r.Reason, c.reason)
		}
	}
}

// A rank that is stopped before it has certified the reductions has other ones than the rest.
func TestRankStoppedWhileCertifying(t *testing.T) {
	model := patients(silent, nil, received)
	runs := onRanks(t, 3, model, explorer.CheckOptions{Small: model, SmallName: "these constants"}, func(r *rankRun) {
		if r.rank == 2 {
			r.opts.Timeout = 1
		}
	})
	if likeAlone(t, runs[0].result, runs); runs[0].result.Verdict != explorer.Incomplete {
		t.Errorf("verdict %s", runs[0].result.Verdict)
	}
}

func TestRanksAbandonHangingCode(t *testing.T) {
	slowtest.Skip(t)
	release := make(chan struct{})
	defer close(release)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	model := latticeOf(func(s lattice) {
		if s == (lattice{2, 3, 1}) {
			cancel()
			<-release
		}
	})
	for _, r := range onRanks(t, 3, model, explorer.CheckOptions{}, func(r *rankRun) { r.ctx = ctx }) {
		if r.err != nil || r.result.Verdict != explorer.Incomplete || r.result.Reason != "interrupted" {
			t.Errorf("rank %d: %v, %v", r.rank, r.result, r.err)
		}
	}
}

func allFail(t *testing.T, runs []*rankRun, want string) {
	t.Helper()
	for _, r := range runs {
		if r.result != nil || r.err == nil || !strings.Contains(r.err.Error(), want) {
			t.Errorf("rank %d: %v; want an error with %q", r.rank, r.err, want)
		}
	}
}

func TestRanksMustBeAlike(t *testing.T) {
	bug := []explorer.Fact{{Name: "bug", Value: "b"}}
	for want, change := range map[string]func(*rankRun){
		`the model is "lattice" on rank 0`: func(r *rankRun) { r.model = commitOf(t, 2) },
		`the bug is "" on rank 0 and "b"`:  func(r *rankRun) { r.opts.Cluster.Facts = bug },
		"the list of properties":           func(r *rankRun) { r.model = violatedLattice() },
		"the depth limit":                  func(r *rankRun) { r.opts.MaxDepth = 3 },
		"the use of checkpoints":           func(r *rankRun) { r.opts.Checkpoints = &explorer.Checkpoints{} },
		"invalid number of workers":        func(r *rankRun) { r.opts.Workers = -1 },
	} {
		allFail(t, onRanks(t, 3, latticeOf(func(lattice) {}), explorer.CheckOptions{}, func(r *rankRun) {
			if r.rank == 2 {
				change(r)
			}
		}), want)
	}
}

func TestRanksRefuse(t *testing.T) {
	model := latticeOf(func(lattice) {})
	model.Properties = append(model.Properties, spec.Eventually("Far", func(s *lattice) bool { return s.X == 6 }))
	for name, opts := range map[string]explorer.CheckOptions{
		"liveness": {Liveness: true}, "property Far": {Properties: []string{"Far"}}, "certify": {Certify: true},
		"order dfs": {Options: explorer.Options{Order: explorer.DFS}},
		"simulate":  {Options: explorer.Options{Order: explorer.Simulate}},
		"exact":     {Options: explorer.Options{Exact: true}},
		"bitstate":  {Options: explorer.Options{Bitstate: 1 << 20}},
		"dir":       {Options: explorer.Options{Dir: t.TempDir(), Memory: 1 << 40}},
		"variables": {Options: explorer.Options{Variables: true}},
	} {
		allFail(t, onRanks(t, 2, model, opts, nil), name+" and a distributed search")
	}
	// One machine would check the temporal property, since there is no other.
	r := onRanks(t, 2, model, explorer.CheckOptions{}, nil)[0].result
	if r.Verdict != explorer.Incomplete || !strings.HasPrefix(r.Reason, "Far: it cannot be checked in a distributed") {
		t.Errorf("%s (%s)", r.Verdict, r.Reason)
	}
}

func withCheckpoints(dir string, resume bool) explorer.CheckOptions {
	checkpoints := &explorer.Checkpoints{Dir: dir, Every: 1, Resume: resume}
	return explorer.CheckOptions{Options: explorer.Options{Checkpoints: checkpoints}}
}

// The exchanges at which a rank is killed cover a whole round and its checkpoint. It is killed again after resuming.
func TestRanksResume(t *testing.T) {
	defer explorer.SetRanks(10, 0)()
	load := func(r *rankRun) { r.model = loadJournal(t, "INVARIANT Mixed") }
	alone := checkAlone(t, loadJournal(t, "INVARIANT Mixed"), explorer.CheckOptions{})
	for call := 40; call < 50; call++ {
		dir := t.TempDir()
		for k, killAt := range []int{call, call - 30} {
			allFail(t, onRanks(t, 3, nil, withCheckpoints(dir, k > 0), func(r *rankRun) {
				if load(r); r.rank == call%3 {
					r.killAt = killAt
				}
			}), "killed")
		}
		likeAlone(t, alone, onRanks(t, 3, nil, withCheckpoints(dir, true), load))
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("the checkpoints were not removed: %v", left)
		}
	}
}

func TestRanksResumeWholeSet(t *testing.T) {
	model, dir := violatedLattice(), t.TempDir()
	limited := withCheckpoints(dir, false)
	limited.MaxStates = 30
	if r := onRanks(t, 3, model, limited, nil)[0]; r.err != nil || r.result.Verdict != explorer.Incomplete {
		t.Fatal(r.result, r.err)
	}
	resume := withCheckpoints(dir, true)
	for _, n := range []int{1, 2, 5} {
		allFail(t, onRanks(t, n, model, resume, nil), "resume it with mpirun -n 3")
	}
	if _, err := explorer.Check(t.Context(), model, resume); err == nil || !strings.Contains(err.Error(), "-n 3") {
		t.Errorf("one machine: %v", err)
	}
	files, _ := filepath.Glob(filepath.Join(dir, "rank-2", "*"))
	if len(files) != 2 {
		t.Fatalf("rank 2 has the checkpoints %v; want two", files)
	}
	older, err := os.ReadFile(files[0])
	if err := errors.Join(err, os.Truncate(files[1], 100), os.Truncate(files[0], 100)); err != nil {
		t.Fatal(err)
	}
	allFail(t, onRanks(t, 3, model, resume, nil), "no checkpoint that is complete for all 3 ranks")
	if err := os.WriteFile(files[0], older, 0o666); err != nil {
		t.Fatal(err)
	}
	likeAlone(t, checkAlone(t, model, explorer.CheckOptions{}), onRanks(t, 3, model, resume, nil))
}
