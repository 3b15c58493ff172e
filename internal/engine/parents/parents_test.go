package parents

import (
	"math/rand/v2"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/spool"
)

func TestPacked(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	var plain List
	packed := NewPacked()
	add := func(parent, step uint32) {
		n := plain.Grow(1)
		packed.Grow(1)
		plain.Set(uint32(n), parent, step)
		packed.Set(uint32(n), parent, step)
	}
	for k := range uint32(3) {
		add(None, 7*k)
	}
	for range 3000 {
		first, from := uint32(plain.N), rng.Uint32N(uint32(plain.N)) // in no order, as depth-first
		n := 1 + rng.IntN(1<<10)
		for range n {
			add((from+rng.Uint32N(6))%first, rng.Uint32()>>rng.IntN(32))
		}
		packed.Pack(first, n, func(k int) (parent, step uint32) { return plain.Get(first + uint32(k)) })
	}
	for ordinal := range uint32(plain.N) {
		if ordinal > 2000 && ordinal%997 != 0 {
			continue
		}
		parent, step := plain.Get(ordinal)
		if p, s := packed.Get(ordinal); p != parent || s != step {
			t.Fatalf("state %d: %d, %x, packed %d, %x", ordinal, parent, step, p, s)
		}
	}
	if len(packed.packed.chunks) < 2 {
		t.Error("all in one chunk")
	}
	plain.Free()
	packed.Free()
}

// On disk the list is what it was in memory, and a file that cannot be read is an error.
func TestStore(t *testing.T) {
	dir, err := spool.Make(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	var l List
	l.Grow(2*segmentSize + 5)
	for n := range uint32(l.N) {
		l.Set(n, n/2, 3*n)
	}
	l.Store(dir)
	if l.file.stored != 2 || dir.Err() != nil {
		t.Fatalf("%d segments are on disk, want 2: %v", l.file.stored, dir.Err())
	}
	for n := uint32(0); n < uint32(l.N); n += 997 {
		if parent, step := l.Get(n); parent != n/2 || step != 3*n {
			t.Fatalf("state %d: %d, %d", n, parent, step)
		}
	}
	parents, steps, err := l.file.segment(1)
	if err != nil || parents[7] != (segmentSize+7)/2 || steps[7] != 3*(segmentSize+7) {
		t.Errorf("segment 1 has %d, %d: %v", parents[7], steps[7], err)
	}
	dir.Remove()
	if parent, _ := l.Get(7); parent != None || l.Err() == nil {
		t.Errorf("without its file the parent is %d, and the error %v", parent, l.Err())
	}
	l.Free()
}
