package follow

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// local is a state of one node, or of all nodes if they depend on each other by more than messages.
type local struct {
	number int
	node   int // in locals.nodes
	state  string
	moves  []*move          // steps to other states
	sends  []*move          // steps that do nothing but send, a few for each message that they can send
	likes  map[int]int      // by message: how many of sends receive a message and send only this one
	takes  set              // the messages that it can receive
	by     set              // the actions that have led to it
	from   map[int][]*local // by message: the states in which receiving it has led to this one
	known  int              // how many of the messages to the node have been tried
	values map[holder]any   // of variables
	holds  map[holding]bool
	keys   map[holding]int // see locals.knownKeys

	likeness map[*Line]*likeness
}

// move is a step of a node.
type move struct {
	label    string // empty if it receives a message
	action   int
	node     string
	received int // or -1
	sent     []int
	from, to *local
	parts    []*move           // the model's further steps, if one step of the system receives a batch
	idle     bool              // this is no step of the model: nothing happens
	bound    bool              // a bound of the model refuses it
	limit    string            // the name of that bound
	among    []string          // of a TLA+ module: the nodes among its arguments
	args     []string          // see locals.unowned
	told     *bool             // the log tells all steps of its kind: see locals.tells
	fields   map[string]string // the values in its label, if it receives no message; nil until they are needed
}

// locals are the states of nodes that were found, and the steps from them. Each is computed once.
type locals struct {
	m        *machine.Machine
	s        *machine.Stepper
	names    *Names
	nodes    []string // the model's; a single "" if they depend on each other by more than messages
	usage    usage
	loose    bool // some name may be any node
	tellers  map[teller]bool
	handlers []int // the actions that receive messages, if nodes are followed one by one
	others   []int
	all      []map[string]*local // by node and state
	states   int                 // how many there are
	to       [][]int             // the messages to each node
	noted    set                 // the messages in to
	fields   []map[string]string
	hearings map[*Line]*hearing
	types    []string           // of messages
	alike    map[[2]string]bool // values of the log and of the model: see locals.same
	named    bool               // see Log.named
	numbers  int                // counts the numbers that were taken for any name
	numbered map[string]bool    // the keys that had such numbers
	answered bool               // look for steps whose answers are as a line says, which takes longer
	closed   bool               // no more messages are found, so that the steps from a state that was expanded are complete
	thinned  bool               // some steps that only send were not kept: see mostAlike
	batch    *catalog.Batch
	batched  map[batched][]int
	filed    []int  // by node: how many messages to it are in batched
	excess   string // what went beyond what the model can hold, if something did
	limits   limits
	polls    int // the number of calls to poll

	logNodes      map[string]bool   // the nodes that lines name
	nodeArguments map[int]bool      // by action: see locals.byArgument
	readings      map[field]reading // see Log.readings
	anyCase       bool              // see Log.anyCase
	raft          bool              // see Log.raft
	hidden        []string          // the variables that are not compared
	perKey        bool              // each key of an event has its own reading
}

func newLocals(m *machine.Machine, log *Log, names *Names, apart bool, told telling) *locals {
	g := &locals{m: m, s: m.NewStepper(apart), names: names, tellers: map[teller]bool{}, alike: map[[2]string]bool{}, hearings: map[*Line]*hearing{}, batch: log.batch, batched: map[batched][]int{}}
	g.numbered, g.named = map[string]bool{}, log.named
	g.limits, g.readings, g.logNodes, g.nodeArguments = log.limits, log.readings, map[string]bool{}, map[int]bool{}
	g.anyCase, g.perKey, g.raft = log.anyCase, log.kinds != nil, log.raft
	if log.basic { // the Raft model for logs does not keep these as a server does
		g.hidden = []string{"nextIndex", "matchIndex", "restarts"}
	}
	for _, line := range log.Lines {
		g.logNodes[line.Node] = true
	}
	names.nodes, names.known = g.s.Nodes(func(name string) bool { return g.logNodes[name] }), map[string]string{}
	g.usage, names.cast, g.loose = newUsage(log), log.cast, log.cast.has(anyNode)
	if m.Interpreted != nil && log.cast == nil {
		names.cast = g.usage.obvious(names)
	}
	if g.nodes = []string{""}; g.s.Local {
		g.nodes = names.nodes
	}
	for range g.nodes {
		g.all = append(g.all, map[string]*local{})
	}
	g.to, g.filed = make([][]int, len(g.nodes)), make([]int, len(g.nodes))
	for a, info := range m.Actions {
		if info.Handler && g.s.Local {
			g.handlers = append(g.handlers, a)
		} else {
			g.others = append(g.others, a)
		}
	}
	g.hear(log, told)
	return g
}

// mostAlike is how many steps are kept that lead from a state to itself, receive a message, and send the same one.
const mostAlike = 512

// teller is a node of which the log tells all steps of a kind.
type teller struct {
	kind *Kind
	node string
}

// telling says which steps the search assumes to be in the log without exception.
type telling int

const (
	everywhere telling = iota // all steps of each kind that the log has, of all nodes
	byNode                    // all steps of each kind that the log has of a node, of that node
	nothing
)

