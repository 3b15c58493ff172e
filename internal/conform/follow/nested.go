package follow

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// This file relates the keys of nested JSON objects to the parts of a variable.

// partOf returns the part of a value that a key of an object names, and the model's spelling if that differs by letter
// case.
func (g *locals) partOf(v machine.Value, object map[string]json.RawMessage, key string) (
	part machine.Value, respelt string, ok bool,
) {
	if part, ok = v.At(g.names.in(key)); ok {
		return part, "", true
	}
	if part, ok = v.At(key); ok && !slices.Contains(g.names.nodes, key) {
		return part, "", true
	}
	for _, f := range v.Fields {
		if f.Name != key && strings.EqualFold(f.Name, key) && object[f.Name] == nil {
			return f.Value, f.Name, true
		}
	}
	return part, "", false
}

// hasFields reports whether a value agrees with a JSON object in the fields that both have, and whether there is one.
func (g *locals) hasFields(v machine.Value, object map[string]json.RawMessage) (agrees, shared bool) {
	for key, logged := range object {
		part, respelt, ok := g.partOf(v, object, key)
		if g.names.cast.is(key, anyNode) {
			shared = true
			continue
		}
		if ok && (respelt == "" || g.anyCase) && !g.is(part, scalar(logged)) {
			return false, true
		}
		shared = shared || ok
	}
	return true, shared
}

// nestedKey is a key inside the value of a logged variable.
type nestedKey struct {
	path    string // such as pending.Amount
	respelt string // the model's spelling of its last part, if that differs by letter case
	known   bool   // the variable has it, in any letter case
}

// nestedKeys lists the keys inside a logged value, as they relate to the variable before and after a step.
func (g *locals) nestedKeys(m *move, fact Fact) []nestedKey {
	if !strings.Contains(fact.Value, "{") {
		return nil
	}
	var values []machine.Value
	for _, l := range []*local{m.from, m.to} {
		for _, node := range append([]string{m.node, ""}, g.unowned(m)...) {
			if v, ok := g.variable(l, fact.Name, node); ok {
				values = append(values, v)
			}
		}
	}
	return g.keysIn(fact, values)
}

// showsObject is like shows, for a value with objects. Keys that a variable lacks are not compared, so only those
// candidates count that have the most keys: a map before the step, or one of its elements, may have none.
func (g *locals) showsObject(m *move, l *local, fact Fact) bool {
	nodes, most := append([]string{m.node, ""}, g.unowned(m)...), 0
	for _, node := range nodes {
		most = max(most, g.knownKeys(m.from, fact, node), g.knownKeys(m.to, fact, node))
	}
	return slices.ContainsFunc(nodes, func(node string) bool {
		return g.knownKeys(l, fact, node) >= most && g.holds(l, fact, node)
	})
}

// knownKeys counts the keys inside a logged value that the variable has in a state.
func (g *locals) knownKeys(l *local, fact Fact, node string) int {
	n, ok := l.keys[holding{fact, node}]
	if v, found := g.variable(l, fact.Name, node); found && !ok {
		n = len(slices.DeleteFunc(g.keysIn(fact, []machine.Value{v}), func(k nestedKey) bool { return !k.known }))
		if l.keys == nil {
			l.keys = map[holding]int{}
		}
		l.keys[holding{fact, node}] = n
	}
	return n
}

// keysIn lists the keys inside a logged value, as they relate to any of the values.
func (g *locals) keysIn(fact Fact, values []machine.Value) (keys []nestedKey) {
	var walk func(path, logged string, values []machine.Value)
	walk = func(path, logged string, values []machine.Value) {
		var elems []json.RawMessage
		var object map[string]json.RawMessage
		if json.Unmarshal([]byte(logged), &elems) == nil {
			var parts []machine.Value
			for _, v := range values {
				parts = append(parts, elements(v)...)
			}
			for _, e := range elems {
				walk(path, string(e), parts)
			}
		} else if json.Unmarshal([]byte(logged), &object) == nil {
			for _, name := range slices.Sorted(maps.Keys(object)) {
				key, parts := nestedKey{path: path + "." + name}, []machine.Value(nil)
				for _, v := range values {
					if part, respelt, ok := g.partOf(v, object, name); ok {
						key.known, key.respelt, parts = true, respelt, append(parts, part)
					}
				}
				if keys = append(keys, key); key.known {
					walk(key.path, string(object[name]), parts)
				}
			}
		}
	}
	if values != nil {
		walk(fact.Name, fact.Value, values)
	}
	return keys
}

// elements returns the elements of a collection, or the values of a function such as one on 0..n-1.
func elements(v machine.Value) []machine.Value {
	elems := slices.Clip(v.Elems)
	for _, f := range v.Fields {
		elems = append(elems, f.Value)
	}
	return elems
}

// hasElements reports whether a value consists of the elements of a JSON array.
func (g *locals) hasElements(v machine.Value, logged []json.RawMessage) bool {
	is := func(l json.RawMessage, v machine.Value) bool { return g.is(v, scalar(l)) }
	elems := elements(v)
	if v.Kind != machine.SetValue && v.Kind != machine.BagValue {
		return slices.EqualFunc(logged, elems, is)
	}
	for _, l := range logged {
		if !slices.ContainsFunc(elems, func(e machine.Value) bool { return is(l, e) }) {
			return false
		}
	}
	return (v.Kind == machine.SetValue || len(logged) == len(elems)) &&
		!slices.ContainsFunc(elems, func(e machine.Value) bool {
			return !slices.ContainsFunc(logged, func(l json.RawMessage) bool { return is(l, e) })
		})
}

var structure = regexp.MustCompile(`^(?:\{\s*"|\[\s*["{])`)

// isStructure reports whether a logged value is JSON that cannot be compared with the text of a message.
func isStructure(value string) bool { return structure.MatchString(value) }
