package spec_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/spec"
)

// TestGrow: a Vec that outgrows its array is a sequence like any other, and equal ones are the same value.
func TestGrow(t *testing.T) {
	type log = spec.Vec[uint16, [4]uint16]
	var s log
	var want []uint16
	states := map[log][]uint16{}
	for k := range 300 { // up and down across the end of the array
		if k%7 == 6 {
			n := len(want) / 2
			s.Truncate(n)
			want = want[:n:n]
		} else {
			s.Grow(uint16(k % 3))
			want = append(want, uint16(k%3))
		}
		if got := slices.Collect(s.Values()); !slices.Equal(got, want) || s.Len() != len(want) {
			t.Fatalf("%v, want %v", got, want)
		}
		if before, ok := states[s]; ok && !slices.Equal(before, want) {
			t.Fatalf("%v and %v are one value", before, want)
		}
		states[s] = slices.Clone(want)
	}
	again := log{}
	for _, e := range want {
		again.Grow(e)
	}
	if again != s {
		t.Errorf("equal sequences differ: %v, %v", again, s)
	}
	defer func() {
		if err, _ := recover().(error); err == nil || !strings.HasPrefix(err.Error(), "spec: a sequence of more than 254 elements") {
			t.Errorf("%v, want that there are too many elements", err)
		}
	}()
	for range spec.MaxGrown + 1 {
		s.Grow(1)
	}
}

// A Vec that fits into its array stays on the stack, and so does the message that holds it.
func TestVecDoesNotAllocate(t *testing.T) {
	if n := testing.AllocsPerRun(10, func() {
		var log spec.Vec[int16, [4]int16]
		log.Grow(1)
		log.Append(log.Get(log.Len()))
		log.Truncate(1)
	}); n > 0 {
		t.Errorf("%v allocations", n)
	}
}
