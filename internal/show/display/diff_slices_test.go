package display

import (
	"fmt"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/machine"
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

func TestChangesOfShiftedSlice(t *testing.T) {
	records := func(slice bool, ids string) machine.Value {
		v := machine.Value{Kind: machine.ArrayValue, Slice: slice}
		for _, id := range ids {
			fields := []machine.Field{{Name: "id", Value: machine.Value{Atom: string(id)}}}
			v.Elems = append(v.Elems, machine.Value{Kind: machine.RecordValue, Fields: fields})
		}
		return v
	}
	for _, c := range []struct {
		slice          bool
		from, to, want string
	}{
		{true, "abc", "acd", "[q: - [id: b] q: + [id: d]]"},
		{true, "ab", "ac", "[q[1].id: b -> c]"},
		{true, "ab", "bb", "[q[0].id: a -> b]"},
		{false, "ab", "bc", "[q[0].id: a -> b q[1].id: b -> c]"},
	} {
		if got := fmt.Sprint(changes("q", records(c.slice, c.from), records(c.slice, c.to))); got != c.want {
			t.Errorf("%s to %s: got %s, expected %s", c.from, c.to, got, c.want)
		}
	}
}
