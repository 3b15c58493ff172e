package drive

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// node is a state of the model.
type node struct {
	state    string
	expanded bool
	moves    []*move
	rests    []rest        // where automatic actions lead from here; nil until that is needed
	want     reflect.Value // see views.want

	via   *edge // the last edge of a shortest route from the root: see graph.routes
	depth int   // of that route
}

// move is a call in a state.
type move struct {
	from     *node
	call     *call
	edges    []*edge // its outcomes
	refusal  bool    // the model does not enable it; its only edge is a loop
	excluded bool    // it may lead beyond a bound of the model, and has no edges
}

// edge is a transition: an outcome of a move.
type edge struct {
	move *move
	to   *node
	hops []hop // the step of the call, unless it is Init or refused, and then the automatic ones

	rank     int  // edges of lower rank are tried first
	seen     bool // it has agreed with a step of the system
	possible bool // it has agreed with the rest of that behaviour too
	covered  bool // the system has taken it
	misses   int  // how often the system has taken another
}

// hop is a step of the model. It leads to nil if a bound or a constraint excludes it.
type hop struct {
	from, to *node
	step     machine.Instance
}

// rest is a state in which no automatic action is enabled, with the steps that lead there. Its node may be nil, as
// that of a hop.
type rest struct {
	node *node
	hops []hop
}

// graph is the part of a model's state graph that has been built. The moves of its root start the system.
type graph struct {
	machine.Ignore
	calls
	worker   machine.Worker
	handlers []*handler // by action
	init     *handler

	root     *node
	nodes    map[string]*node
	edges    []*edge
	partial  bool // edges are missing
	excluded int  // moves

	current *node // in which the model's code is running, or nil
	hops    []hop // from there
}

func newGraph(m *machine.Model, c *Config) (*graph, error) {
	own := *m
	own.Properties, own.Fairness = nil, nil
	compiled, err := own.Compile(machine.CompileOptions{Every: true})
	if err != nil {
		return nil, err
	}
	g := &graph{
		worker: compiled.NewWorker(), init: &handler{name: "Init"}, root: &node{expanded: true},
		nodes: map[string]*node{},
		calls: calls{
			model:    &model{Model: &own, states: compiled.NewInterpreter()},
			labelled: map[string]*call{}, byValue: map[string]*call{},
		},
	}
	g.worker.Keep(true)
	if own.Interpreted != nil {
		g.model.viewer, _ = own.Interpreted.NewSession().(argumentViewer)
	}
	if c.Init != nil {
		if g.init, err = newHandler("Init", c.Init, c.System); err != nil {
			return nil, err
		}
		if len(g.init.params) != 1 {
			return nil, fmt.Errorf("the driver's Init is %T; expected a function of the system and a state", c.Init)
		}
	}
	g.handlers, err = bind(own.Actions, c)
	return g, err
}

// aborted is the value of a panic that ends the test with an error.
type aborted struct{ error }

func abort(format string, args ...any) { panic(aborted{fmt.Errorf(format, args...)}) }

// catch turns an abort, or a panic of the model's code, into an error.
func (g *graph) catch(err *error) {
	switch cause := recover().(type) {
	case nil:
	case aborted:
		*err = cause.error
	default:
		if g.current == nil {
			panic(cause)
		}
		failed, ok := cause.(error)
		if !ok {
			failed = fmt.Errorf("%v", cause)
		}
		*err = fmt.Errorf("the model fails in %s: %w; checktest.Run shows the behaviour", g.worker.Where(), failed)
	}
}

// node returns the node of the worker's current state.
func (g *graph) node() *node {
	state := string(g.worker.EncodeRaw(nil))
	if g.nodes[state] == nil {
		g.nodes[state] = &node{state: state}
	}
	return g.nodes[state]
}

// Successor implements machine.Sink.
func (g *graph) Successor(step machine.Instance, _ uint64) {
	if g.handlers[step.Action()].mode != Skip {
		g.hops = append(g.hops, hop{g.current, g.node(), step})
	}
}

// Cut implements machine.Sink.
func (g *graph) Cut(step machine.Instance, _ int) { g.hops = append(g.hops, hop{g.current, nil, step}) }

