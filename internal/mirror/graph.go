package mirror

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/phase"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// graph is the state graph of one side. Node 0 is a root whose edges lead to the initial states; the others are
// numbered in breadth-first order.
type graph struct {
	machine.Ignore
	side    Side
	model   *machine.Model
	machine *machine.Machine
	worker  machine.Worker
	numbers []int // of the machine's properties, among the compared ones

	nodes  []node
	edges  []edge
	labels []label
	names  map[string]string // for people, by the text of a label
	// levels holds the end of each level of nodes, starting with that of the root. All levels but the last have been
	// expanded. Nodes and edges beyond them belong to a level that was not finished.
	levels []int32

	byState map[string]int32
	byLabel map[string]int32
	current int32  // the node that is being expanded
	steps   []step // from it
	broken  []step // steps from it that violate a property, each with that one
	buf     []byte
}

type node struct {
	state    string
	via      edge  // the first edge to this node, reversed
	end      int32 // of its edges, which start where those of the previous node end
	violated violations
	bounded  bool // a bound or a constraint excludes one of its steps
}

type edge struct{ label, to int32 }

// label describes a step as its own side does.
type label struct {
	action   int // initialAction for the edges of the root
	args     []string
	violated violations
}

const initialAction = -1

// violations is a set of numbers of compared properties, as increasing runes.
type violations string

func (v violations) with(property int) violations {
	all := append([]rune(string(v)), rune(property))
	slices.Sort(all)
	return violations(slices.Compact(all))
}

func (v violations) has(property int) bool { return strings.ContainsRune(string(v), rune(property)) }

type step struct {
	instance machine.Instance
	number   int32 // of a node or a property
}

// newGraph returns the graph that has only a root. It evaluates the properties that have a number.
func newGraph(side Side, m *machine.Model, numbers map[string]int) (*graph, error) {
	own := *m
	own.Properties, own.Fairness = nil, nil
	g := &graph{
		side: side, model: m, nodes: []node{{}}, levels: []int32{1}, byState: map[string]int32{}, byLabel: map[string]int32{},
		names: map[string]string{},
	}
	for _, p := range m.Properties {
		if p == nil {
			continue
		}
		if k, compared := numbers[p.Name]; compared {
			own.Properties, g.numbers = append(own.Properties, total(p)), append(g.numbers, k)
		}
	}
	var err error
	if g.machine, err = own.Compile(machine.CompileOptions{Every: true}); err != nil {
		return nil, err
	}
	g.worker = g.machine.NewWorker()
	g.worker.Keep(true)
	return g, nil
}

// depth returns the number of steps to the states of the last level.
func (g *graph) depth() int { return len(g.levels) - 2 }

func (g *graph) states() int { return int(g.levels[len(g.levels)-1]) - 1 }

// expanded returns the number of nodes whose edges count.
func (g *graph) expanded() int32 {
	if len(g.levels) == 1 {
		return 0
	}
	return g.levels[len(g.levels)-2]
}

func (g *graph) complete() bool { return int(g.expanded()) == g.states()+1 }

// from returns the edges of a node.
func (g *graph) from(n int32) []edge {
	switch {
	case n >= g.expanded():
		return nil
	case n == 0:
		return g.edges[:g.nodes[0].end]
	}
	return g.edges[g.nodes[n-1].end:g.nodes[n].end]
}

// progressEvery is the number of expanded states between two calls of Options.Progress.
const progressEvery = 1 << 10

// expand finds the edges of the last level, or returns why it could not.
func (g *graph) expand(ctx context.Context, opts *Options) (err error) {
	defer g.catch(&err)
	for n := g.expanded(); int(n) <= g.states(); n++ {
		if ctx.Err() != nil {
			return stopped(ctx)
		}
		known := len(g.nodes)
		if g.current = n; n == 0 {
			g.begin(opts.MaxStates)
		} else {
			g.successors()
		}
		g.nodes[n].end = int32(len(g.edges))
		if opts.MaxStates > 0 && len(g.nodes)-1 > opts.MaxStates {
			return limit.Reached("limit", count(opts.MaxStates, "state"))
		}
		for k := known; k < len(g.nodes); k++ {
			g.current = int32(k)
			g.worker.Restore([]byte(g.nodes[k].state))
			g.nodes[k].violated = g.violated(false)
		}
		if n%progressEvery == 0 {
			phase.Report(ctx, phase.Progress{Label: "comparing", Done: len(g.nodes) - 1, Unit: "states"})
		}
		if opts.Progress != nil && n%progressEvery == 0 {
			opts.Progress(max(g.depth(), 0), len(g.nodes)-1)
		}
	}
	return nil
}

func stopped(ctx context.Context) error {
	if ctx.Err() == nil {
		return nil
	}
	return limit.Cause(ctx)
}

// begin adds the initial states. It keeps at most one more than a positive limit.
func (g *graph) begin(limit int) {
	g.worker.Initial(func() {
		known := int32(len(g.nodes))
		if limit > 0 && int(known)-1 > limit || g.worker.Within(false) >= 0 {
			return
		}
		if to := g.node(); to == known {
			g.add(label{action: initialAction, violated: g.violated(true)}, to)
		}
	})
}

