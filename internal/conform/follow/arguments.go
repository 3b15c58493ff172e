package follow

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// This file relates a log to the arguments of steps. A model whose nodes are strings does not say which node takes a
// step, so the names among the arguments stand in for that.

var argumentWords = regexp.MustCompile(`[^\s,(){}\[\]<>"=]+`)

// arguments returns the words among the arguments in the label of a step.
func arguments(label string) []string {
	_, list, _ := strings.Cut(label, "(")
	return argumentWords.FindAllString(list, -1)
}

// unowned returns the arguments of a step of a Go model that has no node, and nil for any other step.
func (g *locals) unowned(m *move) []string {
	if m.args == nil && m.node == "" && g.m.Interpreted == nil {
		m.args = arguments(m.label)
	}
	return m.args
}

// instances returns the labels of the enabled and of the disabled steps of an action in a state.
func (g *locals) instances(l *local, action int) (enabled, disabled []string) {
	g.expand(l)
	for _, m := range slices.Concat(l.moves, l.sends) {
		if m.action == action {
			enabled = append(enabled, m.label)
		}
	}
	g.s.Load(l.state)
	g.s.Disabled(action, "", func(label string, _ machine.WhyNot) {
		if g.poll(); !slices.Contains(enabled, label) {
			disabled = append(disabled, label)
		}
	})
	return enabled, disabled
}

// isLogNode reports whether an argument is the name of a node in the log. A number may as well be an amount.
func (g *locals) isLogNode(argument string) bool {
	return g.logNodes[argument] && !number.MatchString(argument)
}

// byArgument reports whether the action of a step has nodes of the log among its arguments. For a TLA+ module,
// only the agent counts.
func (g *locals) byArgument(m *move) bool {
	is, known := g.nodeArguments[m.action]
	if !known {
		enabled, disabled := g.instances(m.from, m.action)
		is = slices.ContainsFunc(slices.Concat(enabled, disabled), func(label string) bool {
			if g.m.Interpreted != nil {
				return slices.Contains(arguments(label), g.usage.agent)
			}
			return slices.ContainsFunc(arguments(label), g.isLogNode)
		})
		g.nodeArguments[m.action] = is
	}
	return is
}

// isAbout reports whether a step of a process of another kind, such as a coordinator, concerns one node: that is its
// only argument, or the sender of its message. A log may name that node instead of the process.
func (g *locals) isAbout(m *move, node string) bool {
	if m.node == "" || g.s.Local || g.m.Interpreted != nil ||
		slices.Contains(g.names.nodes, m.node) || !slices.Contains(g.names.nodes, node) {
		return false
	}
	if !strings.HasSuffix(m.label, "("+node+")") && g.received(m)["from"] != node {
		return false
	}
	enabled, disabled := g.instances(m.from, m.action) // the node must not be one that takes this action itself
	return !slices.ContainsFunc(slices.Concat(enabled, disabled), func(label string) bool {
		return strings.Contains(label, "->"+node)
	})
}

// serves reports whether a node of a TLA+ module acts for others in a step: it is never an argument of that action.
func (g *locals) serves(name string, m *move) bool {
	if name == "" || name != g.usage.agent || len(m.among) == 0 || !slices.Contains(g.names.nodes, name) {
		return false
	}
	return !g.byArgument(m)
}

// mayTake reports whether the node of a line may be the one that takes a step.
func (g *locals) mayTake(line *Line, m *move) bool {
	if g.named && line.Node != "" && line.Node != g.usage.agent && strings.Contains(m.label, "(") {
		return slices.Contains(arguments(m.label), line.Node)
	}
	if g.names.cast.is(line.Node, anyNode) || g.m.Interpreted != nil && m.node == "" {
		return true
	}
	if g.m.Interpreted != nil && (g.names.cast.is(line.Node, outsider) || g.serves(line.Node, m)) {
		alone := len(g.usage.loggers[g.m.Actions[m.action].Name]) == 1
		return alone && (len(m.among) == 0 || line.Node == g.usage.agent)
	}
	if line.Node == "" || m.node == g.names.in(line.Node) || g.isAbout(m, g.names.in(line.Node)) {
		return true
	}
	return m.node == "" && g.m.Interpreted == nil && (slices.Contains(g.unowned(m), line.Node) || !g.byArgument(m))
}

// mustTake reports whether a step is certainly one that the node would log. A step without a node counts for its first
// argument, and a message for both of its ends if the log has both.
func (g *locals) mustTake(node string, m *move) bool {
	if g.names.cast.is(node, anyNode) {
		return g.m.Interpreted != nil && len(m.among) == 0
	}
	if m.node == node || g.isAbout(m, node) || g.m.Interpreted != nil && !slices.Contains(g.names.nodes, node) {
		return true
	}
	if m.node != "" || g.m.Interpreted != nil {
		return false
	}
	args := g.unowned(m)
	switch {
	case !g.byArgument(m):
		return true
	case !slices.Contains(args, node):
		return false
	case strings.Contains(m.label, "("+node):
		return args[0] == node
	}
	return slices.ContainsFunc(args, func(other string) bool { return other != node && g.isLogNode(other) })
}

// shows reports whether a variable has a logged value in a state before or after a step. For a step without a node,
// the value may be that of a map at one of its arguments.
func (g *locals) shows(m *move, l *local, fact Fact) bool {
	if g.loose && slices.ContainsFunc(g.names.nodes, func(node string) bool { return g.holds(l, fact, node) }) {
		return true
	}
	if strings.Contains(fact.Value, `{"`) || isStructure(fact.Value) {
		return g.showsObject(m, l, fact)
	}
	keys := g.unowned(m)
	if m.node == "" && g.m.Interpreted != nil { // whose nodes were not recognised
		keys = arguments(m.label)
	}
	return g.holds(l, fact, m.node) ||
		slices.ContainsFunc(keys, func(key string) bool { return g.holds(l, fact, key) })
}

// misnamed returns an action of a module without recognised nodes whose steps have nodes of the log as arguments, but
// not the nodes of their own lines at one position. It returns "" if there is none.
func (r *Result) misnamed() string {
	if r.f.m.Interpreted == nil || len(r.f.names.nodes) > 0 {
		return ""
	}
	positions, concerned := map[int]uint64{}, map[int]bool{} // by action: the positions that are ruled out
	for _, s := range r.logged() {
		if s.line.Node == "" || s.line.Node == r.f.usage.agent {
			continue
		}
		args, own := arguments(s.label), uint64(0)
		for k, arg := range args {
			if arg == s.line.Node {
				own |= 1 << k
			}
		}
		positions[s.action] |= ^own
		concerned[s.action] = concerned[s.action] || slices.ContainsFunc(args, r.f.isLogNode)
		if concerned[s.action] && positions[s.action] == math.MaxUint64 {
			return r.f.m.Actions[s.action].Name
		}
	}
	return ""
}

// byArguments replaces a misnamed answer by one in which each step has the node of its line, or makes it undecided.
func byArguments(a *Answer, search func(*Log) (*Answer, error)) *Answer {
	log := *a.Log
	log.named = true
	log.refill()
	if b, err := search(&log); err == nil && b.valid() && b.misnamed() == "" {
		return b
	}
	a.Undecided, a.doubted = `no behaviour was found in which "node" is the same argument of `+a.misnamed()+
		" on all lines; for a definite answer, declare the nodes as a CONSTANT", true
	return a
}
