package display

import (
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

func TestOnlyTheLastIndexIsShared(t *testing.T) {
	var changes []Change
	for _, path := range []string{"f[a][b]", "f[a][c]", "f[b][a]", "g[[k |-> 1]]", "g[[k |-> 2]]"} {
		changes = append(changes, Change{path, Replaced, machine.Value{Text: "0"}, machine.Value{Text: "1"}})
	}
	const want = "f[a][b, c] 0 -> 1, f[b][a] 0 -> 1, g[[k |-> 1], [k |-> 2]] 0 -> 1"
	if got := SideBySide(changes, machine.Value{}); got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}