// Refused implements machine.Sink.
func (g *graph) Refused(step machine.Instance, bound int) { g.Cut(step, bound) }

// successors returns the steps from a state of the actions that have the mode, and leaves that state loaded.
func (g *graph) successors(n *node, mode Mode) []hop {
	g.current, g.hops = n, nil
	g.worker.LoadRaw([]byte(n.state))
	g.worker.Expand(g, true) // strictly, or a fault of the model would look like one of the system
	g.current = nil
	return slices.DeleteFunc(g.hops, func(h hop) bool { return g.handlers[h.step.Action()].mode != mode })
}

// Limits on the numbers of initial states, and of the states that automatic actions lead to from one.
const (
	maxInitial   = 100_000
	maxAutomatic = 10_000
)

// settle returns the states in which the automatic actions can end.
func (g *graph) settle(n *node) []rest {
	if n == nil || !slices.ContainsFunc(g.handlers, func(h *handler) bool { return h.mode == Automatic }) {
		return []rest{{node: n}}
	}
	if n.rests != nil {
		return n.rests
	}
	queue, seen := []rest{{node: n}}, map[*node]bool{n: true}
	for ; len(queue) > 0 && len(seen) <= maxAutomatic; queue = queue[1:] {
		at, moves := queue[0], false
		if at.node != nil {
			for _, h := range g.successors(at.node, Automatic) {
				moves = moves || h.to != at.node
				if !seen[h.to] {
					seen[h.to] = true
					queue = append(queue, rest{h.to, append(slices.Clip(at.hops), h)})
				}
			}
		}
		if !moves {
			n.rests = append(n.rests, at)
		}
	}
	if len(queue) > 0 || n.rests == nil {
		abort("the automatic actions do not come to an end from the state %v", g.model.shown(n.state))
	}
	return n.rests
}

// outcome is a state that a call leads to, by at most one step, before any automatic ones.
type outcome struct {
	call *call
	rest
}

// connect gives a node its moves.
func (g *graph) connect(n *node, outcomes []outcome) {
	type target struct {
		call *call
		node *node
	}
	moves, known := map[*call]*move{}, map[target]bool{}
	for _, o := range outcomes {
		m := moves[o.call]
		if m == nil {
			m = &move{from: n, call: o.call}
			moves[o.call], n.moves = m, append(n.moves, m)
		}
		for _, r := range g.settle(o.node) {
			m.excluded = m.excluded || r.node == nil
			if !known[target{o.call, r.node}] {
				known[target{o.call, r.node}] = true
				m.edges = append(m.edges, &edge{move: m, to: r.node, hops: slices.Concat(o.hops, r.hops)})
			}
		}
	}
	for _, m := range n.moves {
		if m.excluded {
			m.edges = nil
			g.excluded++
		}
		g.edges = append(g.edges, m.edges...)
	}
}

// expand returns the moves of a node, which it finds if necessary.
func (g *graph) expand(n *node) []*move {
	if n.expanded {
		return n.moves
	}
	n.expanded = true
	var outcomes []outcome
	for _, h := range g.successors(n, 0) {
		a := h.step.Action()
		c := g.of(g.handlers[a], g.model.Actions[a].Name, g.worker.Args(h.step))
		outcomes = append(outcomes, outcome{c, rest{h.to, []hop{h}}})
	}
	g.connect(n, outcomes)
	return n.moves
}

// move returns what a call does in a state, or nil if it must not be made there.
func (g *graph) move(n *node, c *call) *move {
	for _, m := range g.expand(n) {
		if m.call == c && m.excluded {
			return nil
		} else if m.call == c {
			return m
		}
	}
	if !c.handler.refuses || n == g.root {
		return nil
	}
	m := &move{from: n, call: c, refusal: true}
	m.edges = []*edge{{move: m, to: n}}
	n.moves, g.edges = append(n.moves, m), append(g.edges, m.edges...)
	return m
}

