package simnet

import (
	"cmp"
	"slices"
	"time"
)

// This file serves the option LateStarts.

// delayStarts lets some nodes start late, with half of the seeds. All have started within the first half of the run.
func (p *Plan) delayStarts() {
	if chance(p.Seed, keyDelay) < 0.5 {
		return
	}
	for id := range p.Nodes {
		if chance(p.Seed, keyDelay, keyTaken, uint64(id)) < 0.5 {
			share := logUniform(1e-4, 0.5, chance(p.Seed, keyDelay, keyLength, uint64(id)))
			late := time.Duration(share * float64(p.Length))
			p.Steps = slices.Insert(p.Steps, 0, Step{Do: Delay, Nodes: []int{id}, For: late})
		}
	}
}

// postpone replaces each Delay by the step that ends it, and returns the nodes that start at once.
func postpone(steps []Step, nodes []int) (ahead []Step, first []int) {
	ahead, first = slices.Clone(steps), slices.Clone(nodes)
	for i, s := range ahead {
		if s.Do == Delay {
			ahead[i] = Step{At: s.At + s.For, Do: Restart, Nodes: s.Nodes}
			first = slices.DeleteFunc(first, func(id int) bool { return slices.Contains(s.Nodes, id) })
		}
	}
	if len(first) < len(nodes) {
		slices.SortStableFunc(ahead, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	}
	return ahead, first
}

// tellDelays adds the nodes that start late to the story.
func (r *simulation) tellDelays(p Plan) {
	for _, s := range p.Steps {
		if s.Do == Delay {
			r.observe(Event{At: r.now(), Kind: Kind(Delay), Node: s.Nodes[0]})
		}
	}
}
