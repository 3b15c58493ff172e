package hashtable

import (
	"math/rand/v2"
	"testing"
)

// Keys have numbers in the order in which they came, whatever they look like, and whether the table was read from a checkpoint.
func TestNumbers(t *testing.T) {
	const n = 50_000
	keys := map[string]func(k uint64) uint64{
		"small":   func(k uint64) uint64 { return k },
		"pairs":   func(k uint64) uint64 { return k%200 | k/200<<32 },
		"hashes":  func(k uint64) uint64 { return rand.New(rand.NewPCG(k, 1)).Uint64() },
		"aligned": func(k uint64) uint64 { return k << 40 },
	}
	for name, key := range keys {
		for _, large := range []bool{false, true} {
			var table Numbers
			if large {
				table = LargeNumbers(nil)
			}
			for range 2 {
				for k := range uint64(n) {
					fresh := table.Len() == int(k)
					if number, known := table.Of(key(k)); number != uint32(k) || known == fresh || table.Key(number) != key(k) {
						t.Fatalf("%s, large %v: key %#x has the number %d, known %v, want %d, %v", name, large, key(k), number, known, k, !fresh)
					}
				}
			}
			if large {
				again := LargeNumbers(table.Keys()[: n/2 : n/2])
				if number, known := again.Of(key(n / 4)); number != n/4 || !known || again.Len() != n/2 {
					t.Errorf("%s: key %#x has the number %d, known %v, after a checkpoint, want %d", name, key(n/4), number, known, n/4)
				}
			}
		}
	}
}

// A memo may forget, but what it tells is true.
func TestMemo(t *testing.T) {
	m, told := NewMemo(1<<10), 0
	for k := range uint64(1 << 14) {
		m.Put(k+1, ^k)
		for _, back := range []uint64{0, 1, 100, 5000} {
			if word, known := m.Get(k + 1 - min(k, back)); known {
				if told++; word != ^(k - min(k, back)) {
					t.Fatalf("key %d has %#x", k+1-min(k, back), word)
				}
			}
		}
	}
	if told < 1<<15 {
		t.Errorf("%d words were remembered, want the newest at least", told)
	}
}
