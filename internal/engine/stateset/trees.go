package stateset

import (
	"bytes"
	"slices"

	"github.com/mcheck/mcheck/internal/base/memory"
	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
)

// Trees are a Set that keeps states in full: two states are one
// if and only if their encodings are equal, whatever their fingerprints. A fingerprint
// only says where to look.
//
// While blocks are expanded, encodings travel beside the records, in an Outbox. Each partition's
// owner looks its records up: it compares them with the trees of states of earlier
// rounds, and with the encodings of those that are new in this one. When all Partitions
// are done, Insert makes trees of the new ones, too.
type Trees struct {
	treeStore
	size      int                  // of each encoding, or 0
	encodings [][Partitions]States // by block of the round, as its records are
	parts     [Partitions]part
	inserting []row
}

// part is one partition of Trees: a table of keys in place of fingerprints, and of the roots of trees.
type part struct {
	Table
	fresh []origin // the new states of the round
	cells []uint32 // of their rows
	ends  []int
}

// origin tells where in the round a new state is encoded.
type origin struct {
	fp    uint64
	block uint32
	index uint32 // among the block's encodings for the partition
}

// A key is a fingerprint with the height of the state's tree in place of the bits that
// tell the partition. For a state that is new in this round, and has no tree yet, the
// height is notInserted and the root its number among the new ones.
const (
	heightShift = 64 - partitionBits
	notInserted = Partitions - 1
)

func keyOf(fp uint64, height int) uint64 {
	return fp&(1<<heightShift-1) | uint64(height)<<heightShift
}

// NewTrees returns an empty set of states with encodings of the given size, or 0. If named, it knows ordinals.
func NewTrees(size int, named bool) *Trees {
	e := &Trees{size: size}
	for p := range e.parts {
		e.parts[p].Table = Table{named: named, rooted: true}
	}
	return e
}

// Begin begins a round of so many blocks.
func (e *Trees) Begin(blocks int) {
	for len(e.encodings) < blocks {
		e.encodings = append(e.encodings, [Partitions]States{})
	}
	for b := range blocks {
		for p := range Partitions {
			e.encodings[b][p].Reset()
		}
	}
}

// Sent returns the encodings that were sent to the partition of a fingerprint, from a block of the round.
func (e *Trees) Sent(block int, fp uint64) *States { return &e.encodings[block][PartitionOf(fp)] }

// Outbox is where a worker puts the encodings of successors. It remembers some that it has sent.
type Outbox struct {
	trees  *Trees
	worker Encoder
	sent   []sent // by fingerprint
}

// Encoder appends the encoding of a worker's current state.
type Encoder interface{ Encode(buf []byte) []byte }

// sent says where in a round a state is encoded.
type sent struct {
	fp                  uint64
	round, block, index uint32
}

const outboxSize = 1 << 13

// NewOutbox returns an outbox for one worker.
func (e *Trees) NewOutbox(worker Encoder) *Outbox {
	return &Outbox{e, worker, make([]sent, outboxSize)}
}

// Send sends the worker's current state to its partition. If it
// was sent there before in this round, Send sends it again only if all are wanted, and otherwise returns false.
func (o *Outbox) Send(round uint64, block int, fp uint64, all bool) bool {
	out := o.trees.Sent(block, fp)
	start := len(out.Data)
	out.Data = o.worker.Encode(out.Data)
	state := out.Data[start:]
	last := &o.sent[fp%outboxSize]
	known := last.fp == fp && last.round == uint32(round) &&
		bytes.Equal(state, o.trees.Sent(int(last.block), fp).State(int(last.index)))
	if known && !all {
		out.Data = out.Data[:start]
		return false
	}
	*last = sent{fp, uint32(round), uint32(block), uint32(out.Count)}
	out.Close(o.trees.size)
	return true
}

// Merge implements Set.
func (e *Trees) Merge(p, b int, recs, _ []Record, found func(*Record)) {
	t := &e.parts[p]
	for i := range recs {
		if i+LookAhead < len(recs) && t.used > 0 {
			t.touch ^= t.slots[t.home(recs[i+LookAhead].Fingerprint)]
		}
		if e.add(p, origin{recs[i].Fingerprint, uint32(b), uint32(i)}) {
			found(&recs[i])
		}
	}
}

// First implements Set.
func (e *Trees) First(fp uint64, state []byte) bool {
	if e.encodings == nil {
		e.encodings = make([][Partitions]States, 1)
	}
	p := PartitionOf(fp)
	at := &e.encodings[0][p]
	at.Add(state, e.size)
	return e.add(p, origin{fp: fp, index: uint32(at.Count - 1)})
}

// add adds the state that a record of partition p leads to, and reports whether it was
// absent.
func (e *Trees) add(p int, from origin) bool {
	t := &e.parts[p]
	if t.used >= t.limit {
		t.grow()
	}
	slot, present := e.find(p, from.fp, e.encodings[from.block][p].State(int(from.index)))
	if present {
		return false
	}
	t.slots[slot], t.roots[slot] = keyOf(from.fp, notInserted), uint64(len(t.fresh))
	t.fresh = append(t.fresh, from)
	t.used++
	return true
}

