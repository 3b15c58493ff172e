package variant_test

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

// The edit adds steps at every size. Only the survey tries a second round, which ranks last.
func TestRankedSurveysOnDemand(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Acclaims})
	e.Params = append(e.Params, catalog.Param{Name: "rounds", Min: 1, Max: 2, Default: 1, Bound: true})
	e.Original.Params = e.Params
	surveyed, construct := false, e.New
	e.New = func(c catalog.Constants) (spec.Checkable, error) {
		if c.Int("rounds") == 2 {
			surveyed = true
		}
		return construct(c)
	}
	got := ""
	for k, x := range variant.Ranked(t.Context(), e, variant.Defaults(e)) {
		got += fmt.Sprintln(k, x.Constants.Int("nodes"), x.Constants.Int("rounds"), surveyed)
	}
	if want := "0 4 1 false\n1 5 1 false\n2 6 1 false\n3 3 2 true\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestOriginalIsKnownOnlyAtItsSafetyBugs(t *testing.T) {
	e := motion.Copy(motion.Edit{Passes: motion.Half})
	e.Original.Bugs = []catalog.Bug{
		{Name: "unsafe", Violates: "OneOutcome", Exposed: map[string]int{"nodes": 4}, Found: []map[string]int{{"nodes": 6}}},
		{Name: "stuck", Violates: "Decides", Exposed: map[string]int{"nodes": 5}},
	}
	for symbol, tested := range map[string]int{"github.com/mcheck/mcheck/models/motion.Protocol": 4, "own.Protocol": 0} {
		e.Original.Symbol = symbol
		for n := 3; n <= 7; n++ {
			if got := variant.OriginalHolds(e, variant.Defaults(e).With("nodes", n)); got != (n == tested) {
				t.Errorf("%s with %d members: got %t", symbol, n, got)
			}
		}
	}
}
