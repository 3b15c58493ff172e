package audit

// This file finds hangs. One rule defines them: from every reachable state, some run without faults must reach a goal.
// The goal is a state in which the model may end. If the model need not end, a step of the protocol that changes the
// state is a goal too. A step that changes nothing, a timer and a step beyond a bound are only ways to a goal.

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Hang is a state from which the protocol cannot go on.
type Hang struct {
	At *State
	// Busy lists the actions other than faults that can still take steps, with or without changing the state.
	Busy []int
	// Moves reports that some of those steps change the state.
	Moves bool
	// Limited reports that the steps go on beyond a bound, and were not followed to their end. The hang is then not
	// certain.
	Limited bool
	// NeverEnds reports that the model has no state at all in which it may end. It may then be meant to run forever.
	NeverEnds bool
}

// The limits of the search for a goal from one state.
const (
	goalStates = 2000
	// stepsBeyond is the number of steps beyond the bounds in one run. More could overflow a counter of 8 bits.
	stepsBeyond = 64
	// keptStates is the size at which the graph of a RestCheck is emptied.
	keptStates = 1 << 14
)

// The limits of FindHang, in states. Its graph has all states of a small model, and of a larger one in which random
// walks meet a loop. That takes about twice as long as the search, so any other model is left to the walks and to
// RestCheck. A model without loops can only hang by coming to rest.
const (
	smallModel, loopingModel = 5000, 1 << 17
	leastWalkedForHangs      = 500
	statesPerWalkedForHangs  = 100
)

// ForbidsHangs reports whether a user's model claims that it never hangs.
func ForbidsHangs(m *machine.Machine) bool {
	if m.Interpreted != nil {
		in := m.Interpreted
		return !m.AllowDeadlock && (in.SaysEnds || in.Timers != nil) && !in.Unrepeatable
	}
	return machine.IsOwn(m) && (!m.AllowDeadlock || machine.HasTerminal(m))
}

// KindsOf returns the kind of each action's steps, which a module does not declare. If a model has no steps of a
// protocol and need not end, its timers take their place.
func KindsOf(m *machine.Machine) (kinds []machine.EventKind) {
	for action, info := range m.Actions {
		if m.Interpreted != nil && slices.Contains(m.Interpreted.Timers, action) {
			info.Environment = machine.Timeout
		}
		kinds = append(kinds, info.Environment)
	}
	if !slices.Contains(kinds, "") && !machine.HasTerminal(m) {
		for k := range kinds {
			if kinds[k] == machine.Timeout {
				kinds[k] = ""
			}
		}
	}
	return kinds
}

// IsWork reports whether a step of this kind that changes the state shows that a system which need not end is alive.
func IsWork(kind machine.EventKind) bool { return kind != machine.Timeout && !kind.IsFault() }

// RestCheck examines the states at rest: those in which no step that IsWork changes the state. A search finds them at
// no cost, so this check covers models of any size.
type RestCheck struct {
	graph *goalGraph // nil unless the model ForbidsHangs
	links *linkCheck // nil unless it has a FIFO

	areIdempotent func() bool // see stepsAreIdempotent
}

// NeedsRestCheck reports whether a RestCheck could find anything in a model.
func NeedsRestCheck(m *machine.Machine) bool {
	return ForbidsHangs(m) || machine.IsOwn(m) && hasLinks(m)
}

// NewRestCheck returns a check for one goroutine. The machine comes from machine.OnlySteps.
func NewRestCheck(m *machine.Machine) *RestCheck {
	c := &RestCheck{areIdempotent: sync.OnceValue(func() bool { return stepsAreIdempotent(m) })}
	if ForbidsHangs(m) {
		c.graph = newGoalGraph(m, false)
	}
	if hasLinks(m) {
		c.links = &linkCheck{sampler: newSampler(context.Background(), m), moves: map[headState]bool{}}
	}
	return c
}

// Hang returns the hang that a state at rest is, or nil. Its run is not known. The unused actions are known to take no
// step in any state.
func (c *RestCheck) Hang(raw []byte, unused ...string) *Hang {
	g := c.graph
	if g == nil {
		return nil
	}
	if len(g.nodes) > keptStates {
		clear(g.nodes)
	}
	m := g.machine
	saysEnds := machine.HasTerminal(m) || m.Interpreted != nil && m.Interpreted.SaysEnds
	// Otherwise a model may consist of timers and bounded steps, or of steps that have had their effect.
	isNothingStuck := func(hang *Hang) bool {
		for action, info := range m.Actions {
			isUnused := slices.Contains(unused, info.Name) || machine.MayBeUnused(m, info.Name)
			if g.kinds[action] == "" && !slices.Contains(hang.Busy, action) && !isUnused {
				return false
			}
		}
		return !saysEnds && hang.Busy != nil && (hang.Moves || m.Interpreted != nil || c.areIdempotent())
	}
	hang, _ := g.hangAt(g.restore(raw), isNothingStuck)
	return hang
}

// stepsAreIdempotent reports whether each step from the first states can be repeated at once, and then changes nothing.
// A model of such steps has finished when it is at rest, while a thread that spins is still waiting for its effect.
func stepsAreIdempotent(m *machine.Machine) bool {
	const firstStates = 100
	s, all := newSampler(context.Background(), m), true
	s.breadthFirst(firstStates, func(v *view) bool {
		for _, by := range v.steps {
			if after := s.look(string(by.to)); !by.event.IsFault() && v.moves(by) {
				k := after.find(by)
				all = all && k >= 0 && !after.moves(after.steps[k])
			}
		}
		return all
	})
	return all
}

