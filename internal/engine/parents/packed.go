package parents

import (
	"encoding/binary"
	"math/bits"
	"slices"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/checkpoint"
)

// packed are parents in some three bytes a state: what a search keeps whose set of
// states takes hardly more. The states of a run, which are found together and are in the
// order of their parents, are written as differences; to read one is to read its run up
// to there.
type packed struct {
	initial []uint32 // the steps to the initial states, which have no parents
	firsts  []uint32 // by run: the ordinal of the first state
	starts  []uint64 // by run: the chunk, and where in it the run begins
	chunks  [][]byte
	rest    []byte // of the last chunk, free
	run     []byte
}

const packedChunk = 1 << 20

// NewPacked returns an empty list in some three bytes a state, from which reading is slow.
func NewPacked() List { return List{packed: new(packed)} }

// Pack notes how n new states were reached, the first of which has that ordinal: from yields their parents, in order, and steps. It does
// nothing unless the list is packed.
func (l *List) Pack(first uint32, n int, from func(k int) (parent, step uint32)) {
	if l.packed != nil {
		l.packed.add(first, n, from)
	}
}

func (l *packed) add(first uint32, n int, from func(k int) (parent, step uint32)) {
	l.run = l.run[:0]
	last := uint32(0)
	for k := range n {
		parent, step := from(k)
		l.run = binary.AppendUvarint(l.run, uint64(parent-last))
		action, params := halves(step)
		l.run = binary.AppendUvarint(l.run, uint64(action))
		l.run = binary.AppendUvarint(l.run, uint64(params))
		last = parent
	}
	if len(l.rest) < len(l.run) {
		l.rest = memory.Allocate[byte](packedChunk)
		l.chunks = append(l.chunks, l.rest)
	}
	l.firsts = append(l.firsts, first)
	l.starts = append(l.starts, uint64(len(l.chunks))*packedChunk-uint64(len(l.rest)))
	l.rest = l.rest[copy(l.rest, l.run):]
}

// halves cuts a step in two that are small for few actions with few instances: the
// action is in the upper ten bits.
func halves(step uint32) (action, params uint16) {
	return bits.RotateLeft16(uint16(step>>16), 10), uint16(step)
}

func whole(action, params uint16) uint32 {
	return uint32(bits.RotateLeft16(action, -10))<<16 | uint32(params)
}

func (l *packed) get(ordinal uint32) (parent, step uint32) {
	if ordinal < uint32(len(l.initial)) {
		return None, l.initial[ordinal]
	}
	k, exact := slices.BinarySearch(l.firsts, ordinal)
	if !exact {
		k--
	}
	run := l.chunks[l.starts[k]/packedChunk][l.starts[k]%packedChunk:]
	next := func() uint32 {
		v, n := binary.Uvarint(run)
		run = run[n:]
		return uint32(v)
	}
	for range ordinal - l.firsts[k] + 1 {
		parent += next()
		action := uint16(next())
		step = whole(action, uint16(next()))
	}
	return parent, step
}

// set adds an initial state; others are written by the run.
func (l *packed) set(parent, step uint32) {
	if parent == None {
		l.initial = append(l.initial, step)
	}
}

func (l *packed) free() {
	if l == nil {
		return
	}
	for _, chunk := range l.chunks {
		memory.Release(chunk)
	}
}

func (l *packed) write(w *checkpoint.Writer) {
	checkpoint.Put(w, l.initial)
	checkpoint.Put(w, l.firsts)
	checkpoint.Put(w, l.starts)
	w.Value(len(l.chunks))
	for _, chunk := range l.chunks {
		checkpoint.Put(w, chunk)
	}
	w.Value(len(l.rest))
}

func (l *packed) read(r *checkpoint.Reader) {
	l.initial, l.firsts, l.starts = checkpoint.Get[uint32](r), checkpoint.Get[uint32](r), checkpoint.Get[uint64](r)
	var chunks, free int
	r.Value(&chunks)
	for range chunks {
		l.chunks = append(l.chunks, checkpoint.GetInto(r, memory.Allocate[byte]))
	}
	if r.Value(&free); r.Err() == nil && chunks > 0 {
		l.rest = l.chunks[chunks-1][packedChunk-free:]
	}
}
