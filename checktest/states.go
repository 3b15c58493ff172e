package checktest

import (
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// States returns the states of the run that [Refute] or [Show] has found for a model, beginning with the initial state.
// Use it to assert that the test has found the bug that you meant:
//
//	states := checktest.States(t, model, checktest.Refute(t, model, "MutualExclusion"))
//	if last := states[len(states)-1]; len(last.Holders) != 2 {
//		t.Errorf("the holders are %v", last.Holders)
//	}
//
// The states share no memory. The steps between them are in the Trace of the result's first behaviour.
func States[S any](t testing.TB, model spec.Model[S], r *explorer.Result) (states []S) {
	t.Helper()
	found := r.Behaviours()
	if len(found) == 0 || len(found[0].Trace) == 0 || r.Model != model.Name {
		t.Fatalf("the result has no run of the model %q", model.Name)
	}
	m, err := model.Untyped().Compile(machine.CompileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range found[0].Trace {
		states = append(states, *(*S)(m.Decode([]byte(step.Encoded))))
	}
	return states
}
