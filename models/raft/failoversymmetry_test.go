package raft

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

func checkFailover(tb testing.TB, c Config, symmetry int) *explorer.Result {
	tb.Helper()
	opts := explorer.CheckOptions{Liveness: true, LiveSymmetry: symmetry}
	opts.Workers, opts.SparseLiveness = 1, true
	r, err := explorer.Check(tb.Context(), c.FailoverModel(), opts)
	if err != nil {
		tb.Fatal(err)
	}
	return r
}

func TestFailoverWithSymmetry(t *testing.T) {
	slowtest.Skip(t)
	for _, c := range []struct {
		config Config
		want   explorer.Verdict
	}{
		{failing(3, 1, 1, 1, ""), explorer.Holds},
		{failing(3, 1, 0, 2, ""), explorer.Violated},
		{failing(5, 1, 0, 2, ""), explorer.Holds},
		{failing(5, 1, 0, 3, ""), explorer.Violated},
		{failing(3, 2, 2, 1, KeepVote), explorer.Violated},
		{failing(3, 2, 2, 1, IgnoreTerm), explorer.Violated},
		{failing(3, 2, 2, 1, ResetAlways), explorer.Violated},
		{failing(3, 2, 2, 1, SameTimeout), explorer.Violated},
	} {
		if r := checkFailover(t, c.config, 1); r.Verdict != c.want || !r.Ledger.LiveSymmetry {
			t.Errorf("%d servers, %d down, bug %q: %s, with symmetry: %t; want %s with symmetry",
				c.config.Servers.Len(), c.config.MaxDown, c.config.Bug, r.Verdict, r.Ledger.LiveSymmetry, c.want)
		}
	}
}

// BenchmarkFailover pairs each check of progress with the one that uses symmetry.
func BenchmarkFailover(b *testing.B) {
	sizes := []Config{failing(3, 3, 2, 1, ""), failing(5, 1, 0, 2, "")}
	if testing.Short() {
		sizes = []Config{failing(3, 1, 0, 1, "")}
	}
	for _, c := range sizes {
		for symmetry, name := range []string{"unreduced", "symmetry"} {
			b.Run(fmt.Sprintf("nodes=%d/%s", c.Servers.Len(), name), func(b *testing.B) {
				for b.Loop() {
					b.ReportMetric(float64(checkFailover(b, c, symmetry).Distinct), "states")
				}
			})
		}
	}
}