// hear finds out which steps the log tells without exception, under an assumption.
func (g *locals) hear(log *Log, told telling) {
	if told == nothing {
		return
	}
	var all []string
	for _, line := range log.Lines {
		if node := g.names.in(line.Node); !slices.Contains(all, node) {
			all = append(all, node)
		}
	}
	for _, kind := range log.kinds {
		for _, node := range all {
			g.tellers[teller{kind, node}] = true
		}
	}
	for _, line := range log.Lines {
		nodes := all
		if told == byNode {
			nodes = []string{g.names.in(line.Node)}
		}
		for _, kind := range line.Kinds {
			for _, node := range nodes {
				if !kind.After {
					g.tellers[teller{kind, node}] = true
				}
			}
		}
	}
}

func (g *locals) action(k *Kind) int {
	return slices.IndexFunc(g.m.Actions, func(a machine.ActionInfo) bool { return a.Name == k.Action })
}

// part returns the position in nodes of the node that a line is about, 0 if all nodes are followed at once, or -1 if
// the line names none.
func (g *locals) part(line *Line) int {
	if !g.s.Local {
		return 0
	}
	return slices.Index(g.nodes, g.names.in(line.Node))
}

// at returns the state of a node with this encoding.
func (g *locals) at(node int, state []byte) *local {
	l := g.all[node][string(state)]
	if l == nil {
		l = &local{number: g.states, node: node, state: string(state), known: -1, values: map[holder]any{}, likeness: map[*Line]*likeness{}, holds: map[holding]bool{}, from: map[int][]*local{}, likes: map[int]int{}}
		g.all[node][l.state] = l
		g.states++
		g.spend(stateCost)
	}
	return l
}

// expand finds the steps from a state. Those that receive known messages come first: where several steps explain a
// line, one that a message has caused is the likeliest.
func (g *locals) expand(l *local) {
	g.poll()
	to := g.messagesTo(l.node)
	if l.known == len(to) || g.closed && l.known >= 0 {
		return
	}
	add := func(t *machine.Taken) { g.add(l, t) }
	if g.m.Interpreted != nil {
		add = func(t *machine.Taken) { g.addForEachNode(l, t) }
	}
	g.s.Load(l.state)
	for _, m := range to[max(0, l.known):] {
		g.poll()
		for _, a := range g.handlers {
			g.s.Receive(a, m, add)
		}
	}
	if l.known < 0 {
		for _, a := range g.others {
			g.s.Act(a, g.nodes[l.node], add)
		}
	}
	l.known = len(to)
}

func (g *locals) add(l *local, t *machine.Taken) {
	g.spend(moveCost)
	if t.Excess != "" {
		g.excess = t.Excess
		return
	}
	if t.Received >= 0 {
		l.takes.add(t.Received)
		if t.Still && len(t.Sent) == 1 && l.likes[t.Sent[0]] == mostAlike { // as of most messages that are old
			g.thinned = true
			return
		}
	}
	m := &move{label: t.Label, action: t.Action, node: t.Node, received: t.Received, sent: t.Sent, from: l, to: l, bound: t.Bound != ""}
	m.limit, m.among = t.Bound, t.Nodes
	if t.Still || string(t.State) == l.state {
		if m.received >= 0 && len(m.sent) == 1 {
			l.likes[m.sent[0]]++
		}
		l.sends = append(l.sends, m)
		return
	}
	m.to = g.led(l, t)
	if m.received >= 0 {
		m.to.from[m.received] = append(m.to.from[m.received], l)
	}
	l.moves = append(l.moves, m)
}

// led returns the state that a step leads to.
func (g *locals) led(from *local, t *machine.Taken) *local {
	to := g.at(from.node, t.State)
	to.by = to.by.with([]int{t.Action})
	return to
}

// tells reports whether the log tells all steps that are of a kind with this one.
func (g *locals) tells(m *move) bool {
	if m.told == nil {
		told := false
		for by := range g.tellers {
			told = told || g.action(by.kind) == m.action && g.mustTake(by.node, m) && g.fits(m, by.kind.Facts)
		}
		m.told = &told
	}
	return *m.told
}

// messagesTo lists the messages to a node that some behaviour of the others sends.
func (g *locals) messagesTo(node int) []int { return g.to[node] }

// note takes down that messages may be sent.
func (g *locals) note(messages []int) {
	for _, m := range messages {
		if !g.noted.has(m) {
			g.noted.add(m)
			to := slices.Index(g.nodes, g.s.Messages[m].To)
			g.to[to] = append(g.to[to], m)
		}
	}
}

// handles reports whether an action is for a message, as far as names say so: an action that is named after another
// type of message is not.
func (g *locals) handles(action, message int) bool {
	name := g.m.Actions[action].Name
	if strings.Contains(name, g.fieldsOf(message)["type"]) {
		return true
	}
	return !slices.ContainsFunc(g.types, func(of string) bool { return strings.Contains(name, of) })
}

// name returns the label of a step.
func (g *locals) name(m *move) string {
	if m.received < 0 {
		return m.label
	}
	return g.s.Name(m.action, m.received)
}

// holder is the variable of a node.
type holder struct{ name, node string }

// variable returns the value of a variable in a state.
func (g *locals) variable(l *local, name, node string) (machine.Value, bool) {
	key := holder{name, node}
	known, ok := l.values[key]
	if !ok {
		g.s.Load(l.state)
		if v, found := g.s.Variable(name, node); found && !slices.Contains(g.hidden, name) {
			known = v
		}
		l.values[key] = known
	}
	v, found := known.(machine.Value)
	return v, found
}
