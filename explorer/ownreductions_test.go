package explorer_test

import (
	"testing"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
)

func TestAsymmetryBeyondTheFirstStates(t *testing.T) {
	for _, servers := range []int{3, 5} {
		d, trustedOnce := design{servers: servers, phases: 2, delay: 2100, harmful: true}, false
		for _, last := range []bool{false, true} {
			opts := explorer.CheckOptions{}
			if r, err := explorer.Check(t.Context(), rollout(d, last), opts); err != nil || r.Verdict != explorer.Violated {
				t.Errorf("%d servers, last %t: got %+v, %v; want a violation", servers, last, r, err)
			}
			undo := explorer.SetStrictStates(0)
			opts.TrustReductions = true
			r, err := explorer.Check(t.Context(), rollout(d, last), opts)
			explorer.SetStrictStates(undo)
			trustedOnce = trustedOnce || err == nil && r.Verdict == explorer.Holds
		}
		if !trustedOnce {
			t.Errorf("%d servers: a search that trusts the symmetry finds both violations", servers)
		}
	}
}

func TestLedgerSaysWhatIsAssumed(t *testing.T) {
	for servers, want := range map[int]explorer.SymmetryTest{3: explorer.SymmetryComplete, 4: explorer.SymmetrySampled} {
		opts := explorer.CheckOptions{Symmetry: explorer.SymmetryKept}
		r, err := explorer.Check(t.Context(), rollout(design{servers, 1, 2100, false}, true), opts)
		if err != nil {
			t.Fatal(err)
		}
		if l := r.Ledger; l.SymmetryTest != want || l.SymmetryAssumed != (servers > 3) {
			t.Errorf("%d servers: got the test %q, assumed %t", servers, l.SymmetryTest, l.SymmetryAssumed)
		}
	}
}

func TestRepeatedVoteUnderGoTest(t *testing.T) {
	checktest.Refute(t, canvass(design{servers: 5, phases: 2}, true), "Legitimate", func(o *explorer.CheckOptions) {
		o.Small, o.SmallName = canvass(design{servers: 3, phases: 2}, true), "three"
	})
}

func TestResumedSearchIsCertifiedAtItsSize(t *testing.T) {
	for twice, want := range map[bool]explorer.Verdict{false: explorer.Holds, true: explorer.Violated} {
		m := canvass(design{servers: 5, phases: 1, delay: 9}, twice)
		opts := explorer.CheckOptions{Small: canvass(design{servers: 3, phases: 1, delay: 9}, twice), SmallName: "three"}
		opts.MaxStates, opts.Checkpoints = 5, &explorer.Checkpoints{Dir: t.TempDir()}
		if r, err := explorer.Check(t.Context(), m, opts); err != nil || r.Verdict != explorer.Incomplete {
			t.Fatalf("got %+v, %v; want a stopped search", r, err)
		}
		opts.MaxStates, opts.Checkpoints.Resume = 0, true
		r, err := explorer.Check(t.Context(), m, opts)
		if err != nil || r.Verdict != want {
			t.Fatalf("twice %t: got %+v, %v; want %s", twice, r, err, want)
		}
		if first := r.Ledger.Reductions[0]; !twice && (!first.Used || !first.AtSameSize) {
			t.Errorf("got %+v, want a reduction that is certified at the same size", first)
		}
	}
}

func TestRanksTrustNoSmallCertificate(t *testing.T) {
	opts := explorer.CheckOptions{Small: canvass(design{servers: 3, phases: 1}, true), SmallName: "three"}
	for _, run := range onRanks(t, 2, canvass(design{servers: 5, phases: 1}, true), opts, nil) {
		if run.err != nil || run.result.Verdict != explorer.Violated {
			t.Errorf("rank %d: got %+v, %v; want a violation", run.rank, run.result, run.err)
		}
	}
}
