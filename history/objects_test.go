package history_test

import (
	"testing"

	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/spec"
)

// As in a search, each step begins with slices that share no memory, whichever step ran before it.
func TestOperationsGetSlicesOfTheirOwn(t *testing.T) {
	type store struct{ Live, Saved []int }
	model := spec.Model[store]{Name: "store", Init: spec.Only(store{Live: []int{0}}), Actions: []spec.Action[store]{
		spec.Do("save", func(s *store) bool { s.Saved = s.Live; return true }),
		spec.Do("add", func(s *store) bool { s.Live[0]++; return true }),
		history.Call("saved", nil, func(s *store, _ struct{}) []int { return s.Saved }),
	}}
	recorder := history.NewRecorder(nil)
	recorder.Call(0, "save", "", nil).Return(nil)
	recorder.Call(0, "add", "", nil).Return(nil)
	recorder.Call(0, "saved", "", nil).Return([]int{0})
	operations, err := recorder.Operations()
	if err != nil {
		t.Fatal(err)
	}
	r, err := history.Check(t.Context(), history.Of(model), operations, history.Options{})
	if err != nil || r.Verdict != history.Holds {
		t.Errorf("got %+v, %v", r, err)
	}
}
