package mpi_test

import (
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/spec"
)

type boxed struct {
	Choice int8
	Value  any
}

func firstTwin() any  { type twin struct{ X int8 }; return twin{} }
func secondTwin() any { type twin struct{ X int8 }; return twin{} }

// twins stores one of two types that have the same name and fields. On two ranks, each meets a different one first.
var twins = catalog.Entry{Name: "twins", Doc: "two types", New: func(catalog.Constants) (spec.Checkable, error) {
	choose := func(s *boxed, k int) bool {
		if *s != (boxed{}) {
			return false
		}
		s.Choice = int8(k)
		return true
	}
	store := func(s *boxed) bool {
		if s.Choice == 0 {
			return false
		}
		*s = boxed{Value: []any{firstTwin(), secondTwin()}[s.Choice-1]}
		return true
	}
	return spec.Model[boxed]{
		Name: "twins", Init: spec.Only(boxed{}), AllowDeadlock: true,
		Actions: []spec.Action[boxed]{spec.ForAll("Choose", spec.Range(1, 2), choose), spec.Do("Store", store)},
	}, nil
}}

func TestTypesWithTheSameName(t *testing.T) {
	if got, _ := result(t, run(t, mpirun+"-n 2 @ twins --json")); got["distinct"] != 5.0 {
		t.Errorf("%v states, expected 5", got["distinct"])
	}
}

func TestSuggestionsOmitDefaultMemory(t *testing.T) {
	const args = "@ grid --max-depth 3"
	if o, local := run(t, mpirun+"-n 2 "+args), run(t, args); o != local {
		t.Errorf("got %+v\nwant %+v", o, local)
	}
}
