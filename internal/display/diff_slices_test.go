package display

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/internal/machine"
)

func TestChangesOfSliceLength(t *testing.T) {
	slice := func(elems ...string) machine.Value {
		v := machine.Value{Kind: machine.ArrayValue}
		for _, e := range elems {
			v.Elems = append(v.Elems, machine.Value{Atom: e})
		}
		return v
	}
	got := fmt.Sprint(changes("queue", slice("a", "b"), slice("b", "c", "d")))
	if want := "[queue: - a queue: + c queue: + d]"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}
