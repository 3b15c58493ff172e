package follow

// This file holds what differs for a TLA+ module. Its nodes are only a guess, and its values are typed, so a log is
// matched by other rules than for a Go model.

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// addForEachNode adds a step once for each node that may have logged it: a module does not say who takes a step. That
// is the actor among its arguments, any of them if none is chosen, or any node if it has no such arguments.
func (g *locals) addForEachNode(l *local, t *machine.Taken) {
	nodes, action := t.Nodes, g.m.Actions[t.Action].Name
	switch {
	case len(g.names.nodes) == 0:
		nodes = []string{""}
	case len(nodes) == 0:
		nodes = g.names.nodes
	case len(nodes) > 1 && g.usage.loggers[action] != nil:
		g.usage.arity[action] = max(g.usage.arity[action], len(nodes))
		if k := min(g.names.cast.actors[action], len(nodes)-1); k != anyActor {
			nodes = nodes[k : k+1]
		}
	}
	for _, node := range nodes {
		t.Node = node
		g.add(l, t)
	}
}

// isValue reports whether a TLA+ value is the logged one, which is text or JSON. Strings and model values match with or
// without quotes, and sets in any order. An object may omit fields, and a number may be the size of a collection.
func (g *locals) isValue(v machine.Value, logged string) bool {
	logged = canonical(logged)
	var elems []json.RawMessage
	var fields map[string]json.RawMessage
	switch {
	case logged == v.Text, v.Kind == machine.AtomValue && g.mayBe(logged, v.Text):
		return true
	case v.Kind == machine.AtomValue:
		if text, ok := v.Atom.(string); ok {
			return text == logged || g.same(logged, text) || isNone(text) && isNone(logged)
		}
		return strings.EqualFold(logged, v.Text) || g.names.in(logged) == v.Text && slices.Contains(g.names.nodes, v.Text)
	case number.MatchString(logged):
		return logged == strconv.Itoa(len(v.Elems)+len(v.Fields))
	case json.Unmarshal([]byte(logged), &elems) == nil:
		return g.hasElements(v, elems)
	case json.Unmarshal([]byte(logged), &fields) == nil:
		agrees, shared := g.hasFields(v, fields)
		return agrees && (shared || len(fields)+len(v.Fields)+len(v.Elems) == 0)
	}
	return false
}

func isNone(text string) bool { return slices.Contains(none, strings.ToLower(text)) }