// find returns the slot that a state is in, or the free one where it belongs. The
// partition has slots.
func (e *Trees) find(p int, fp uint64, state []byte) (slot int, present bool) {
	t, wanted := &e.parts[p], keyOf(fp, 0)
	for i := t.home(fp); ; i = t.after(i) {
		key := t.slots[i]
		switch {
		case key == 0:
			return i, false
		case keyOf(key, 0) == wanted && e.holds(p, int(key>>heightShift), t.roots[i], state):
			return i, true
		}
	}
}

// holds reports whether a slot of partition p with that height and root is a state's.
func (e *Trees) holds(p, height int, root uint64, state []byte) bool {
	if height == notInserted {
		from := e.parts[p].fresh[root]
		return bytes.Equal(e.encodings[from.block][p].State(int(from.index)), state)
	}
	return e.is(root, height, state)
}

// Parallel runs work for each of so many units, some at a time. It returns false if it gave up.
type Parallel func(units int, work func(unit int)) bool

// Insert makes trees of the new states of the round.
func (e *Trees) Insert(parallel Parallel) {
	total, starts := 0, [Partitions]int{}
	for p := range Partitions {
		starts[p] = total
		total += len(e.parts[p].fresh)
	}
	e.inserting = slices.Grow(e.inserting[:0], total)[:total]
	rows := e.inserting
	if parallel(Partitions, func(p int) { e.rows(p, rows[starts[p]:]) }) && e.insert(rows, parallel) {
		parallel(Partitions, func(p int) { e.parts[p].setRoots(rows[starts[p]:]) })
	}
}

// rows makes the rows of the new states of a partition.
func (e *Trees) rows(p int, into []row) {
	t := &e.parts[p]
	t.ends, t.cells = t.ends[:0], t.cells[:0]
	for _, from := range t.fresh {
		state := e.encodings[from.block][p].State(int(from.index))
		for w := range (len(state) + 3) / 4 {
			t.cells = append(t.cells, leaf(state, w))
		}
		t.ends = append(t.ends, len(t.cells))
	}
	start := 0
	for k, end := range t.ends {
		into[k], start = t.cells[start:end], end
	}
}

// setRoots stores the roots of the partition's new states in its slots.
func (t *part) setRoots(rows []row) {
	for k, from := range t.fresh {
		i := t.home(from.fp)
		for t.slots[i] != keyOf(from.fp, notInserted) || t.roots[i] != uint64(k) {
			i = t.after(i)
		}
		height := heightOf(4 * len(rows[k]))
		t.slots[i], t.roots[i] = keyOf(from.fp, height), rows[k].root(height)
	}
	t.fresh = t.fresh[:0]
}

// Has implements Set.
func (e *Trees) Has(fp uint64) bool { return e.parts[PartitionOf(fp)].has(fp) }

func (t *part) has(fp uint64) bool {
	if t.used == 0 {
		return false
	}
	for i := t.home(fp); t.slots[i] != 0; i = t.after(i) {
		if keyOf(t.slots[i], 0) == keyOf(fp, 0) {
			return true
		}
	}
	return false
}

// Free implements Set.
func (e *Trees) Free() {
	for p := range e.parts {
		e.parts[p].Free()
	}
	for _, level := range e.levels {
		for k := range level {
			level[k].Free()
		}
	}
}

// Name implements Numbering.
func (e *Trees) Name(fp uint64, state []byte, ordinal uint32) {
	p := PartitionOf(fp)
	slot, _ := e.find(p, fp, state)
	e.parts[p].ordinals[slot] = ordinal
}

// OrdinalOf implements Numbering.
func (e *Trees) OrdinalOf(fp uint64, state []byte) uint32 {
	p := PartitionOf(fp)
	if fp == 0 || e.parts[p].used == 0 {
		return NoOrdinal
	}
	slot, present := e.find(p, fp, state)
	if !present {
		return NoOrdinal
	}
	return e.parts[p].ordinals[slot]
}

// Prefetch implements Numbering.
func (e *Trees) Prefetch(uint64) uint64 { return 0 }

// OrdinalBytes implements Numbering.
func (e *Trees) OrdinalBytes() (size uint64) {
	for p := range e.parts {
		size += 4 * uint64(len(e.parts[p].ordinals))
	}
	return size
}

// Write implements Set.
func (e *Trees) Write(w *checkpoint.Writer) {
	for p := range e.parts {
		e.parts[p].write(w)
	}
	w.Value(len(e.levels))
	for _, level := range e.levels {
		w.Value(len(level))
		for k := range level {
			checkpoint.Put(w, level[k].Keys())
		}
	}
}

// Read implements Set.
func (e *Trees) Read(r *checkpoint.Reader) {
	for p := range e.parts {
		e.parts[p].read(r)
	}
	var levels, places int
	r.Value(&levels)
	for range levels {
		r.Value(&places)
		level := make([]hashtable.Numbers, places)
		for k := range level {
			level[k] = hashtable.LargeNumbers(checkpoint.GetInto(r, memory.Allocate[uint64]))
		}
		e.levels = append(e.levels, level)
	}
}