// Blocked returns a link that is blocked in a state at rest, or nil. Its run is not known.
func (c *RestCheck) Blocked(raw []byte) *BlockedLink {
	if c.links == nil {
		return nil
	}
	if c.links.found, c.links.gaveUp = nil, false; len(c.links.moves) > keptStates {
		clear(c.links.moves)
	}
	c.links.examine(c.links.expand(&State{Raw: raw}, false))
	return c.links.found
}

// FindHang looks for a state from which a model that says where it ends can never get there, although its protocol
// keeps taking steps. The machine comes from machine.OnlySteps, and a search has found so many of its states.
func FindHang(ctx context.Context, m *machine.Machine, searched uint64, hasUnusedFault bool) *Hang {
	g := newGoalGraph(m, true)
	var states []*node // each after the one through which it was reached
	seesAll := searched <= smallModel
	if !seesAll {
		var loops bool
		states, loops = g.walks(ctx, leastWalkedForHangs+int(min(searched/statesPerWalkedForHangs, loopingModel/2)))
		seesAll = loops && searched <= loopingModel
	}
	if seesAll {
		g = newGoalGraph(m, true)
		states = g.everyState(ctx)
	}
	// A service that runs forever may end only after faults, which this size may lack.
	isGoodStart := func(n *node) bool { return n.Before == nil && n.goesOn }
	if len(states) > 0 {
		g.hangAt(states[0], nil) // which may follow steps that the walks or the bounds have left out
	}
	startsWell := slices.ContainsFunc(states, isGoodStart) && (g.hasEnded || m.Interpreted == nil)
	claimsAnEnd := m.Interpreted == nil && !machine.MayRunForever(m) && !hasUnusedFault
	neverEnds := seesAll && !startsWell && !g.hasEnded && claimsAnEnd
	if !startsWell && !neverEnds {
		return nil
	}
	for _, n := range slices.Backward(states) { // a later state settles many earlier ones
		if ctx.Err() != nil || !seesAll && len(g.nodes) > 2*loopingModel {
			return nil
		}
		if hang, trap := g.hangAt(n, nil); hang == nil {
			markGoesOn(n) // or is undecided, as are then the states that lead to it
		} else {
			for _, other := range trap { // the run ends where it enters the loop
				if other.isWithin && other.depth < n.depth {
					n = other
				}
			}
			hang.At, hang.NeverEnds = &n.State, neverEnds
			return hang
		}
	}
	return nil
}

// hangAt returns nil if a goal can be reached from a node, or may be. Otherwise it also returns what can be reached.
// It also returns nil once isExcused, which may be nil, is true of the steps that it has seen.
func (g *goalGraph) hangAt(start *node, isExcused func(*Hang) bool) (_ *Hang, trap []*node) {
	if start.goesOn {
		return nil, nil
	}
	hang, seen, budget := new(Hang), map[*node]bool{start: true}, goalStates
	within, beyond := []*node{start}, []*node(nil) // steps within the bounds are tried first, and depth-first
	for crossed := 0; len(within)+len(beyond) > 0 && !start.goesOn; {
		if len(within) == 0 {
			within, beyond, crossed = beyond, nil, crossed+1
		}
		if budget == 0 || crossed > stepsBeyond {
			if hang.Limited = true; crossed == 0 && g.mustEnd { // the states within the bounds are too many to tell
				return nil, nil
			}
			break
		}
		n := within[len(within)-1]
		within, trap = within[:len(within)-1], append(trap, n)
		if !n.isExpanded {
			budget--
			g.expand(n)
		}
		for _, e := range n.edges {
			if e.isFault {
				continue
			}
			if hang.Moves = hang.Moves || e.to != nil; !slices.Contains(hang.Busy, int(e.action)) {
				hang.Busy = append(hang.Busy, int(e.action))
			}
			switch {
			case e.to == nil || seen[e.to]:
			case e.isBeyond:
				seen[e.to], beyond = true, append(beyond, e.to)
			default:
				seen[e.to], within = true, append(within, e.to)
			}
		}
		if isExcused != nil && isExcused(hang) {
			return nil, nil
		}
	}
	if start.goesOn {
		return nil, nil
	}
	slices.Sort(hang.Busy)
	return hang, trap
}

// everyState expands the states within the bounds breadth-first, and returns them.
func (g *goalGraph) everyState(ctx context.Context) []*node {
	all := g.initial(loopingModel)
	g.reached = func(n *node) { all = append(all, n) }
	defer func() { g.reached = nil }()
	for k := 0; k < len(all) && k < loopingModel && ctx.Err() == nil; k++ {
		g.expand(all[k])
	}
	return all
}

// walks returns the states of seeded random runs with so many steps in all. It also reports whether a run has returned
// to a state without a fault.
func (g *goalGraph) walks(ctx context.Context, budget int) (visited []*node, loops bool) {
	random, initial := rand.New(rand.NewPCG(1, 2)), g.initial(walkStarts)
	for len(initial) > 0 && len(visited) < budget && ctx.Err() == nil {
		n, sinceFault := initial[random.IntN(len(initial))], len(visited)
		for range walkLength {
			loops = loops || slices.Contains(visited[sinceFault:], n)
			visited = append(visited, n)
			g.expand(n)
			choices := slices.DeleteFunc(slices.Clone(n.edges), func(e edge) bool { return e.to == nil || e.isBeyond })
			if len(choices) == 0 {
				break
			}
			by := choices[random.IntN(len(choices))]
			if n = by.to; by.isFault {
				sinceFault = len(visited)
			}
		}
	}
	return visited, loops
}
