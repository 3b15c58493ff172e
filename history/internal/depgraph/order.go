package depgraph

import "sort"

// Limits of the inference of version orders. They keep it linear, and affect only how often it can decide.
const (
	maxRounds     = 6
	maxNeighbours = 100 // vertices visited from one writer
	maxSuccessors = 8   // later versions found by real time, per version
)

// inferOrder orders versions whose writers the graph already orders, and adds the edges that follow from that.
// It reports whether it found a new pair.
func (c *checker) inferOrder() bool {
	g, known := c.whole(), len(c.ordered)
	if c.ordered == nil {
		c.ordered = map[[2]*version]bool{}
		if c.level == Strict {
			c.orderByTime()
		}
		// The order of writers comes first because its anomalies are easier to follow.
		if c.orderByPaths(g, false); len(c.ordered) > 0 {
			return true
		}
	}
	c.orderByPaths(g, true)
	return len(c.ordered) > known
}

func (c *checker) order(old, later *version, b basis, via int) {
	if old == later || later.position > 0 || later.writer == nobody || c.ordered[[2]*version{old, later}] {
		return
	}
	if b == laterRead && c.ordered[[2]*version{later, old}] {
		return // the read is stale, and its rw edge closes a cycle
	}
	needed := b == laterRead || c.level == Snapshot // otherwise a path implies the ww edge
	if !needed && len(old.readers) == 0 {
		return
	}
	c.ordered[[2]*version{old, later}] = true
	c.overwrite(old, later, b, via)
	if needed {
		c.add(edge{from: old.writer, to: later.writer, kind: WW, old: old, new: later, basis: b, via: int32(via)})
	}
}

// orderByTime orders each version before the first writes that were invoked after it was acknowledged.
func (c *checker) orderByTime() {
	for _, k := range c.keys {
		versions := c.unordered(k)
		call := func(i int) int { return c.Txns[versions[i].writer].Call }
		sort.SliceStable(versions, func(i, j int) bool { return call(i) < call(j) })
		for _, v := range versions {
			if txn := c.Txns[v.writer]; txn.Status == Committed {
				at := sort.Search(len(versions), func(i int) bool { return call(i) > txn.Return })
				for _, later := range versions[at:min(len(versions), at+maxSuccessors)] {
					c.order(v, later, writerOrder, 0)
				}
			}
		}
	}
}

// orderByPaths orders each version before those that nearby successors of its writer write or, optionally, read.
func (c *checker) orderByPaths(g *graph, useReads bool) {
	visited := make([]int, g.size())
	var queue []int32
	search := func(t int, start int32, mark int, visit func(old *version, v int32)) {
		queue, visited[start] = append(queue[:0], start), mark
		for i := 0; i < len(queue); i++ {
			out := g.out(queue[i])
			for _, a := range out[:min(len(out), maxNeighbours-len(queue))] {
				if visited[a.to] != mark {
					queue, visited[a.to] = append(queue, a.to), mark
				}
			}
			if u := g.node(queue[i]); u == t || u >= len(c.Txns) {
				continue
			}
			for _, old := range c.writes[t] {
				if old.position == 0 {
					visit(old, queue[i])
				}
			}
		}
	}
	for t := range c.Txns {
		if !c.committed[t] || len(c.writes[t]) == 0 || c.ctx.Err() != nil {
			continue
		}
		// Writers of one key do not overlap, so it is enough that one starts before the other commits.
		search(t, int32(t), 2*t+1, func(old *version, v int32) {
			if later := c.written(g.node(v), old.key); later != nil {
				c.order(old, later, writerOrder, 0)
			}
		})
		if !useReads || c.Lists {
			continue
		}
		search(t, g.commit(t), 2*t+2, func(old *version, v int32) {
			if int(v) >= len(c.Txns) {
				return // a commit, whose snapshot may be earlier
			}
			for _, r := range c.reads[v] {
				if r.version.key == old.key {
					c.order(old, r.version, laterRead, int(v))
				}
			}
		})
	}
}
