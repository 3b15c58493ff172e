package main

import (
	"maps"
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/dev/slowtest"
)

// These are the results of the release 21337234, which had none of the shortcuts that the designs now take. The
// result of raft is that of 6eec7609. The digests of paxos and raft include the import paths of their messages, so they
// are those of aa94685f with the designs in this directory.
func TestResultsOfTheRelease(t *testing.T) {
	slowtest.Skip(t)
	for name, want := range map[string]string{
		"paxos":      "holds: 10961 distinct states, 37649 generated, digest d9f0d316",
		"ptwopc":     "holds: 25833 distinct states, 115406 generated, digest 42715a77",
		"raft":       "holds: 17408 distinct states, 71414 generated, digest f41fe0e1",
		"readindex":  "holds: 84776 distinct states, 262718 generated, digest a5410f29",
		"replicaset": "holds: 36865 distinct states, 97397 generated, digest f114501c",
		"river":      "holds: 36008 distinct states, 122329 generated, digest d04797d8",
	} {
		r, err := check(t.Context(), designs[name])
		if err != nil {
			t.Fatal(err)
		}
		if got := summary(r); got != want || r.Reservations != nil {
			t.Errorf("%s: got %s with %+v; want %s", name, got, r.Reservations, want)
		}
	}
}

// BenchmarkDesigns checks each design, and reports the time for each distinct state.
func BenchmarkDesigns(b *testing.B) {
	names := slices.Sorted(maps.Keys(designs))
	if testing.Short() {
		names = names[:1]
	}
	for _, name := range names {
		b.Run(name, func(b *testing.B) {
			var states uint64
			for b.Loop() {
				r, err := check(b.Context(), designs[name])
				if err != nil {
					b.Fatal(err)
				}
				states += r.Distinct
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(states), "µs/state")
		})
	}
}
