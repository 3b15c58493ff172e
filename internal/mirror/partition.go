package mirror

import (
	"encoding/binary"
	"math"
	"slices"
)

// partition divides the nodes of both graphs into classes. After round k, two nodes are in one class if and only if no
// behaviour of at most k steps tells them apart.
//
// If the search was not complete, a node takes part only in as many rounds as there are levels below it. The two roots
// are then compared exactly up to the depth of the search.
type partition struct {
	*comparison
	moves   []move
	move    [2][]int32 // the index in moves of each label
	class   [2][]int32 // of each node
	classes []class
}

// class is a node in the tree of splits. When a class splits, one part keeps its number.
type class struct {
	parent int32 // -1 for a class that exists before the first round
	round  int32 // in which it was split off
	active int32 // how many of its nodes still take part
}

// ref is a node of either graph.
type ref struct{ side, node int32 }

// never is the round that separates the nodes of one class.
const never = math.MaxInt32

// refine splits classes until the roots are separated or nothing changes. A round looks only at nodes with a successor
// that the previous round has moved.
func (c *comparison) refine(actions []Action) *partition {
	p := &partition{comparison: c}
	dirty := p.begin(actions)
	before := [2]predecessors{c.graphs[0].predecessors(), c.graphs[1].predecessors()}
	listed := [2][]int32{make([]int32, len(p.class[0])), make([]int32, len(p.class[1]))} // the round, for each node
	for round := int32(1); len(dirty) > 0 && p.bisimilar(); round++ {
		if !c.complete() {
			dirty = p.retire(round, dirty)
		}
		moved := p.round(round, dirty)
		dirty = dirty[:0]
		for _, r := range moved {
			for _, n := range before[r.side].of(r.node) {
				if listed[r.side][n] != round {
					listed[r.side][n], dirty = round, append(dirty, ref{r.side, n})
				}
			}
		}
	}
	return p
}

func (p *partition) bisimilar() bool { return p.class[0][0] == p.class[1][0] }

// begin numbers the moves, divides the nodes by the invariants that they violate, and returns them all.
func (p *partition) begin(actions []Action) (all []ref) {
	type mark struct {
		violated violations
		value    uint64
	}
	moves, classes := map[move]int32{}, map[mark]int32{}
	for side, g := range p.graphs {
		for k := range g.labels {
			m := p.actions.move(side, &g.labels[k], actions)
			if _, known := moves[m]; !known {
				moves[m], p.moves = int32(len(p.moves)), append(p.moves, m)
			}
			p.move[side] = append(p.move[side], moves[m])
		}
		for n, node := range g.nodes[:g.states()+1] {
			m := mark{violated: node.violated}
			if p.value != nil {
				m.value = p.value(side, n)
			}
			k, known := classes[m]
			if !known {
				k = int32(len(p.classes))
				classes[m], p.classes = k, append(p.classes, class{parent: -1})
			}
			p.classes[k].active++
			p.class[side], all = append(p.class[side], k), append(all, ref{int32(side), int32(n)})
		}
	}
	return all
}

// retire ends the part of the level that has too few levels below it for a round. It returns the remaining nodes.
func (p *partition) retire(round int32, nodes []ref) []ref {
	var end [2]int32
	for side, g := range p.graphs {
		level := len(g.levels) - int(round)
		if level <= 0 {
			return nil
		}
		end[side] = g.levels[level-1]
		for _, k := range p.class[side][end[side]:g.levels[level]] {
			p.classes[k].active--
		}
	}
	return slices.DeleteFunc(nodes, func(r ref) bool { return r.node >= end[r.side] })
}

// round splits the classes of the given nodes by their moves and the classes of their successors. It returns the nodes
// that are in new classes.
func (p *partition) round(round int32, nodes []ref) (moved []ref) {
	type part struct{ class, size int32 }
	type split struct{ largest, nodes int32 }
	var parts []part
	var key []byte
	var pairs []uint64
	partOf, numbers, splits := make([]int32, len(nodes)), map[string]int32{}, map[int32]split{}
	for i, r := range nodes {
		own := p.class[r.side][r.node]
		pairs = pairs[:0]
		for _, e := range p.graphs[r.side].from(r.node) {
			pairs = append(pairs, uint64(p.move[r.side][e.label])<<32|uint64(p.class[r.side][e.to]))
		}
		slices.Sort(pairs)
		key = binary.LittleEndian.AppendUint32(key[:0], uint32(own))
		for _, pair := range slices.Compact(pairs) {
			key = binary.LittleEndian.AppendUint64(key, pair)
		}
		k, known := numbers[string(key)]
		if !known {
			k = int32(len(parts))
			numbers[string(key)], parts = k, append(parts, part{class: own})
		}
		partOf[i] = k
		parts[k].size++
	}
	for k, part := range parts {
		s, known := splits[part.class]
		if !known || part.size > parts[s.largest].size {
			s.largest = int32(k)
		}
		s.nodes += part.size
		splits[part.class] = s
	}
	// The nodes that were not looked at keep the number of their class. If there are none, the largest part does.
	for old, s := range splits {
		if s.nodes < p.classes[old].active {
			splits[old] = split{largest: -1}
		}
	}
	for k, part := range parts {
		if splits[part.class].largest != int32(k) {
			p.classes[part.class].active -= part.size
			parts[k].class, p.classes = int32(len(p.classes)), append(p.classes, class{part.class, round, part.size})
		}
	}
	for i, r := range nodes {
		if k := parts[partOf[i]].class; k != p.class[r.side][r.node] {
			p.class[r.side][r.node], moved = k, append(moved, r)
		}
	}
	return moved
}

// separation returns the round that separated a node of the model from a node of the module. The result is exact if
// it is a round in which both took part.
func (p *partition) separation(nodes [2]int32) int32 {
	round := int32(never)
	for a, b := p.class[0][nodes[0]], p.class[1][nodes[1]]; a != b; a = p.classes[a].parent {
		if a < b { // a class is younger than those with lower numbers
			a, b = b, a
		}
		round = p.classes[a].round
	}
	return round
}

// predecessors lists the sources of the edges to each node.
type predecessors struct{ start, nodes []int32 }

func (g *graph) predecessors() predecessors {
	start := make([]int32, g.states()+2)
	for n := range g.expanded() {
		for _, e := range g.from(n) {
			start[e.to]++
		}
	}
	for n := range start[1:] {
		start[n+1] += start[n]
	}
	nodes := make([]int32, start[len(start)-1])
	for n := range g.expanded() {
		for _, e := range g.from(n) {
			start[e.to]--
			nodes[start[e.to]] = n
		}
	}
	return predecessors{start, nodes}
}

func (p predecessors) of(n int32) []int32 { return p.nodes[p.start[n]:p.start[n+1]] }
