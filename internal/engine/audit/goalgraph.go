package audit

// This file builds the part of a model's state graph in which hangs are looked for.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// node stands for all states with one fingerprint. State is one of them, and has a real run if isWithin is set.
type node struct {
	State
	edges      []edge
	waiting    []*node // those with a step to this node, which go on if it does
	depth      int32
	isWithin   bool // it was reached within the bounds
	isExpanded bool
	goesOn     bool // a run without faults leads to a goal
}

type edge struct {
	to       *node // nil if the step changes nothing
	action   int32
	isFault  bool
	isBeyond bool // a bound or a constraint excludes it
}

// goalGraph expands nodes on demand, and keeps track of those from which a goal can be reached. It is the sink of its
// worker.
type goalGraph struct {
	machine.Ignore
	machine *machine.Machine
	worker  machine.Worker
	kinds   []machine.EventKind // by action
	mustEnd bool                // only the states in which the model may end are goals
	nodes   map[uint64]*node
	// reached, unless it is nil, is called with each node when it is first reached within the bounds.
	reached func(*node)
	// hasEnded reports that the model ends in some node within the bounds. A module that stutters beside work only waits.
	hasEnded bool

	from    *node // that is being expanded
	edges   []edge
	isGoal  bool
	mayEnd  bool
	encoded []byte
}

func newGoalGraph(m *machine.Machine, mustEnd bool) *goalGraph {
	g := &goalGraph{machine: m, worker: m.NewWorker(), kinds: KindsOf(m), mustEnd: mustEnd, nodes: map[uint64]*node{}}
	g.worker.Keep(true)
	return g
}

// current returns the node of the worker's current state. If arrival is not nil, it is how that state was reached
// within the bounds.
func (g *goalGraph) current(fingerprint uint64, arrival *State) *node {
	n := g.nodes[fingerprint]
	if n == nil {
		n = new(node)
		g.nodes[fingerprint] = n
	}
	arrives := arrival != nil && !n.isWithin && !n.isExpanded
	if n.Raw == nil || arrives {
		g.encoded = g.worker.EncodeRaw(g.encoded[:0])
		n.Raw = append([]byte{}, g.encoded...)
	}
	if arrives {
		n.isWithin, n.Before, n.Step = true, arrival.Before, arrival.Step
		if arrival.Before != nil {
			n.depth = g.from.depth + 1
		}
		if g.reached != nil {
			g.reached(n)
		}
	}
	return n
}

func (g *goalGraph) restore(raw []byte) *node {
	g.worker.Restore(raw)
	return g.current(g.worker.Fingerprint(), nil)
}

// initial returns the nodes of at most so many initial states.
func (g *goalGraph) initial(most int) (all []*node) {
	g.reached = func(n *node) { all = append(all, n) }
	defer func() { g.reached = nil }()
	g.worker.Initial(func() {
		if g.worker.Within(false) < 0 {
			g.current(g.worker.Fingerprint(), &State{})
		}
		if len(all) == most {
			g.worker.Enough()
		}
	})
	return all
}

// expand finds the steps from a node, unless they are known.
func (g *goalGraph) expand(n *node) {
	if n.isExpanded {
		return
	}
	g.from, g.edges, g.isGoal, g.mayEnd, n.isExpanded = n, g.edges[:0], false, false, true
	g.takeSteps()
	works := func(e edge) bool { return e.to != nil && IsWork(g.kinds[e.action]) }
	if g.mayEnd && n.isWithin && (g.machine.Interpreted == nil || !slices.ContainsFunc(g.edges, works)) {
		g.hasEnded = true
	}
	if in := g.machine.Interpreted; in != nil && !in.SaysEnds { // such a module may come to rest anywhere
		g.isGoal = g.isGoal || !slices.ContainsFunc(g.edges, func(e edge) bool { return e.to != nil })
	}
	n.edges = slices.Clone(g.edges)
	for _, e := range n.edges {
		switch {
		case e.isFault || e.to == nil:
		case e.to.goesOn:
			g.isGoal = true
		default:
			e.to.waiting = append(e.to.waiting, n)
		}
	}
	if g.isGoal {
		markGoesOn(n)
	}
}

