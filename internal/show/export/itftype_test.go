package export

import (
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

func TestITFTypesAgreeWithValues(t *testing.T) {
	type values = []machine.Value
	one, text := machine.Value{Atom: int64(1)}, machine.Value{Atom: "a"}
	list := func(all ...machine.Value) machine.Value {
		return machine.Value{Kind: machine.SequenceValue, Elems: all}
	}
	record := func(name string) machine.Value {
		return machine.Value{Kind: machine.RecordValue, Fields: []machine.Field{{Name: name, Value: text}}}
	}
	function := record("1")
	function.Kind, function.Keys = machine.FunctionValue, values{one}
	for _, test := range []struct {
		trace values
		want  string
	}{
		{values{function}, "(Int -> Str)"},
		{values{list(), list(one)}, "Seq(Int)"},
		{values{record("a"), record("a")}, "{ a: Str }"},
		{values{list(list(text, one))}, ""},
		{values{text, one, text}, ""},
		{values{list(), function}, ""},
		{values{record("a"), record("b")}, ""},
	} {
		if got, _ := itfType(test.trace); got != test.want {
			t.Errorf("%v: %q; expected %q", test.trace, got, test.want)
		}
	}
}
