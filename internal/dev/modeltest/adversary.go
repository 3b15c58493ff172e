package modeltest

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/spec"
)

// Adversary certifies that faulty replicas need no steps. In the model free they have none, and their votes are always to be
// had. In the model explicit they vote by steps of their own, and honest returns a state without these votes. An error
// says what the correct replicas can do in one of them and not in the other, or what is violated or witnessed in one only.
func Adversary[S any](t *testing.T, free, explicit spec.Model[S], honest func(*S) S) error {
	t.Helper()
	slowtest.Skip(t)
	const refinement = "Free"
	explicit.Properties = append(slices.Clone(explicit.Properties), spec.Refines(refinement, free, honest))
	without, with := exhaust(t, free), exhaust(t, explicit)
	t.Logf("%d states, and %d with an explicit adversary", without.Distinct, with.Distinct)
	for _, v := range with.Violations {
		if v.Property == refinement {
			return fmt.Errorf("only with an explicit adversary: %s", v.Trace[len(v.Trace)-1].Label)
		}
	}
	if c := with.Ledger.Refinements[0]; c.States.Of == 0 || c.States.Seen != c.States.Of || c.Steps.Seen != c.Steps.Of {
		return fmt.Errorf("with an explicit adversary the correct replicas reach %d of %d states, by %d of %d steps",
			c.States.Seen, c.States.Of, c.Steps.Seen, c.Steps.Of)
	}
	if diff := cmp.Diff(verdicts(without), verdicts(with)); diff != "" {
		return fmt.Errorf("violations and witnesses without (-) and with an explicit adversary (+):\n%s", diff)
	}
	return nil
}

// exhaust visits all states, whatever is violated in them.
func exhaust(t *testing.T, m spec.Checkable) *explorer.Result {
	t.Helper()
	r, err := explorer.Check(context.Background(), m, explorer.CheckOptions{Options: explorer.Options{Continue: true}, NoReduction: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// verdicts names what is violated, and the witnesses that are found.
func verdicts(r *explorer.Result) (names []string) {
	for _, v := range r.Violations {
		names = append(names, v.Property+" violated")
	}
	for _, w := range r.Ledger.Witnesses {
		if w.Found {
			names = append(names, w.Name+" found")
		}
	}
	slices.Sort(names)
	return names
}
