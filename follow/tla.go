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

// adoptModuleNames makes the log's names of nodes stand for themselves, unless the log numbers nodes that the module
// calls otherwise. It returns the nodes of the log that the module does not have.
func adoptModuleNames(names *Names, log *Log) (foreign []string) {
	isOwn := func(l *Line) bool { return slices.Contains(names.nodes, l.Node) }
	allOwn := !slices.ContainsFunc(log.Lines, func(l *Line) bool { return l.Node != "" && !isOwn(l) })
	fromZero := names.first == 0 && !slices.Contains(names.nodes, "0") && names.prefix == ""
	if allOwn || len(names.others) > 0 || !fromZero && slices.ContainsFunc(log.Lines, isOwn) {
		names.kinds = true
	}
	for _, line := range log.Lines {
		if node := names.in(line.Node); !slices.Contains(names.nodes, node) && !slices.Contains(foreign, node) {
			foreign = append(foreign, node)
		}
	}
	return foreign
}

// addForEachNode adds a step once for each node that may have logged it: a module does not say who takes a step. These
// are the nodes among its arguments, or all if there are none, and the nodes that only the log has.
func (g *locals) addForEachNode(l *local, t *machine.Taken) {
	nodes := t.Nodes
	if len(nodes) == 0 {
		nodes = g.names.nodes
	}
	if nodes = slices.Concat(nodes, g.foreign); len(nodes) == 0 {
		nodes = []string{""}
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
	case logged == v.Text:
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
