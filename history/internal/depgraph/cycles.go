package depgraph

import "slices"

const allKinds = WW | WR | RW | Process | RealTime

// graph is the adjacency structure of the edges of some kinds.
//
// In a split graph, a transaction has one vertex for its snapshot and a later one for its commit. An rw edge leads
// from a snapshot to a commit, and all others from a commit to a snapshot. Its cycles are therefore those without two
// consecutive rw edges, which are the ones that snapshot isolation forbids.
type graph struct {
	*checker
	split bool
	first []int32 // by vertex: the index of its first arc
	arcs  []arc
}

type arc struct {
	to   int32
	edge int32 // index in checker.edges, or -1 from a snapshot to its commit
}

// commit returns the vertex at which a node commits. The vertex of its snapshot is the node itself.
func (g *graph) commit(node int) int32 {
	if g.split && node < len(g.Txns) {
		return int32(g.nodes + node)
	}
	return int32(node)
}

// node returns the node that a vertex belongs to.
func (g *graph) node(v int32) int { return int(v) % g.nodes }

func (g *graph) size() int { return len(g.first) - 1 }

func (g *graph) out(v int32) []arc { return g.arcs[g.first[v]:g.first[v+1]] }

func (c *checker) graph(kinds Kind, split bool) *graph {
	g, size := &graph{checker: c, split: split}, c.nodes
	if split {
		size += len(c.Txns)
	}
	each := func(visit func(from int32, a arc)) {
		for t := range size - c.nodes {
			visit(int32(t), arc{g.commit(t), -1})
		}
		for i, e := range c.edges {
			if e.kind&kinds == RW {
				visit(int32(e.from), arc{g.commit(e.to), int32(i)})
			} else if e.kind&kinds != 0 {
				visit(g.commit(e.from), arc{int32(e.to), int32(i)})
			}
		}
	}
	g.first = make([]int32, size+1)
	each(func(from int32, _ arc) { g.first[from+1]++ })
	for v := range size {
		g.first[v+1] += g.first[v]
	}
	g.arcs = make([]arc, g.first[size])
	next := slices.Clone(g.first)
	each(func(from int32, a arc) {
		g.arcs[next[from]] = a
		next[from]++
	})
	return g
}

// whole returns the graph that must be acyclic at the level of the check.
func (c *checker) whole() *graph { return c.graph(allKinds, c.level == Snapshot) }

// components numbers the strongly connected components by Tarjan's algorithm, without recursion.
// It also returns the vertices that are on a cycle.
func (g *graph) components() (component, cyclic []int32) {
	n := g.size()
	component = make([]int32, n) // 0 until it is complete
	index, low, next := make([]int32, n), make([]int32, n), slices.Clone(g.first)
	var stack, path []int32
	var count int32
	for root := range int32(n) {
		if index[root] == 0 {
			path = append(path, root)
		}
		for len(path) > 0 {
			v := path[len(path)-1]
			if index[v] == 0 {
				count++
				index[v], low[v], stack = count, count, append(stack, v)
			}
			if next[v] < g.first[v+1] {
				w := g.arcs[next[v]].to
				if index[w] == 0 {
					path = append(path, w)
					continue // the arc is examined again when w is finished
				}
				if next[v]++; component[w] == 0 {
					low[v] = min(low[v], low[w])
				}
				continue
			}
			if path = path[:len(path)-1]; low[v] != index[v] {
				continue
			}
			at := len(stack)
			for component[v] == 0 {
				at--
				component[stack[at]] = index[v]
			}
			if len(stack)-at > 1 {
				cyclic = append(cyclic, stack[at:]...)
			}
			stack = stack[:at]
		}
	}
	slices.Sort(cyclic)
	return component, cyclic
}

// shortestCycle returns the shortest cycle of the most severe class that has one: the class that the weakest level
// forbids.
func (c *checker) shortestCycle() *Anomaly {
	if _, cyclic := c.whole().components(); len(cyclic) == 0 {
		return nil
	}
	split := c.level == Snapshot
	for _, class := range []struct {
		kinds Kind
		split bool
	}{{WW, false}, {WW | WR, false}, {WW | WR | RW, true}, {WW | WR | RW, split}, {allKinds, split}} {
		if cycle, longer := c.graph(class.kinds, class.split).shortest(); cycle != nil {
			a := c.describe(cycle)
			a.Longer = longer
			return a
		}
	}
	return nil
}

// maxCycleSteps bounds the search for a shorter cycle than the first, which is quadratic in the worst case.
const maxCycleSteps = 20_000_000

// shortest returns a cycle with the fewest transactions, by a breadth-first search from each transaction on a cycle.
func (g *graph) shortest() (best []edge, longer bool) {
	component, cyclic := g.components()
	s := &cycleSearch{graph: g, component: component, visits: make([]visit, g.size())}
	for _, start := range cyclic {
		if len(best) == 2 {
			break
		}
		if best != nil && (s.steps > maxCycleSteps || g.ctx.Err() != nil) {
			return best, true
		}
		if g.node(start) >= len(g.Txns) {
			continue
		}
		if cycle := s.from(start, len(best)); cycle != nil {
			best = cycle
		}
		component[start] = -1 // all cycles through it have been considered
	}
	return best, false
}

type cycleSearch struct {
	*graph
	component []int32
	visits    []visit
	steps     int
}

// visit records how the search from vertex search-1 reached a vertex.
type visit struct{ search, parent, edge int32 }

// from returns the shortest cycle through start, if it is shorter than limit or limit is 0. An arc counts if it leads
// to another transaction, so that all arcs into a vertex have the same weight, except that from its own snapshot.
func (s *cycleSearch) from(start int32, limit int) []edge {
	level := []int32{start}
	for length := 0; len(level) > 0 && (limit == 0 || length+1 < limit); length++ {
		// Follow the free arcs first: to the commit of the same transaction, and to auxiliary nodes.
		var next []int32
		for _, free := range []bool{true, false} {
			for i := 0; i < len(level); i++ {
				v := level[i]
				for _, a := range s.out(v) {
					s.steps++
					isFree := a.edge < 0 || s.node(a.to) >= len(s.Txns)
					if isFree != free || s.component[a.to] != s.component[start] || s.visits[a.to].search == start+1 {
						continue
					}
					s.visits[a.to] = visit{start + 1, v, a.edge}
					switch {
					case a.to == start:
						return s.path(start)
					case free:
						level = append(level, a.to)
					default:
						next = append(next, a.to)
					}
				}
			}
		}
		level = next
	}
	return nil
}

// path returns the cycle that was found, with each path through auxiliary nodes contracted to its last edge.
func (s *cycleSearch) path(start int32) (cycle []edge) {
	for v := start; ; {
		step := s.visits[v]
		if step.edge >= 0 {
			if e := s.edges[step.edge]; e.to < len(s.Txns) {
				cycle = append(cycle, e)
			} else {
				cycle[len(cycle)-1].from = e.from
			}
		}
		if v = step.parent; v == start {
			slices.Reverse(cycle)
			return cycle
		}
	}
}