func (g *goalGraph) takeSteps() {
	// The model's code may fail in a state beyond the bounds. Nothing is then known, so the model is not accused.
	defer func() { g.isGoal = recover() != nil || g.isGoal }()
	if g.worker.LoadRaw(g.from.Raw); g.worker.Terminal(false) {
		g.isGoal, g.mayEnd = true, g.machine.Interpreted == nil // for a module it is a lenient guess
	}
	if g.mustEnd || !g.isGoal {
		g.worker.Expand(g, false)
	}
	for k, e := range g.edges {
		g.edges[k].isFault = e.isFault && !g.reportsLoss(e)
	}
}

// reportsLoss reports whether a step loses a message and answers it, as a refused connection does. The sender is sure
// to get such an error, so it is a way out of a hang.
func (g *goalGraph) reportsLoss(e edge) bool {
	if e.to == nil || g.machine.Actions[e.action].Environment != machine.Loss {
		return false
	}
	if kind := machine.ChannelOf(g.machine, int(e.action)); kind == 0 || kind == steps.GrowingSet {
		return false
	}
	inFlight := func(n *node) int {
		g.worker.LoadRaw(n.Raw)
		mail := machine.NewMail(g.worker)
		mail.Read()
		return mail.Len()
	}
	return inFlight(e.to) >= inFlight(g.from)
}

func markGoesOn(n *node) {
	for stack := []*node{n}; len(stack) > 0; {
		n, stack = stack[len(stack)-1], stack[:len(stack)-1]
		n.goesOn, n.waiting, stack = true, nil, append(stack, n.waiting...)
	}
}

// Successor implements machine.Sink.
func (g *goalGraph) Successor(id machine.Instance, fingerprint uint64) {
	if in := g.machine.Interpreted; in != nil && slices.Contains(in.Endings, id.Action()) && !g.worker.Moves() {
		g.isGoal, g.mayEnd = true, true
	}
	g.add(id, IsWork(g.kindOf(id)), fingerprint)
}

// Cut implements machine.Sink. A module's formulas need not be defined beyond its constraints, so it is taken to go on.
func (g *goalGraph) Cut(id machine.Instance, _ int) {
	if g.machine.Interpreted != nil {
		g.isGoal = true
		return
	}
	g.add(id, IsWork(g.kindOf(id)), beyondBounds)
}

// Refused implements machine.Sink. A refused request shows that the system would serve more of them.
func (g *goalGraph) Refused(id machine.Instance, _ int) {
	switch kind := g.kindOf(id); {
	case kind != "" && kind != machine.Timeout && kind != machine.Request:
	case machine.HasPanicked(g.worker):
		g.isGoal = true
	default:
		g.add(id, kind == machine.Request, beyondBounds)
	}
}

func (g *goalGraph) kindOf(id machine.Instance) machine.EventKind { return g.kinds[id.Action()] }

// beyondBounds takes the place of the fingerprint for a step that a bound or a constraint excludes.
const beyondBounds = 0

// add notes the step to the worker's current state.
func (g *goalGraph) add(id machine.Instance, isWork bool, fingerprint uint64) {
	e := edge{action: int32(id.Action()), isFault: g.kindOf(id).IsFault(), isBeyond: fingerprint == beyondBounds}
	switch {
	case !g.worker.Moves():
	case !g.mustEnd && (isWork || g.isGoal):
		g.isGoal = true
		return
	case e.isBeyond:
		e.to = g.current(g.worker.Fingerprint(), nil)
	case !g.from.isWithin:
		e.to = g.current(fingerprint, nil)
	default:
		e.to = g.current(fingerprint, &State{Before: &g.from.State, Step: id})
	}
	g.edges = append(g.edges, e)
}
