package depgraph

import (
	"slices"
	"sort"
)

// Limits of the search for a schedule. They keep it linear, and affect only how often it succeeds.
const (
	maxCandidates = 64     // ready vertices that are considered for the next step
	maxSetback    = 50_000 // steps without getting further than before
	maxEffort     = 30     // steps per vertex
)

// findSchedule tries to construct an execution that explains the history. Most systems keep to real time even where
// the level does not require it, and assuming so leaves few choices, so that is tried first.
func (c *checker) findSchedule() bool {
	if !c.RealTime {
		all, writers := func(int) bool { return true }, func(t int) bool { return len(c.writes[t]) > 0 }
		for _, timely := range []func(int) bool{all, writers} {
			nodes, edges := c.nodes, len(c.edges)
			c.addRealTime(timely)
			found := c.schedule()
			if c.nodes, c.edges = nodes, c.edges[:edges]; found {
				return true
			}
		}
	}
	return c.schedule()
}

// scheduler searches depth-first for a topological order in which no write invalidates a read.
type scheduler struct {
	*graph
	blockers []int32 // by vertex: its predecessors that have not been executed
	ready    []int32 // vertices without blockers; the last is the most likely to come next
	unread   map[*key]int
	locked   map[*key]bool // a running transaction writes it
	state    uint64        // a hash of the set of executed vertices, which determines all of the above
}

func (c *checker) schedule() bool {
	s := &scheduler{graph: c.whole(), unread: map[*key]int{}, locked: map[*key]bool{}}
	s.blockers = make([]int32, s.size())
	for _, a := range s.arcs {
		s.blockers[a.to]++
	}
	for v, n := range s.blockers {
		if n == 0 {
			s.ready = append(s.ready, int32(v))
		}
	}
	sort.Slice(s.ready, func(i, j int) bool { return s.rank(s.ready[i]) > s.rank(s.ready[j]) })
	var trail []int32
	deadEnds, furthest, deadline := map[uint64]bool{}, 0, maxSetback
	for step := 0; len(trail) < s.size(); step++ {
		if len(trail) > furthest {
			furthest, deadline = len(trail), min(step, maxEffort*s.size())+maxSetback
		}
		if v, ok := s.next(deadEnds); ok {
			s.move(v, 1)
			trail = append(trail, v)
			continue
		}
		if len(trail) == 0 || step > deadline || c.ctx.Err() != nil {
			return false
		}
		deadEnds[s.state] = true
		s.move(trail[len(trail)-1], -1)
		trail = trail[:len(trail)-1]
	}
	return true
}

// next returns a vertex that can be executed and is not known to lead to a dead end.
func (s *scheduler) next(deadEnds map[uint64]bool) (int32, bool) {
	for _, v := range slices.Backward(s.ready[max(0, len(s.ready)-maxCandidates):]) {
		if !s.enabled(v) {
			continue
		}
		if fresh := !deadEnds[s.state^hash(v)]; fresh || s.harmless(v) {
			return v, fresh
		}
	}
	return 0, false
}

// harmless reports whether executing a vertex early never makes another one impossible.
func (s *scheduler) harmless(v int32) bool {
	return int(v) >= len(s.Txns) || !s.committed[v] || len(s.writes[v]) == 0
}

// rank orders vertices: harmless ones first, and writers by their completion.
func (s *scheduler) rank(v int32) int {
	if s.harmless(v) {
		return int(v) - s.size()
	}
	return int(v) + s.size()*s.completion[v]
}

// hash is the finalizer of SplitMix64.
func hash(v int32) uint64 {
	x := uint64(v+1) * 0x9E3779B97F4A7C15
	x = (x ^ x>>30) * 0xBF58476D1CE4E5B9
	x = (x ^ x>>27) * 0x94D049BB133111EB
	return x ^ x>>31
}

// transaction returns the committed transaction of a vertex, and whether it starts or commits there.
func (s *scheduler) transaction(v int32) (t int, starts, commits bool) {
	if t = s.node(v); t >= len(s.Txns) || !s.committed[t] {
		return t, false, false
	}
	return t, int(v) == t, v == s.commit(t)
}

// guarded reports whether the scheduler has to protect a read. Edges protect those of lists and of initial versions.
func (s *scheduler) guarded(v *version) bool { return !s.Lists && v.writer != nobody }

func (s *scheduler) enabled(v int32) bool {
	t, starts, commits := s.transaction(v)
	if !starts && !commits {
		return true
	}
	for _, w := range s.writes[t] {
		unread := s.unread[w.key]
		for _, r := range s.reads[t] {
			if starts && r.version.key == w.key && s.guarded(r.version) {
				unread--
			}
		}
		if starts && s.locked[w.key] || commits && unread > 0 {
			return false
		}
	}
	return true
}

// move executes a vertex if direction is 1, and undoes that if it is -1.
func (s *scheduler) move(v int32, direction int) {
	s.state ^= hash(v)
	s.setReady(v, direction < 0)
	for _, a := range s.out(v) {
		before := s.blockers[a.to]
		if s.blockers[a.to] -= int32(direction); before == 0 || s.blockers[a.to] == 0 {
			s.setReady(a.to, direction > 0)
		}
	}
	t, starts, commits := s.transaction(v)
	if !starts && !commits {
		return
	}
	for _, r := range s.reads[t] {
		if starts && s.guarded(r.version) {
			s.unread[r.version.key] -= direction
		}
	}
	for _, w := range s.writes[t] {
		if starts != commits {
			s.locked[w.key] = starts == (direction > 0)
		}
		if commits && s.guarded(w) {
			s.unread[w.key] += direction * len(w.readers)
		}
	}
}

func (s *scheduler) setReady(v int32, ready bool) {
	rank := s.rank(v)
	at := sort.Search(len(s.ready), func(i int) bool { return s.rank(s.ready[i]) <= rank })
	if ready {
		s.ready = slices.Insert(s.ready, at, v)
	} else {
		s.ready = slices.Delete(s.ready, at, at+1)
	}
}

// completionOrder returns the position of each transaction in the order of responses. One without a response is
// placed at its invocation.
func completionOrder(txns []Txn) []int {
	end := func(t int) int {
		if txns[t].Status == Committed {
			return txns[t].Return
		}
		return txns[t].Call
	}
	order, positions := make([]int, len(txns)), make([]int, len(txns))
	for t := range order {
		order[t] = t
	}
	sort.SliceStable(order, func(i, j int) bool { return end(order[i]) < end(order[j]) })
	for position, t := range order {
		positions[t] = position
	}
	return positions
}
