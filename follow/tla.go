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
		if tied := g.ties[node]; tied != "" && len(t.Nodes) > 0 && !slices.Contains(t.Nodes, tied) {
			continue
		}
		if line := g.usurps(node, l, t); line != nil {
			if g.stranger == nil || line.Number < g.stranger.Number {
				g.stranger = line
			}
			continue
		}
		t.Node = node
		g.add(l, t)
	}
}

// usage is how a log uses the names of a module's nodes.
type usage struct {
	mentioned, writes map[string]bool     // by node: it occurs anywhere, and it is the node of a line
	first             map[[2]string]*Line // by node and action
}

func newUsage(names *Names, log *Log) usage {
	u := usage{map[string]bool{}, map[string]bool{}, map[[2]string]*Line{}}
	for _, line := range slices.Backward(log.Lines) {
		node := names.in(line.Node)
		u.mentioned[node], u.writes[node], u.first[[2]string{node, line.Kinds[0].Action}] = true, true, line
		for _, fact := range line.Facts {
			for _, word := range loggedWords(fact.Value) {
				u.mentioned[word] = u.mentioned[word] || !number.MatchString(word)
			}
		}
	}
	return u
}

// usurps returns a line of a node that the module lacks, if taking a step would make it stand for a node that the log
// also mentions. It may still act on that node as a process of another kind, such as a server. That is ruled out if the
// module's nodes log the same action, or if the step changes the variables of a node that logs nothing itself.
func (g *locals) usurps(node string, l *local, t *machine.Taken) *Line {
	action := g.m.Actions[t.Action].Name
	line := g.usage.first[[2]string{node, action}]
	if line == nil || node == "" || !slices.Contains(g.foreign, node) {
		return nil
	}
	peer := slices.ContainsFunc(g.names.nodes, func(n string) bool { return g.usage.first[[2]string{n, action}] != nil })
	for _, other := range t.Nodes {
		if g.usage.mentioned[other] && (peer || !g.usage.writes[other] && g.changes(other, l.state, string(t.State))) {
			return line
		}
	}
	return nil
}

// changes reports whether a node's own variables differ in two states.
func (g *locals) changes(node, from, to string) bool {
	s := g.m.NewStepper(false) // that of the search is in the middle of a step
	own := func(state string) (texts []string) {
		s.Load(state)
		for _, f := range s.Variables(node) {
			if v, ok := f.Value.At(node); ok {
				texts = append(texts, v.String())
			}
		}
		return texts
	}
	return !slices.Equal(own(from), own(to))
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