// violated evaluates on the worker's current state either the invariants or the properties of initial states.
func (g *graph) violated(initial bool) (v violations) {
	g.worker.CheckState(false, func(k int, _ error) {
		if p := &g.machine.Properties[k]; initial == (p.Initial || p.Kind == machine.KindRefinement) {
			v = v.with(g.numbers[k])
		}
	}, func(int) {})
	return v
}

func (g *graph) successors() {
	g.steps, g.broken = g.steps[:0], g.broken[:0]
	g.worker.LoadRaw([]byte(g.nodes[g.current].state))
	g.worker.Expand(g, false)
	for _, s := range g.steps {
		l := label{action: s.instance.Action()}
		for _, arg := range g.worker.Args(s.instance) {
			l.args = append(l.args, fmt.Sprint(arg))
		}
		for _, b := range g.broken {
			if b.instance == s.instance {
				l.violated = l.violated.with(int(b.number))
			}
		}
		known := len(g.labels)
		g.add(l, s.number)
		if len(g.labels) > known {
			text := g.text(int32(known))
			g.names[text] = machine.NameLabel(text, g.worker.Args(s.instance), codec.Naming{})
		}
	}
}

// Successor implements machine.Sink.
func (g *graph) Successor(instance machine.Instance, _ uint64) {
	if to := g.node(); to != g.current {
		g.steps = append(g.steps, step{instance, to})
	}
}

// Cut implements machine.Sink.
func (g *graph) Cut(machine.Instance, int) { g.nodes[g.current].bounded = true }

// Refused implements machine.Sink.
func (g *graph) Refused(machine.Instance, int) { g.nodes[g.current].bounded = true }

// Violated implements machine.Sink.
func (g *graph) Violated(instance machine.Instance, property int, _ error) {
	g.broken = append(g.broken, step{instance, int32(g.numbers[property])})
}

// node returns the number of the worker's current state, which it adds if it is new.
func (g *graph) node() int32 {
	g.buf = g.worker.EncodeRaw(g.buf[:0])
	n, known := g.byState[string(g.buf)]
	if !known {
		state := string(g.buf)
		n = int32(len(g.nodes))
		g.byState[state], g.nodes = n, append(g.nodes, node{state: state, via: edge{label: -1}})
	}
	return n
}

// add adds an edge from the current node.
func (g *graph) add(l label, to int32) {
	g.buf = append(append(g.buf[:0], byte(l.action>>8), byte(l.action), byte(len(l.violated))), l.violated...)
	for _, arg := range l.args {
		g.buf = append(append(g.buf, arg...), 0)
	}
	k, known := g.byLabel[string(g.buf)]
	if !known {
		k = int32(len(g.labels))
		g.byLabel[string(g.buf)], g.labels = k, append(g.labels, l)
	}
	if g.edges = append(g.edges, edge{k, to}); g.nodes[to].via.label < 0 {
		g.nodes[to].via = edge{k, g.current}
	}
}

// text returns a label as traces print it.
func (g *graph) text(k int32) string {
	switch l := &g.labels[k]; {
	case l.action == initialAction:
		return "Init"
	case len(l.args) == 0:
		return g.machine.Actions[l.action].Name
	default:
		return g.machine.Actions[l.action].Name + "(" + strings.Join(l.args, ", ") + ")"
	}
}

// path returns the labels of a shortest behaviour to a node, starting with that of its initial state.
func (g *graph) path(n int32) (labels []string) {
	for ; n != 0; n = g.nodes[n].via.to {
		labels = append(labels, g.text(g.nodes[n].via.label))
	}
	slices.Reverse(labels)
	return labels
}

func (g *graph) view(n int32) machine.Value {
	g.worker.LoadRaw([]byte(g.nodes[n].state))
	return g.worker.State()
}

// Fault reports that the code of one side failed.
type Fault struct {
	Side  Side
	Where string   // the action or the other code that failed
	Path  []string // the behaviour that leads there; empty if no initial state was complete
	Err   error
}

func (f *Fault) Error() string {
	return fmt.Sprintf("the %s failed in %s%s: %v", f.Side, f.Where, after(f.Path), f.Err)
}

// Unwrap returns the cause.
func (f *Fault) Unwrap() error { return f.Err }

// after says where a behaviour ends, with a leading space.
func after(path []string) string {
	switch len(path) {
	case 0:
		return ""
	case 1:
		return " in an initial state"
	}
	return " after " + strings.Join(path[1:], "; ")
}

func (g *graph) catch(err *error) {
	if cause := recover(); cause != nil {
		*err = &Fault{g.side, g.worker.Where(), g.path(g.current), asError(cause)}
		g.worker = g.machine.NewWorker()
	}
}

func asError(cause any) error {
	if err, ok := cause.(error); ok {
		return err
	}
	return fmt.Errorf("%v", cause)
}
