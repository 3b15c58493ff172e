package drive

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
)

// Limits of the planner.
const (
	behaviourLength = 50  // steps, after the route to a behaviour's target
	horizon         = 200 // states that are searched for an edge to try next
	idleRounds      = 20  // in which nothing is learned, before the planner gives up
	patience        = 12  // tries for each outcome of a call, before the planner assumes that the system avoids it
	steadyRepeats   = 200 // with the same outcome, before it assumes that a function of the driver is deterministic
	randomShare     = 10  // of the budget, one part in so many is for random walks after the edges are covered
)

// planner chooses behaviours.
type planner struct {
	*tester
	random  *rand.Rand
	targets []*edge // by rank
	cases   int     // so many targets are the first of their case
	ample   bool    // the budget should suffice for all targets
}

// newPlanner ranks the edges. A case is the edges that have the same actions and change the same variables. The nearest
// edge of each case comes first, then a second edge of each, and so on; each time, the rarest case is first.
func newPlanner(d *tester) *planner {
	p := &planner{tester: d, random: rand.New(rand.NewPCG(d.Seed, 2))}
	g := d.graph
	var cases [][]*edge
	numbers, values := map[string]int{}, map[*node][]uint64{}
	variables := func(n *node) []uint64 {
		if values[n] == nil && n != g.root {
			g.worker.LoadRaw([]byte(n.state))
			values[n] = g.worker.VariableValues(nil)
		}
		return values[n]
	}
	for _, e := range g.edges {
		key := []byte(e.move.call.handler.name)
		for _, h := range e.hops {
			key = fmt.Append(key, " ", h.step.Action())
		}
		for k, v := range variables(e.move.from) {
			if v != variables(e.to)[k] {
				key = fmt.Append(key, ",", k)
			}
		}
		k, known := numbers[string(key)]
		if !known {
			k, numbers[string(key)], cases = len(cases), len(cases), append(cases, nil)
		}
		cases[k] = append(cases[k], e)
	}
	slices.SortStableFunc(cases, func(a, b []*edge) int { return cmp.Compare(len(a), len(b)) })
	for _, edges := range cases {
		others := edges[1:]
		p.random.Shuffle(len(others), func(i, j int) { others[i], others[j] = others[j], others[i] })
		for k, e := range edges {
			e.rank = k
		}
	}
	p.targets, p.cases = slices.Concat(cases...), len(cases)
	slices.SortStableFunc(p.targets, func(a, b *edge) int { return cmp.Compare(a.rank, b.rank) })
	p.ample = len(p.targets) <= d.Budget
	return p
}

// pending reports whether an edge is still worth trying.
func pending(e *edge) bool {
	if h := e.move.call.handler; !h.varied && h.repeats >= steadyRepeats && len(e.move.edges) > 1 {
		return !e.seen && e.misses == 0
	}
	return !e.seen && e.misses < patience*max(2, len(e.move.edges))
}

func usable(e *edge) bool { return e.seen || pending(e) }

// limit names the limit that has been reached, if any.
func (p *planner) limit() string {
	switch {
	case p.steps >= p.Budget || p.behaviours > p.Budget:
		return fmt.Sprintf("the budget of %d steps was spent", p.Budget)
	case p.late():
		return "the test's time was up"
	}
	return ""
}

// cover runs behaviours until one fails, no edge is left to try, or a limit is reached, which it then names.
func (p *planner) cover() (failed *run, stopped string) {
	for idle := 0; idle < idleRounds; idle++ {
		p.graph.routes(usable)
		ran := false
		for k, target := range p.targets {
			if !pending(target) {
				continue
			}
			route := p.graph.route(target)
			if route == nil || slices.ContainsFunc(route, func(e *edge) bool { return !usable(e) }) {
				continue
			}
			if stopped := p.limit(); stopped != "" {
				return nil, stopped
			}
			r := p.behaviour(route, k >= p.cases)
			if r.fault != nil {
				return r, ""
			}
			ran = true
			if r.learned {
				idle = 0
			}
		}
		if !ran && idle > 0 {
			break
		}
	}
	return p.wander(), ""
}

// behaviour follows a route as far as the system does. Then, if it is to continue or the system has left the route, it
// tries edges nearby.
func (p *planner) behaviour(route []*edge, continues bool) *run {
	r := p.start(p.Timeout)
	defer r.finish()
	for k, e := range route {
		if !slices.Contains(r.states, e.move.from) || !r.allows(e.move.call) {
			continues = true
			break
		}
		if k > 0 && p.limit() != "" || !r.step(e.move.call) {
			return r
		}
	}
	for k := 0; continues && k < behaviourLength && p.limit() == ""; k++ {
		if c := p.next(r); c == nil || !r.step(c) {
			break
		}
	}
	return r
}

// next returns the call that begins a shortest way to a pending edge, or nil if there is none within the horizon.
func (p *planner) next(r *run) *call {
	order := func(e *edge) int {
		if p.ample && e.to == e.move.from { // it costs no way back
			return -1
		}
		return e.rank
	}
	queue, first := slices.Clone(r.states), map[*node]*call{}
	for k := 0; k < len(queue) && k < horizon; k++ {
		var best *edge
		for _, m := range queue[k].moves {
			if k < len(r.states) && len(r.states) > 1 && !r.allows(m.call) {
				continue
			}
			for _, e := range m.edges {
				if pending(e) && (best == nil || order(e) < order(best)) {
					best = e
				}
				if e.seen && first[e.to] == nil && !slices.Contains(r.states, e.to) {
					first[e.to] = cmp.Or(first[queue[k]], m.call)
					queue = append(queue, e.to)
				}
			}
		}
		if best != nil {
			return cmp.Or(first[queue[k]], best.move.call)
		}
	}
	return nil
}

// wander takes random walks. They find bugs that depend on the way to a state, which a system may remember although
// the model does not.
func (p *planner) wander() (failed *run) {
	end := p.steps + p.Budget/randomShare
	for idle := 0; idle < idleRounds && p.steps < end && p.limit() == ""; {
		r, w := p.start(p.Timeout), weights{}
		for len(r.calls) <= 2*behaviourLength && p.steps < end && p.limit() == "" {
			moves := slices.DeleteFunc(slices.Clone(p.graph.expand(r.states[0])),
				func(m *move) bool { return len(r.states) > 1 && !r.allows(m.call) })
			if m := w.pick(p.random, moves); m == nil || !r.step(m.call) {
				break
			}
		}
		r.finish()
		if r.fault != nil {
			return r
		}
		if len(r.calls) <= 1 {
			idle++
		}
	}
	return nil
}
