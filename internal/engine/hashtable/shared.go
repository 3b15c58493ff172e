package hashtable

import (
	"math/bits"
	"sync/atomic"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/memory"
)

// Shared is a Memo for several goroutines. A place holds a word, and its key combined with that word, so that a reader
// notices a place that is half written (Hyatt and Mann, 2002). The zero value remembers nothing.
type Shared struct {
	words []uint64
	mask  uint64
	puts  atomic.Int64 // estimated from a sample
}

const (
	setWords = 8  // a line of the processor's cache
	sampled  = 64 // one in so many keys is counted
)

func (m *Shared) set(key uint64) *[setWords]uint64 {
	return (*[setWords]uint64)(m.words[key&m.mask*setWords:])
}

// Get returns what is remembered for a key.
func (m *Shared) Get(key uint64) (word uint64, known bool) {
	s := m.set(key)
	at := 2*one(holds(s, 2, key)) | 4*one(holds(s, 4, key)) | 6*one(holds(s, 6, key)) // no branch waits for the memory
	word = atomic.LoadUint64(&s[at%setWords])
	return word, word^atomic.LoadUint64(&s[(at+1)%setWords]) == key
}

func holds(s *[setWords]uint64, at int, key uint64) bool {
	return atomic.LoadUint64(&s[at])^atomic.LoadUint64(&s[at+1]) == key
}

// Prefetch lets a later Get find the place of a key in the processor's cache.
func (m *Shared) Prefetch(key uint64) { memory.Prefetch(unsafe.Pointer(m.set(key))) }

// Put remembers a word for a key, in place of another if there is no room.
func (m *Shared) Put(key, word uint64) {
	s, at := m.set(key), key>>62*2
	for k := uint64(0); k < setWords; k += 2 {
		if old := atomic.LoadUint64(&s[k]) ^ atomic.LoadUint64(&s[k+1]); old == 0 || old == key {
			at = k
			break
		}
	}
	atomic.StoreUint64(&s[at], word)
	atomic.StoreUint64(&s[at+1], word^key)
	if key>>32%sampled == 0 {
		m.puts.Add(sampled)
	}
}

// Reserve makes room for so many more keys, within so many bytes. It must be called before the other methods, and
// never at the same time.
func (m *Shared) Reserve(more, bytes int) {
	const least = 1 << 10
	sets := min(max(least, (int(m.puts.Load())+more)/2), max(1, bytes/(8*setWords)))
	if sets = 1 << (bits.Len(uint(sets)) - 1); sets*setWords <= len(m.words) {
		return
	}
	old, puts := m.words, m.puts.Load()
	m.words, m.mask = memory.Allocate[uint64](sets*setWords), uint64(sets-1)
	for k := 0; k < len(old); k += 2 {
		if key := old[k] ^ old[k+1]; key != 0 {
			m.Put(key, old[k])
		}
	}
	m.puts.Store(puts)
	memory.Release(old)
}

// Clear forgets everything. No other method may be running.
func (m *Shared) Clear() {
	clear(m.words)
	m.puts.Store(0)
}

// Free gives back the memory.
func (m *Shared) Free() {
	memory.Release(m.words)
	m.words = nil
}
