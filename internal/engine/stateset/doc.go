// Package stateset holds the states that a search has seen, and tells whether a state is new.
//
// There is one interface, [Set], and behind it: [Tables] of fingerprints; [Trees] of full states; [Bits], which may take a new
// state for one that was seen; and [None], for simulations, to which each state is new. [Disk] holds fingerprints that have no
// room in memory. It answers for many states at a time, hence has methods of its own; Tables are its cache.
//
// A set has [Partitions], by fingerprint. While the successors of a round are merged, each partition has one worker. So
// there is nothing to lock, and nothing depends on the number of workers.
package stateset

import "github.com/mcheck/mcheck/internal/engine/checkpoint"

// Partitions is the number of parts of a set. It does not depend on the number of workers, because the order of new states
// follows the partitions.
const (
	partitionBits = 6
	Partitions    = 1 << partitionBits
)

// PartitionOf returns the partition of a fingerprint.
func PartitionOf(fp uint64) int { return int(fp >> (64 - partitionBits)) }

// Record is a step on its way to the partition of its target's fingerprint.
type Record struct {
	Fingerprint uint64
	Parent      uint32 // ordinal within its block
	Step        uint32
}

// Set is the set of states that a search has seen.
type Set interface {
	// First adds an initial state, and reports whether it was absent.
	First(fp uint64, state []byte) bool
	// Merge adds the states that a block's records in a partition lead to, in order, and calls found
	// for those that were absent. Next has those of the following block, whose slots can be prefetched.
	Merge(partition, block int, recs, next []Record, found func(*Record))
	// Has reports whether a state with the fingerprint was seen.
	Has(fp uint64) bool
	// Write writes the set to a checkpoint, and Read reads it into an empty one.
	Write(*checkpoint.Writer)
	Read(*checkpoint.Reader)
	// Free gives back the memory.
	Free()
}

// Numbering is a Set that knows the ordinals of its states, for the state graph. Only Trees look at the states themselves.
type Numbering interface {
	Set
	// Name sets the ordinal of a state that is present, and OrdinalOf returns it, or NoOrdinal.
	Name(fp uint64, state []byte, ordinal uint32)
	OrdinalOf(fp uint64, state []byte) uint32
	// Prefetch touches the memory that a look-up of fp will need. The result is of no use, but keeps the compiler from
	// leaving the access out.
	Prefetch(fp uint64) uint64
	// OrdinalBytes returns how much memory the ordinals take.
	OrdinalBytes() uint64
}

// NoOrdinal stands for the ordinal of a state that has none.
const NoOrdinal = ^uint32(0)

// LookAhead is the number of look-ups between the prefetch of a slot and its use: cache misses are what a look-up costs, and
// so they overlap.
const LookAhead = 32

// None is the set of a simulation, to which each state is a new one.
type None struct{}

// First implements Set.
func (None) First(uint64, []byte) bool { return true }

// Merge implements Set.
func (None) Merge(_, _ int, recs, _ []Record, found func(*Record)) {
	for i := range recs {
		found(&recs[i])
	}
}

// Has implements Set.
func (None) Has(uint64) bool { return false }

// Write implements Set.
func (None) Write(*checkpoint.Writer) {}

// Read implements Set.
func (None) Read(*checkpoint.Reader) {}

// Free implements Set.
func (None) Free() {}
