package variant_test

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/spec"
)

func TestNextSizeSuitsTheOriginal(t *testing.T) {
	withQuorum := func(forgets bool) *catalog.Entry {
		e := motion.Copy(motion.Edit{})
		e.Params = append(e.Params, catalog.Param{Name: "quorum", Min: 1, Max: 7, Default: 2})
		e.New = func(c catalog.Constants) (spec.Checkable, error) {
			return motion.Copy(motion.Edit{Passes: func(s *motion.State, n int8) bool {
				return int(s.For) >= c.Int("quorum") && (!forgets || motion.Forgets(s, n))
			}}).New(c)
		}
		return e
	}
	e := withQuorum(true)
	e.Original = withQuorum(false)
	r, err := variant.SearchCorrect(t.Context(), e, variant.Defaults(e).With("nodes", 4), variant.Baseline{})
	if err != nil || r.Violation() == nil || r.Violation().Property != "OneOutcome" {
		t.Errorf("two of four pass for a majority: %v", err)
	}
	x := variant.Next(t.Context(), e, variant.Defaults(e))
	if x == nil || x.Constants.Int("nodes") != 4 || x.Constants.Int("quorum") != 3 {
		t.Errorf("got %+v, want three of four", x)
	}
}

func TestAddedStepsDespiteNewField(t *testing.T) {
	defies := func(s *motion.State, _ int8) bool { return s.Rejected }
	e := motion.Copy(motion.Edit{Passes: defies, NewField: true})
	if got := variant.AddedSteps(e, variant.Defaults(e), check(t, e).Trace); !slices.Equal(got, []int{4}) {
		t.Errorf("got %v, want the last of No, No, Reject, Pass", got)
	}
}
