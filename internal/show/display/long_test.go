package display

import (
	"slices"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Quadratic time or memory would not do for these.
func TestChangesOfLongCollections(t *testing.T) {
	const n = 100_000
	numbers := make([]machine.Value, n+1)
	for k := range numbers {
		numbers[k] = machine.Value{Atom: k}
	}
	all, reversed := numbers[:n], slices.Clone(numbers[1:])
	slices.Reverse(reversed)
	for _, tt := range []struct {
		kind  machine.ValueKind
		after []machine.Value
		want  string
	}{
		{machine.ArrayValue, slices.Concat(all[:50_000], all[50_001:]), "x - 50000"},
		{machine.ArrayValue, all[1 : n-1], "x - 0, - 99999"},
		{machine.ArrayValue, numbers[2:], "x - 0, - 1, + 100000"},
		{machine.SetValue, reversed, "x - 0, + 100000"},
	} {
		from, to := machine.Value{Kind: tt.kind, Elems: all}, machine.Value{Kind: tt.kind, Elems: tt.after}
		if got := SideBySide(changes("x", from, to), to); got != tt.want {
			t.Errorf("got %.100s, want %s", got, tt.want)
		}
	}
	from := machine.Value{Kind: machine.ArrayValue, Elems: all}
	to := machine.Value{Kind: machine.ArrayValue, Elems: reversed[1:]}
	if got := changes("x", from, to); len(got) != 1 || got[0].Op != Replaced {
		t.Errorf("a reordered slice has %d changes, want it replaced as a whole", len(got))
	}
}
