package depgraph

import (
	"slices"
	"sort"
)

// edge is a dependency between nodes. A path through auxiliary nodes stands for one dependency.
type edge struct {
	from, to int
	old, new *version // the version that was read or overwritten, and the one that follows it
	kind     Kind
	basis    basis
	via      int32 // the reader, if the basis is laterRead
}

// basis is how the order of two versions is known.
type basis uint8

const (
	observed    basis = iota // a list shows it, or the old version is the initial one
	readFirst                // the writer of the new version read the old one
	writerOrder              // dependencies lead from one writer to the other
	laterRead                // dependencies lead from the old writer to a reader of the new version
)

func (c *checker) add(e edge) {
	if e.from != e.to {
		c.edges = append(c.edges, e)
	}
}

func (c *checker) auxiliary() int {
	c.nodes++
	return c.nodes - 1
}

// findCycle adds the remaining edges that the level takes into account, and returns a forbidden cycle.
func (c *checker) findCycle() *Anomaly {
	if c.level >= Snapshot {
		c.addAntiDependencies()
	}
	if c.Sessions {
		c.addClientOrder()
	}
	if c.RealTime {
		c.addRealTime(func(int) bool { return true })
	}
	return c.shortestCycle()
}

// overwrite adds an edge from each reader of a version to the writer of a later one.
func (c *checker) overwrite(old, later *version, b basis, via int) {
	for _, t := range old.readers {
		c.add(edge{from: t, to: later.writer, kind: RW, old: old, new: later, basis: b, via: int32(via)})
	}
}

func (c *checker) addAntiDependencies() {
	for _, k := range c.keys {
		for i, v := range k.order {
			c.overwrite(k.at(i), v, observed, 0)
		}
		last, later := k.last(), c.unordered(k)
		if len(last.readers) == 0 || len(later) == 0 {
			continue
		}
		hub := c.auxiliary()
		for _, v := range later {
			c.add(edge{from: hub, to: v.writer, kind: RW, old: last, new: v})
		}
		for _, t := range last.readers {
			if c.written(t, k) == nil {
				c.add(edge{from: t, to: hub, kind: RW})
				continue
			}
			// The hub would lead back to t. There is only one such reader, since no update was lost.
			for _, v := range later {
				c.add(edge{from: t, to: v.writer, kind: RW, old: last, new: v})
			}
		}
	}
	if c.Lists {
		return
	}
	for t, reads := range c.reads {
		for _, r := range reads {
			if own := c.written(t, r.version.key); own != nil && r.version.writer != nobody {
				c.overwrite(r.version, own, readFirst, 0)
			}
		}
	}
}

func (c *checker) addClientOrder() {
	for t, txn := range c.Txns {
		for _, earlier := range txn.After {
			if c.committed[t] && (!c.RealTime || c.Txns[earlier].Return >= txn.Call) {
				c.add(edge{from: earlier, to: t, kind: Process})
			}
		}
	}
}

// addRealTime orders the included transactions through a chain with one auxiliary node for each time of completion.
func (c *checker) addRealTime(included func(t int) bool) {
	var times []int
	for t, txn := range c.Txns {
		if txn.Status == Committed && included(t) {
			times = append(times, txn.Return)
		}
	}
	slices.Sort(times)
	times = slices.Compact(times)
	first := c.nodes
	c.nodes += len(times)
	for i := 1; i < len(times); i++ {
		c.add(edge{from: first + i - 1, to: first + i, kind: RealTime})
	}
	for t, txn := range c.Txns {
		if !included(t) {
			continue
		}
		if txn.Status == Committed {
			c.add(edge{from: t, to: first + sort.SearchInts(times, txn.Return), kind: RealTime})
		}
		if i := sort.SearchInts(times, txn.Call); i > 0 && c.committed[t] {
			c.add(edge{from: first + i - 1, to: t, kind: RealTime})
		}
	}
}
