package stateset

import (
	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/checkpoint"
)

// Tables are a Set of fingerprints, a table for each partition. The zero value is an empty one without ordinals.
type Tables [Partitions]Table

// NewTables returns an empty set. If named, it knows ordinals; other searches have no use for them, and do not pay.
func NewTables(named bool) *Tables {
	t := new(Tables)
	for p := range t {
		t[p].named = named
	}
	return t
}

// First implements Set.
func (t *Tables) First(fp uint64, _ []byte) bool { return t[PartitionOf(fp)].Add(fp) }

// Merge implements Set.
func (t *Tables) Merge(p, _ int, recs, next []Record, found func(*Record)) {
	t[p].expect(next)
	t[p].merge(recs, found)
}

// Has implements Set.
func (t *Tables) Has(fp uint64) bool { return t[PartitionOf(fp)].Has(fp) }

// Name implements Numbering.
func (t *Tables) Name(fp uint64, _ []byte, ordinal uint32) {
	part := &t[PartitionOf(fp)]
	part.ordinals[part.slot(fp)] = ordinal
}

// OrdinalOf implements Numbering.
func (t *Tables) OrdinalOf(fp uint64, _ []byte) uint32 {
	part := &t[PartitionOf(fp)]
	if slot := part.slot(fp); slot >= 0 {
		return part.ordinals[slot]
	}
	return NoOrdinal
}

// Prefetch implements Numbering.
func (t *Tables) Prefetch(fp uint64) uint64 {
	part := &t[PartitionOf(fp)]
	if part.used == 0 {
		return 0
	}
	home := part.home(fp)
	return part.slots[home] ^ uint64(part.ordinals[home])
}

// OrdinalBytes implements Numbering.
func (t *Tables) OrdinalBytes() (size uint64) {
	for p := range t {
		size += 4 * uint64(len(t[p].ordinals))
	}
	return size
}

// Growth returns about how many bytes the tables allocate if they get n more states. It is 0 if t is nil.
func (t *Tables) Growth(n int) (size uint64) {
	for p := 0; t != nil && p < len(t); p++ {
		if part := &t[p]; !part.fixed && len(part.slots) >= smallGrowth && part.used+n/Partitions >= part.limit {
			size += uint64((growth - 1) * float64(8*len(part.slots)+4*len(part.ordinals)))
		}
	}
	return size
}

// Fix makes caches of the tables: they do not grow any more, but forget everything when they are full.
func (t *Tables) Fix() {
	for p := range t {
		t[p].fixed = true
	}
}

// Shrink makes caches of half the size, which have forgotten everything.
func (t *Tables) Shrink() {
	sizes := t.Sizes()
	for p := range sizes {
		sizes[p] /= 2
	}
	t.Free()
	t.MakeCaches(sizes)
}

// Sizes returns the number of slots of each table.
func (t *Tables) Sizes() (sizes []int) {
	for p := range t {
		sizes = append(sizes, len(t[p].slots))
	}
	return sizes
}

// MakeCaches makes empty caches with so many slots.
func (t *Tables) MakeCaches(sizes []int) {
	for p, size := range sizes {
		size = max(minSlots, size)
		t[p] = Table{slots: memory.Allocate[uint64](size), limit: int(maxLoad * float64(size)), fixed: true}
	}
}

// Write implements Set.
func (t *Tables) Write(w *checkpoint.Writer) {
	for p := range t {
		t[p].write(w)
	}
}

// Read implements Set.
func (t *Tables) Read(r *checkpoint.Reader) {
	for p := range t {
		t[p].read(r)
	}
}

// Free implements Set.
func (t *Tables) Free() {
	for p := range t {
		t[p].Free()
	}
}
