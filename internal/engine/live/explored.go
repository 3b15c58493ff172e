package live

import (
	"maps"
	"slices"
)

// expanded reports whether the graph has the record of a state. That of state 0 is the first of the first chunk.
func (g *Graph) expanded(s uint32) bool {
	return g.at.get(s) != 0 || s == 0 && len(g.chunks) > 0 && len(g.chunks[0]) > 0
}

// Explored returns the part of an unfinished graph that has those of the first n states whose steps are known. A step
// to any other state is cut off, so it is still enabled. A behaviour that is fair with Query.CutEnables is therefore
// fair in the whole graph.
func (g *Graph) Explored(n int) *Graph {
	n = min(n, g.n)
	part := &Graph{
		StepAtoms: g.StepAtoms, Apart: g.Apart, classes: slices.Clone(g.classes), classID: maps.Clone(g.classID),
		kindID: map[Kind]uint32{},
	}
	known := func(s uint32) bool { return int(s) < n && g.expanded(s) }
	for _, s := range g.Initial {
		if known(s) {
			part.Initial = append(part.Initial, s)
		}
	}
	b := NewBuilder(part)
	for first := 0; first < n; first += segmentSize {
		b.Begin(part.Grow(n, 1))
		for s := uint32(first); int(s) < min(n, first+segmentSize); s++ {
			var kind Kind // a state that is not known is left unreachable
			if known(s) {
				kind = g.kinds[g.kind.get(s)]
				b.copySteps(g.out(s), known)
				b.Cut(kind.Cut)
			}
			b.State(s, kind.letter())
		}
		b.End()
	}
	return part
}

func (b *Builder) copySteps(steps []byte, known func(uint32) bool) {
	for k := range len(steps) / stepSize {
		if to, class := stepAt(steps, k); known(to) {
			b.Step(to, class)
		} else {
			b.Cut(class)
		}
	}
}
