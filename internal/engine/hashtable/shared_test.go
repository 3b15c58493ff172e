package hashtable_test

import (
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/mcheck/mcheck/internal/engine/hashtable"
)

// Goroutines that overwrite each other's places never read a wrong word, and a table with room forgets little.
func TestShared(t *testing.T) {
	const keys = 4000
	var m hashtable.Shared
	defer m.Free()
	each := func(visit func(key uint64)) {
		r := rand.New(rand.NewPCG(1, 2))
		for range keys {
			visit(r.Uint64())
		}
	}
	use := func(key uint64) {
		if word, known := m.Get(key); !known {
			m.Put(key, key*3)
		} else if word != key*3 {
			t.Errorf("key %x has %x", key, word)
		}
	}
	for _, bytes := range []int{1 << 8, 1 << 20} {
		m.Reserve(4*keys, bytes)
		var group sync.WaitGroup
		for range 3 {
			group.Go(func() { each(use) })
		}
		group.Wait()
	}
	kept := 0
	each(func(key uint64) {
		if _, known := m.Get(key); known {
			kept++
		}
	})
	if kept < keys*9/10 {
		t.Errorf("%d of %d keys are remembered", kept, keys)
	}
}
