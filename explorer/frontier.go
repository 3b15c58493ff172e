package explorer

import (
	"slices"

	"github.com/emirpasic/gods/v2/queues/linkedlistqueue"
	"github.com/emirpasic/gods/v2/stacks/linkedliststack"

	"github.com/mcheck/mcheck/internal/engine/stateset"
)

// block is a run of encoded states of one depth that were found together. Their
// ordinals are consecutive.
type block struct {
	stateset.States
	first uint32 // ordinal of the first state
	depth int
	// digest is of the states' fingerprints.
	digest Digest
}

func statesIn(blocks []*block) (n int) {
	for _, b := range blocks {
		n += b.Count
	}
	return n
}

// frontier holds the states that are still to be expanded: a queue for breadth-first search, a
// stack for depth-first search and simulation.
type frontier struct {
	order  Order
	blocks func() []*block // as take returns them
	push   func(*block)
	pop    func() (*block, bool)
	peek   func() (*block, bool)
	states uint64
	bytes  uint64 // of the blocks in memory
	free   []*block
	disk   *disk // where states go, or nil
}

func newFrontier(order Order) *frontier {
	if order == BFS {
		q := linkedlistqueue.New[*block]()
		return &frontier{order: order, blocks: q.Values, push: q.Enqueue, pop: q.Dequeue, peek: q.Peek}
	}
	s := linkedliststack.New[*block]()
	return &frontier{order: order, blocks: s.Values, push: s.Push, pop: s.Pop, peek: s.Peek}
}

// restore puts in what blocks has returned.
func (f *frontier) restore(blocks []*block) {
	if f.order != BFS {
		slices.Reverse(blocks)
	}
	for _, b := range blocks {
		f.put(b)
	}
}

func (f *frontier) put(b *block) {
	if b.Count == 0 {
		f.recycle(b)
		return
	}
	f.states += uint64(b.Count)
	if f.disk != nil {
		putBlock(f.disk.next, b)
		f.recycle(b)
		return
	}
	f.bytes += b.Bytes()
	f.push(b)
}

// drop removes the first n states of the next block.
func (f *frontier) drop(n int) {
	b, _ := f.peek()
	f.states -= uint64(n)
	if f.bytes -= b.Bytes(); n == b.Count {
		f.pop()
		f.recycle(b)
		return
	}
	b.DropFirst(n)
	b.first += uint32(n)
	f.bytes += b.Bytes()
}

// take returns blocks of one depth with at least want states together, or as
// many as there are.
func (f *frontier) take(want int) []*block {
	var out []*block
	for got := 0; got < want; {
		next, ok := f.peek()
		if !ok || len(out) > 0 && next.depth != out[0].depth {
			break
		}
		f.pop()
		f.states -= uint64(next.Count)
		f.bytes -= next.Bytes()
		got += next.Count
		out = append(out, next)
	}
	return out
}

const maxFree = 4 * stateset.Partitions

func (f *frontier) recycle(b *block) {
	if len(f.free) < maxFree {
		b.Reset()
		*b = block{States: b.States}
		f.free = append(f.free, b)
	}
}

func (f *frontier) blank() *block {
	if n := len(f.free); n > 0 {
		b := f.free[n-1]
		f.free = f.free[:n-1]
		return b
	}
	return new(block)
}
