// Package parents remembers how each state of a search was reached first: from which state, by which step.
package parents

import (
	"slices"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/spool"
)

// List holds, for each state by ordinal, the ordinal of the state that it was first
// reached from and the step that led from there to it: 8 bytes a state, in
// segments so that growing copies nothing. The zero value is an empty one.
type List struct {
	N       uint64  // states
	packed  *packed // in place of the others, or nil
	parents [][]uint32
	steps   [][]uint32
	file    *file // nil unless the search is on disk
}

const (
	segmentBits = 18
	segmentSize = 1 << segmentBits
	// None is the parent of an initial state.
	None = ^uint32(0)
	// MaxOrdinal is the greatest ordinal that a state can have.
	MaxOrdinal = uint64(None) - 1
)

// Grow makes room for n more states and returns the ordinal of the first.
func (l *List) Grow(n int) uint64 {
	first := l.N
	l.N += uint64(n)
	if l.packed != nil {
		return first
	}
	for uint64(len(l.parents))<<segmentBits < l.N {
		l.parents = append(l.parents, memory.Allocate[uint32](segmentSize))
		l.steps = append(l.steps, memory.Allocate[uint32](segmentSize))
	}
	return first
}

// Set notes how a state was reached. If the list is packed it does so for initial states only: see Pack.
func (l *List) Set(ordinal, parent, step uint32) {
	if l.packed != nil {
		l.packed.set(parent, step)
		return
	}
	l.parents[ordinal>>segmentBits][ordinal&(segmentSize-1)] = parent
	l.steps[ordinal>>segmentBits][ordinal&(segmentSize-1)] = step
}

// Get returns how a state was reached.
func (l *List) Get(ordinal uint32) (parent, step uint32) {
	if l.packed != nil {
		return l.packed.get(ordinal)
	}
	segment, k := ordinal>>segmentBits, ordinal&(segmentSize-1)
	if l.file.has(segment) {
		return l.file.get(segment, k)
	}
	return l.parents[segment][k], l.steps[segment][k]
}

// Path returns the steps that lead to a state: first the ordinal of an initial
// state among the initial states, then instances.
func (l *List) Path(ordinal uint32) (path []uint32) {
	for ordinal != None {
		parent, step := l.Get(ordinal)
		path = append(path, step)
		ordinal = parent
	}
	slices.Reverse(path)
	return path
}

// Err returns why a parent could not be read from disk.
func (l *List) Err() error {
	if l.file == nil {
		return nil
	}
	l.file.mu.Lock()
	defer l.file.mu.Unlock()
	return l.file.failed
}

// Free gives back the memory.
func (l *List) Free() {
	l.packed.free()
	for k := range l.parents {
		memory.Release(l.parents[k])
		memory.Release(l.steps[k])
	}
	*l = List{}
}

// Write writes the first n parents to a checkpoint.
func (l *List) Write(w *checkpoint.Writer, n uint64) {
	if l.packed != nil {
		l.packed.write(w)
		return
	}
	for k := uint64(0); k<<segmentBits < n; k++ {
		parents, steps := l.parents[k], l.steps[k]
		if l.file.has(uint32(k)) {
			var err error
			parents, steps, err = l.file.segment(uint32(k))
			w.Fail(err)
		}
		count := min(segmentSize, n-k<<segmentBits)
		checkpoint.Put(w, parents[:count])
		checkpoint.Put(w, steps[:count])
	}
}

// Read reads n parents into an empty list, and moves them to dir, unless that is nil.
func (l *List) Read(r *checkpoint.Reader, n uint64, dir *spool.Dir) {
	if l.packed != nil {
		l.Grow(int(n))
		l.packed.read(r)
		return
	}
	for l.N < n && r.Err() == nil {
		l.Grow(int(min(segmentSize, n-l.N)))
		last := len(l.parents) - 1
		copy(l.parents[last], checkpoint.Get[uint32](r))
		copy(l.steps[last], checkpoint.Get[uint32](r))
		if dir != nil {
			l.Store(dir)
		}
	}
}
