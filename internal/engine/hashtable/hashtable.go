// Package hashtable has the tables of the engine whose keys are 64-bit words: one that numbers them, and one that forgets. The
// set of visited states is another one, stateset.Table: its slots are nearly sorted by fingerprint, so that it grows in one pass.
package hashtable

import (
	"math/bits"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/memory"
)

// Numbers gives numbers to keys, from 0 on, in the order in which it meets them. Where the keys are hashes of values, two
// values that had the same would be as hard to tell apart in fingerprints of states.
type Numbers struct {
	keys  []uint64 // by number
	used  int      // of keys
	slots []uint32 // numbers, from 1, by key: open addressing
	large bool
}

// LargeNumbers returns a table with keys that package memory allocated, or none. Its memory is to be freed.
func LargeNumbers(keys []uint64) Numbers { return Numbers{keys: keys, used: len(keys), large: true} }

const (
	fullest     = 0.86 // how much of the slots is used at most, where there are many
	leastKeys   = 1 << 6
	sparseSlots = 1 << 14 // up to so many, few slots are used: a second probe costs a mispredicted branch
	largeGrowth = 1.3
)

// Len returns how many keys have a number.
func (n *Numbers) Len() int { return n.used }

// Key returns the key with a number.
func (n *Numbers) Key(number uint32) uint64 { return n.keys[number] }

// Keys returns the keys by their numbers.
func (n *Numbers) Keys() []uint64 { return n.keys[:n.used] }

// Size returns how much memory the table takes, in bytes.
func (n *Numbers) Size() int { return 8*len(n.keys) + 4*len(n.slots) }

// Of returns the number of a key, and whether it was met before.
func (n *Numbers) Of(key uint64) (number uint32, known bool) {
	if n.used == len(n.keys) {
		n.grow()
	}
	at := n.home(key)
	for ; n.slots[at] != 0; at = n.after(at) {
		if number = n.slots[at] - 1; n.keys[number] == key {
			return number, true
		}
	}
	n.keys[n.used] = key
	n.used++
	n.slots[at] = uint32(n.used)
	return uint32(n.used) - 1, false
}

// Find returns the number of a key, if it has one. Several goroutines may call it at once.
func (n *Numbers) Find(key uint64) (number uint32, known bool) {
	if n.used == 0 {
		return 0, false
	}
	for at := n.home(key); n.slots[at] != 0; at = n.after(at) {
		if number = n.slots[at] - 1; n.keys[number] == key {
			return number, true
		}
	}
	return 0, false
}

// Clear forgets all keys, and keeps the memory.
func (n *Numbers) Clear() {
	if n.used > 0 {
		n.used = 0
		clear(n.slots)
	}
}

// home returns where the search for a key begins. Keys may be regular, like small numbers side by side: a multiplication
// with the golden ratio scatters those (Knuth, The Art of Computer Programming, 6.4).
func (n *Numbers) home(key uint64) int {
	hi, _ := bits.Mul64(key*0x9E3779B97F4A7C15, uint64(len(n.slots)))
	return int(hi)
}

func (n *Numbers) after(slot int) int {
	if slot++; slot < len(n.slots) {
		return slot
	}
	return 0
}

// grow makes room for more keys.
func (n *Numbers) grow() {
	if n.large {
		size := max(leastKeys, int(float64(n.used)*largeGrowth))
		memory.Release(n.slots)
		n.keys, n.slots = memory.Extend(n.keys, size), memory.Allocate[uint32](int(float64(size)/fullest)+1)
	} else {
		size := max(leastKeys, n.used+n.used/2)
		n.keys, n.slots = append(n.keys, make([]uint64, size-n.used)...), make([]uint32, max(2*size, min(8*size, sparseSlots)))
	}
	for number, key := range n.keys[:n.used] {
		at := n.home(key)
		for n.slots[at] != 0 {
			at = n.after(at)
		}
		n.slots[at] = uint32(number) + 1
	}
}

// Free gives back the memory of large numbers.
func (n *Numbers) Free() {
	memory.Release(n.keys)
	memory.Release(n.slots)
	*n = Numbers{large: n.large}
}

// Memo remembers a word for each of many keys, which are hashes, until the place is needed for newer ones.
type Memo struct {
	sets []set
	most int // of sets
	room int // for how many more words until there are more sets

	prefetched uint64 // keeps the compiler from removing the read
}

// set has the words of keys that begin alike, the newest first: as many as fit into a line of the processor's cache.
type set [4]place

type place struct{ key, word uint64 }

// leastSets is what a memo begins with: most searches are small.
const leastSets = 1 << 8

// NewMemo returns an empty memo that grows to so many places, a power of two.
func NewMemo(places int) Memo {
	most := places / len(set{})
	return Memo{sets: make([]set, min(leastSets, most)), most: most, room: leastSets}
}

// MemoWithin returns an empty memo that grows to at most so many bytes, but has at least one set.
func MemoWithin(bytes int) Memo {
	sets := max(1, bytes/int(unsafe.Sizeof(set{})))
	return NewMemo(len(set{}) << (bits.Len(uint(sets)) - 1))
}

func (m *Memo) set(key uint64) *set { return &m.sets[key&uint64(len(m.sets)-1)] }

// Get returns what is remembered for a key. If known is false, word means nothing.
func (m *Memo) Get(key uint64) (word uint64, known bool) {
	s := m.set(key)
	// The place is computed, since a branch would wait for the memory, and then be mispredicted.
	p := &s[(one(s[1].key == key)|2*one(s[2].key == key)|3*one(s[3].key == key))%4]
	return p.word, p.key == key
}

// Prefetch reads the place of a key, so that Get finds it in the processor's cache. The reads for several keys overlap.
func (m *Memo) Prefetch(key uint64) { m.prefetched = m.set(key)[0].key }

func one(is bool) uint {
	if is {
		return 1
	}
	return 0
}

// Put remembers a word for a key.
func (m *Memo) Put(key, word uint64) {
	if m.room--; m.room < 0 && len(m.sets) < m.most {
		m.grow()
	}
	m.set(key).push(place{key, word})
}

// push makes p the newest place, and forgets the oldest.
func (s *set) push(p place) {
	s[0], s[1], s[2], s[3] = p, s[0], s[1], s[2]
}

// grow makes four times as many sets.
func (m *Memo) grow() {
	old := m.sets
	m.sets = memory.Table[set](min(4*len(old), m.most))
	m.room = 3 * len(m.sets) / 2
	for _, s := range old {
		for _, p := range slices.Backward(s[:]) {
			if p != (place{}) {
				m.set(p.key).push(p)
			}
		}
	}
}

// Clear forgets everything.
func (m *Memo) Clear() { clear(m.sets) }