// begin gives the root its moves: one for each initial state if the driver can set it, and otherwise one for all.
func (g *graph) begin() {
	var outcomes []outcome
	seen := map[*node]bool{}
	g.current = g.root
	g.worker.Initial(func() {
		if g.worker.Within(false) >= 0 || seen[g.node()] {
			return
		}
		if len(seen) == maxInitial {
			abort("the model has more than %d initial states; use smaller constants", maxInitial)
		}
		n := g.node()
		seen[n] = true
		if g.init.fn.IsValid() || len(g.all) == 0 {
			g.add(&call{handler: g.init, args: []any{n}}, g.init.name)
		}
		outcomes = append(outcomes, outcome{g.all[len(g.all)-1], rest{node: n}})
	})
	g.current = nil
	g.connect(g.root, outcomes)
	if len(g.edges) == 0 {
		abort("the model has no initial state within its bounds")
	}
}

// Limits of explore.
const (
	minEdges   = 100_000
	walks      = 200
	walkLength = 200
)

// explore builds the graph in breadth-first order. If it is too large, random walks add deeper parts.
func (g *graph) explore(c *Config) {
	g.begin()
	limit := max(minEdges, 2*c.Budget)
	k := 0
	for ; k < len(g.edges) && len(g.edges) < limit && !c.late(); k++ {
		g.expand(g.edges[k].to)
	}
	g.partial = slices.ContainsFunc(g.edges[k:], func(e *edge) bool { return !e.to.expanded })
	random := rand.New(rand.NewPCG(c.Seed, 1))
	for w := 0; g.partial && w < walks && len(g.edges) < 2*limit && !c.late(); w++ {
		n, weights := g.root, weights{}
		for range walkLength {
			m := weights.pick(random, g.expand(n))
			if m == nil {
				break
			}
			n = m.edges[random.IntN(len(m.edges))].to
		}
	}
	g.addRefusals(len(g.edges) + limit)
}

// addRefusals adds the calls that states do not enable, up to a limit on the number of edges. These are calls that
// other states enable, and those with any values of a fixed domain.
func (g *graph) addRefusals(limit int) {
	for a, action := range g.model.Actions {
		if !g.handlers[a].refuses || !action.Fixed {
			continue
		}
		params := action.Params()
		for k := range params.Load(nil) {
			g.of(g.handlers[a], action.Name, params.Args(k))
		}
	}
	refusable := slices.DeleteFunc(slices.Clone(g.all), func(c *call) bool { return !c.handler.refuses })
	for _, n := range g.routes(func(*edge) bool { return true }) {
		if len(g.edges) > limit {
			g.partial = true
			return
		}
		for k := 0; n.expanded && k < len(refusable); k++ {
			g.move(n, refusable[k])
		}
	}
}

// routes finds a shortest route to each node over the edges that are usable, and returns the nodes that have one,
// nearest first.
func (g *graph) routes(usable func(*edge) bool) []*node {
	for _, e := range g.edges {
		e.to.via = nil
	}
	reached := []*node{g.root}
	for k := 0; k < len(reached); k++ {
		for _, m := range reached[k].moves {
			for _, e := range m.edges {
				if e.to.via == nil && usable(e) {
					e.to.via, e.to.depth = e, reached[k].depth+1
					reached = append(reached, e.to)
				}
			}
		}
	}
	return reached
}

// route returns the edges from the root to the end of e, or nil if routes has found none.
func (g *graph) route(e *edge) (path []*edge) {
	for ; e != nil; e = e.move.from.via {
		path = append(path, e)
		if e.move.from == g.root {
			slices.Reverse(path)
			return path
		}
	}
	return nil
}

// weights makes one random walk favour some functions of the driver, so that walks reach states that need many steps of
// one kind.
type weights map[*handler]float64

// pick returns a random move that has an outcome, or nil.
func (w weights) pick(random *rand.Rand, moves []*move) (picked *move) {
	const refusalWeight = 0.05
	total := 0.0
	for _, m := range moves {
		h := m.call.handler
		if w[h] == 0 {
			w[h] = float64(int(1) << random.IntN(5))
		}
		weight := w[h]
		if m.excluded {
			continue
		} else if m.refusal {
			weight *= refusalWeight
		}
		total += weight
		if random.Float64()*total <= weight {
			picked = m
		}
	}
	return picked
}
