package simnet

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"time"
)

// This file decides what is durable: it tracks unsynced changes, and applies them at a sync or, in part, at a crash.

// DiskLost is the kind of event that follows the crash of Node for each loss on its [Disk]. Text describes the loss.
const DiskLost Kind = "disk lost"

const (
	sectorSize = 512

	minSyncTime = 200 * time.Microsecond
	maxSyncTime = 5 * time.Millisecond
)

// A fileWrite writes data at an offset or, if data is nil, sets the size of the file to offset.
type fileWrite struct {
	number int
	offset int
	data   []byte
}

func resized(b []byte, size int) []byte {
	if size <= len(b) {
		return b[:size]
	}
	return append(b, make([]byte, size-len(b))...)
}

// sizeAfter returns the size of a file after the write.
func (w fileWrite) sizeAfter(before int) int {
	if w.data == nil {
		return w.offset
	}
	return max(before, w.offset+len(w.data))
}

func (w fileWrite) apply(b []byte) []byte {
	b = resized(b, w.sizeAfter(len(b)))
	copy(b[w.offset:], w.data)
	return b
}

func (v *volume) write(n *inode, w fileWrite) {
	v.clock++
	w.number = v.clock
	n.data, n.writes, n.modified = w.apply(n.data), append(n.writes, w), time.Now()
}

func (v *volume) truncate(n *inode, size int) {
	if size != len(n.data) {
		v.write(n, fileWrite{offset: size})
	}
}

// A dirChange atomically clears one slot and fills another. A creation has no from, and a removal has no to.
type dirChange struct {
	number   int
	text     string
	from, to dirSlot
	inode    *inode

	// A barrier is durable only if all earlier changes are. Otherwise a rename between directories, or the removal
	// of a directory, could make a synced file unreachable.
	barrier bool
}

func (c *dirChange) slots() []dirSlot {
	return slices.DeleteFunc([]dirSlot{c.from, c.to}, func(s dirSlot) bool { return s.dir == nil })
}

func (v *volume) change(c *dirChange) {
	v.clock++
	c.number = v.clock
	v.changes = append(v.changes, c)
	if c.from.dir != nil {
		delete(c.from.dir.entries, c.from.name)
	}
	if c.to.dir != nil {
		c.to.dir.entries[c.to.name] = c.inode
	}
}

// commit makes the chosen directory changes durable, together with the earlier ones that they depend on.
func (v *volume) commit(chosen func(*dirChange) bool) {
	durable, needed, barrier := map[*dirChange]bool{}, map[dirSlot]bool{}, false
	for _, c := range slices.Backward(v.changes) {
		if chosen(c) || barrier || needed[c.from] || needed[c.to] {
			durable[c], barrier = true, barrier || c.barrier
			for _, s := range c.slots() {
				needed[s] = true
			}
		}
	}
	var rest []*dirChange
	for _, c := range v.changes {
		if !durable[c] {
			rest = append(rest, c)
			continue
		}
		if c.from.dir != nil {
			delete(c.from.dir.durableEntries, c.from.name)
		}
		if c.to.dir != nil {
			c.to.dir.durableEntries[c.to.name] = c.inode
		}
	}
	v.changes = rest
}

// sync makes durable what was done to a file or directory before the call. It takes simulated time, so that a crash
// can interrupt it, unless a caller that holds a mutex would then stop the clock.
func (d *Disk) sync(n *inode) {
	hide(1)
	defer hide(-1)
	d.lock()
	last := d.clock
	d.mu.Unlock()
	if bubbleID() != 0 { // the clock advances while others wait for a mutex
		time.Sleep(d.node.net.diskDice(d.node.id, "").between(minSyncTime, maxSyncTime))
	}
	d.lock()
	defer d.mu.Unlock()
	if n.mode.IsDir() {
		d.commit(func(c *dirChange) bool { return c.number <= last && (c.from.dir == n || c.to.dir == n) })
	}
	for len(n.writes) > 0 && n.writes[0].number <= last {
		n.durableData, n.writes = n.writes[0].apply(n.durableData), n.writes[1:]
	}
}

// diskDice depend on the time and not on earlier draws, so that removing other steps from a plan leaves them alone.
func (n *Network) diskDice(id int, subject string) dice {
	h := fnv.New64a()
	_, _ = fmt.Fprint(h, id, " ", time.Since(n.begin), " ", subject) // never fails
	return dice{rand.New(rand.NewPCG(n.seed, h.Sum64()))}
}

// crashDisk cuts the power of a node's disk. The caller holds n.mu.
func (n *Network) crashDisk(id int) {
	v := n.volumes[id]
	if v == nil {
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	acquire(&v.mu)
	d := n.diskDice(id, "/")
	survival := []float64{0, 0.5, 0.5, 1}[d.IntN(4)]
	v.commit(func(*dirChange) bool { return d.Float64() < survival })
	for _, c := range v.changes {
		n.record(Event{Kind: DiskLost, Node: id, Text: c.text + " (directory not synced)"})
	}
	v.changes = nil
	n.recoverInode(id, v.root, ".")
}

// recoverInode replaces what programs see of an inode, and of all below it, by what is on the medium.
func (n *Network) recoverInode(id int, node *inode, name string) {
	node.entries = maps.Clone(node.durableEntries)
	for _, child := range slices.Sorted(maps.Keys(node.entries)) {
		n.recoverInode(id, node.entries[child], path.Join(name, child))
	}
	if len(node.writes) == 0 {
		return
	}
	left := tear(slices.Clone(node.durableData), node.writes, n.diskDice(id, name))
	if !bytes.Equal(left, node.data) {
		n.record(Event{Kind: DiskLost, Node: id, Text: describeLoss(name, node, left)})
	}
	node.data, node.durableData, node.writes = left, slices.Clone(left), nil
}

func describeLoss(name string, n *inode, left []byte) string {
	amount := "part of the"
	if bytes.Equal(left, n.durableData) {
		amount = "all"
	}
	size := fmt.Sprintf("%d bytes before, %d after", len(n.data), len(left))
	if len(left) == len(n.data) {
		size = "the size is unchanged"
	}
	return fmt.Sprintf("%s unsynced writes to %s (%s)", amount, name, size)
}

// tear returns what a crash leaves of a file, given its synced contents and the writes since.
func tear(b []byte, writes []fileWrite, d dice) []byte {
	switch d.IntN(4) {
	case 0:
		return b
	case 1, 2:
		writes = writes[:1+d.IntN(len(writes))]
	}
	// Writes are not reordered across a truncation.
	ordered := len(writes)
	if d.IntN(2) == 0 {
		for ordered > 0 && writes[ordered-1].data != nil {
			ordered--
		}
	}
	before := len(b)
	for _, w := range writes[:ordered] {
		before, b = len(b), w.apply(b)
	}
	stale := map[int]bool{} // sectors that have missed a write, and so miss all later ones
	for _, w := range writes[ordered:] {
		before, b = len(b), resized(b, w.sizeAfter(len(b)))
		for at, end := w.offset, w.offset+len(w.data); at < end; {
			sector := at / sectorSize
			next := min((sector+1)*sectorSize, end)
			if stale[sector] = stale[sector] || d.IntN(3) == 0; !stale[sector] {
				copy(b[at:next], w.data[at-w.offset:])
			}
			at = next
		}
	}
	if writes[len(writes)-1].data != nil && len(b) > before && d.IntN(2) == 0 {
		b = b[:before+d.IntN(len(b)-before)]
	}
	return b
}
