package tla

import (
	"testing"

	"github.com/mcheck/mcheck/internal/tla/value"
)

func TestValuesOfASolverAreRead(t *testing.T) {
	names := value.NewNames(nil)
	one, node := value.Int(1), names.Model("Node_1")
	pair := func(key, x value.Value) value.Value { return value.FromPairs([]value.Value{key}, []value.Value{x}) }
	for text, want := range map[string]value.Value{
		`{<<-1, TRUE>>, <<>>}`:    value.Set(value.Tuple(value.Int(-1), value.Bool(true)), value.Tuple()),
		`(Node_1 :> {})`:          pair(node, value.Set()),
		`(1 :> 1 @@ 2 :> Node_1)`: value.Tuple(one, node),
		`[type |-> "a, \"b\"}"]`:  pair(names.String("type"), names.String(`a, "b"}`)),
		`{1, ...}`:                {},
		`{1?}`:                    {},
		`<<1`:                     {},
		``:                        {},
	} {
		var got value.Value
		r := modelReader{names: names, tokens: modelTokens.FindAllString(text, -1)}
		err := value.Try(func() { got = r.value() })
		if want.IsZero() != (err != nil) || err == nil && !value.Same(got, want) {
			t.Errorf("%s: got %v, %v", text, got, err)
		}
	}
}
