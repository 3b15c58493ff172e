package depgraph

import (
	"container/heap"
	"sort"
)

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

// scheduler executes the transactions in a topological order, and delays those that would invalidate a read.
type scheduler struct {
	*graph
	ready   readyQueue
	current map[*key]*version // of registers, once they are written
	unread  map[*version]int  // how many readers have not started
	locked  map[*key]bool     // a running transaction writes it
	waiting map[*key][]int32
}

// schedule tries to construct an execution that explains the history. It does not backtrack, so it may miss one.
func (c *checker) schedule() bool {
	s := &scheduler{
		graph: c.whole(), current: map[*key]*version{}, unread: map[*version]int{},
		locked: map[*key]bool{}, waiting: map[*key][]int32{},
	}
	s.ready.graph = s.graph
	blockers := make([]int32, s.size())
	for _, a := range s.arcs {
		blockers[a.to]++
	}
	for v, n := range blockers {
		if n == 0 {
			heap.Push(&s.ready, int32(v))
		}
	}
	done := 0
	// Many writers that wait for one key are retried after each write, so bound the work.
	for steps := 0; s.ready.Len() > 0 && steps < 50*s.size(); steps++ {
		v := heap.Pop(&s.ready).(int32)
		if t := s.node(v); t < len(c.Txns) && c.committed[t] {
			starts, commits := int(v) == t, v == s.commit(t)
			if k := s.obstacle(t, starts, commits); k != nil {
				s.waiting[k] = append(s.waiting[k], v)
				continue
			}
			s.execute(t, starts, commits)
		}
		done++
		for _, a := range s.out(v) {
			if blockers[a.to]--; blockers[a.to] == 0 {
				heap.Push(&s.ready, a.to)
			}
		}
	}
	return done == s.size()
}

// obstacle returns a key that a transaction cannot write yet, or nil.
func (s *scheduler) obstacle(t int, starts, commits bool) *key {
	for _, v := range s.writes[t] {
		current := s.current[v.key]
		unread := s.unread[current]
		for _, r := range s.reads[t] {
			if starts && r.version == current {
				unread--
			}
		}
		if starts && s.locked[v.key] || commits && unread > 0 {
			return v.key
		}
	}
	return nil
}

func (s *scheduler) execute(t int, starts, commits bool) {
	for _, r := range s.reads[t] {
		if starts && r.version == s.current[r.version.key] {
			if s.unread[r.version]--; s.unread[r.version] <= 1 {
				s.wake(r.version.key)
			}
		}
	}
	for _, v := range s.writes[t] {
		if s.locked[v.key] = !commits; !commits {
			continue
		}
		if !s.Lists { // edges protect the readers of lists and of initial versions
			delete(s.unread, s.current[v.key])
			s.current[v.key], s.unread[v] = v, len(v.readers)
		}
		s.wake(v.key)
	}
}

func (s *scheduler) wake(k *key) {
	for _, v := range s.waiting[k] {
		heap.Push(&s.ready, v)
	}
	delete(s.waiting, k)
}

// readyQueue is a heap of vertices in the order in which they most likely took effect.
type readyQueue struct {
	graph    *graph
	vertices []int32
}

// priority puts first what cannot block anything, and then orders writers by their completion.
func (q *readyQueue) priority(v int32) int {
	g := q.graph
	if int(v) >= len(g.Txns) || len(g.writes[v]) == 0 {
		return -1
	}
	if g.Txns[v].Status != Committed {
		return g.Txns[v].Call
	}
	return g.Txns[v].Return
}

func (q *readyQueue) Len() int { return len(q.vertices) }
func (q *readyQueue) Less(i, j int) bool {
	return q.priority(q.vertices[i]) < q.priority(q.vertices[j])
}
func (q *readyQueue) Swap(i, j int) { q.vertices[i], q.vertices[j] = q.vertices[j], q.vertices[i] }
func (q *readyQueue) Push(v any)    { q.vertices = append(q.vertices, v.(int32)) }

func (q *readyQueue) Pop() any {
	v := q.vertices[len(q.vertices)-1]
	q.vertices = q.vertices[:len(q.vertices)-1]
	return v
}
