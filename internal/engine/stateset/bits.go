package stateset

import (
	"math"
	"math/bits"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/codec"
)

// Bits is a Set of states that may take a new one for one that it has: bit-state
// hashing, or supertrace (Holzmann, An analysis of bitstate hashing, 1998). A state sets
// some bits of an array, and counts as seen if they were set before: a Bloom filter
// (Dillinger and Manolios, Bloom filters in probabilistic verification, 2004). Each
// partition of fingerprints has its own part of the array, so that the outcome does not
// depend on the number of workers.
type Bits struct {
	bytes uint64
	parts [Partitions]bitPart
}

type bitPart struct {
	words []uint64
	set   uint64 // bits
	// omitted is how many new states are expected to have been taken for seen ones.
	omitted float64
	touch   uint64
}

// bitsPerState is the number of bits that a state sets.
const bitsPerState = 3

// LeastBits is the smallest array, in bytes.
const LeastBits = Partitions * 8

// NewBits returns an empty set with an array of so many bytes.
func NewBits(size uint64) *Bits {
	s := new(Bits)
	for p := range s.parts {
		s.parts[p].words = memory.Allocate[uint64](int(size / LeastBits))
		s.bytes += 8 * uint64(len(s.parts[p].words))
	}
	return s
}

// First implements Set.
func (s *Bits) First(fp uint64, _ []byte) bool { return s.parts[PartitionOf(fp)].add(fp) }

// Merge implements Set.
func (s *Bits) Merge(p, _ int, recs, _ []Record, found func(*Record)) {
	s.parts[p].merge(recs, found)
}

// Has implements Set.
func (s *Bits) Has(fp uint64) bool { return s.parts[PartitionOf(fp)].has(fp) }

// Free implements Set.
func (s *Bits) Free() {
	for p := range s.parts {
		memory.Release(s.parts[p].words)
	}
}

// bit returns the position of the k-th bit for a state: double hashing.
func (t *bitPart) bit(first, step uint64, k int) uint64 {
	at, _ := bits.Mul64(first+uint64(k)*step, 64*uint64(len(t.words)))
	return at
}

// add adds a state, and reports whether it seems to have been absent.
func (t *bitPart) add(fp uint64) bool {
	first, step := codec.Two(fp)
	fresh := uint64(0)
	for k := range bitsPerState {
		at := t.bit(first, step, k)
		if word, bit := &t.words[at/64], uint64(1)<<(at%64); *word&bit == 0 {
			*word |= bit
			fresh++
		}
	}
	if fresh == 0 {
		return false
	}
	p := t.chance()
	t.omitted += p / (1 - p) // how many new states were probably omitted since the last one that was added
	t.set += fresh
	return true
}

// has reports whether the bits of a state are set.
func (t *bitPart) has(fp uint64) bool {
	first, step := codec.Two(fp)
	for k := range bitsPerState {
		if at := t.bit(first, step, k); t.words[at/64]>>(at%64)&1 == 0 {
			return false
		}
	}
	return true
}

// chance is the probability that a new state is taken for a seen one.
func (t *bitPart) chance() float64 {
	p, occupancy := 1.0, float64(t.set)/float64(64*len(t.words))
	for range bitsPerState {
		p *= occupancy
	}
	return p
}

// merge is Table.merge for a set of bits.
func (t *bitPart) merge(recs []Record, found func(*Record)) {
	for i := range recs {
		if i+LookAhead < len(recs) {
			first, step := codec.Two(recs[i+LookAhead].Fingerprint)
			for k := range bitsPerState {
				t.touch ^= t.words[t.bit(first, step, k)/64]
			}
		}
		if t.add(recs[i].Fingerprint) {
			found(&recs[i])
		}
	}
}

// Bitstate tells what bit-state hashing may have left out.
type Bitstate struct {
	Bytes     uint64  // of the array
	Bits      int     // that a state sets
	Occupancy float64 // the part of the array's bits that are set at the end
	// Chance is the probability, at the end of the search, that a new state is taken for
	// one that was seen.
	Chance float64
	// Omitted is how many states are expected to have been generated and taken for
	// others; what can be reached through them only is left out, too, and not counted.
	Omitted float64
}

// Report says what was left out so far.
func (s *Bits) Report() *Bitstate {
	r := &Bitstate{Bytes: s.bytes, Bits: bitsPerState}
	for p := range s.parts {
		t := &s.parts[p]
		r.Occupancy += float64(t.set) / float64(8*s.bytes)
		r.Chance += t.chance() / Partitions
		r.Omitted += t.omitted
	}
	return r
}

// Write implements Set.
func (s *Bits) Write(w *checkpoint.Writer) {
	for p := range s.parts {
		checkpoint.Put(w, s.parts[p].words)
		checkpoint.Put(w, []uint64{s.parts[p].set, math.Float64bits(s.parts[p].omitted)})
	}
}

// Read implements Set.
func (s *Bits) Read(r *checkpoint.Reader) {
	s.Free()
	for p := range s.parts {
		s.parts[p].words = checkpoint.GetInto(r, memory.Allocate[uint64])
		if counts := checkpoint.Get[uint64](r); r.Err() == nil {
			s.parts[p].set, s.parts[p].omitted = counts[0], math.Float64frombits(counts[1])
		}
	}
}
