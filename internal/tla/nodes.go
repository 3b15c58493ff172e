package tla

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/tla/eval"
	"github.com/mcheck/mcheck/internal/tla/value"
)

// maxNodes is the size above which the domain of a variable is taken for data.
const maxNodes = 16

// nodes are the processes of a specification. TLA+ does not declare them, so they are a guess that arranges diagrams
// and never affects a verdict: the domains of the variables that are functions in the first initial state.
type nodes struct {
	all     []value.Value
	domains map[string]value.Value // of the variables that have a value for each node, by name
}

// guessNodes prefers the domain of pc, then model values and the configuration's strings, and then integers.
func guessNodes(ev *evaluator, init *eval.Init, variables, configured []string) *nodes {
	var first eval.State
	// The search reports an error in the initial predicate.
	_ = ev.frame().Initial(init, func(s eval.State) bool { first = slices.Clone(s); return false })
	isNamed := func(key value.Value) bool {
		return key.Kind() == value.KindModel || key.Kind() == value.KindString && slices.Contains(configured, key.Text())
	}
	keys := make([][]value.Value, len(first))
	for k, v := range first {
		if v.Kind() == value.KindFunc && !v.IsLazy() && len(v.Vals()) <= maxNodes {
			keys[k] = v.Domain().Elems()
		}
	}
	n := &nodes{domains: map[string]value.Value{}}
	for _, qualifies := range []func(k int) bool{
		func(k int) bool { return variables[k] == "pc" },
		func(k int) bool { return all(keys[k], isNamed) },
		func(k int) bool { return len(keys[k]) > 1 && all(keys[k], value.Value.IsInt) },
	} {
		for k := range keys {
			if qualifies(k) {
				n.add(keys[k])
			}
		}
		if n.all != nil {
			break
		}
	}
	for k := range keys {
		if len(keys[k]) > 0 && all(keys[k], n.has) {
			n.domains[variables[k]] = first[k].Domain()
		}
	}
	return n
}

func all(values []value.Value, holds func(value.Value) bool) bool {
	return !slices.ContainsFunc(values, func(v value.Value) bool { return !holds(v) })
}

func (n *nodes) add(values []value.Value) {
	for _, v := range values {
		if !n.has(v) {
			n.all = append(n.all, v)
		}
	}
}

func (n *nodes) has(v value.Value) bool {
	return slices.ContainsFunc(n.all, func(node value.Value) bool { return node.Hash() == v.Hash() })
}

func nodeName(v value.Value) string {
	if v.Kind() == value.KindString {
		return v.Text()
	}
	return v.String()
}

func (n *nodes) names() (names []string) {
	for _, v := range n.all {
		names = append(names, nodeName(v))
	}
	return names
}

// among names the nodes among the arguments of a step.
func (n *nodes) among(args []any) (names []string) {
	for _, arg := range args {
		if v, ok := arg.(value.Value); ok && !v.IsLazy() && n.has(v.Norm()) {
			names = append(names, nodeName(v))
		}
	}
	return names
}

// split returns machine.Value.ByNode for a variable: nil unless it still has a value for each of its nodes.
func (n *nodes) split(variable string, f value.Value) (byNode []machine.Field) {
	domain, ok := n.domains[variable]
	if !ok || f.Kind() != value.KindFunc || f.IsLazy() || f.Domain().Norm().Hash() != domain.Norm().Hash() {
		return nil
	}
	for k, v := range f.Vals() {
		own := machine.Value{Kind: machine.RecordValue, Fields: []machine.Field{{Name: variable, Value: viewOf(v)}}}
		if record := own.Fields[0].Value; record.Kind == machine.RecordValue {
			own.Fields = nil
			for _, field := range record.Fields {
				own.Fields = append(own.Fields, machine.Field{Name: variable + "." + field.Name, Value: field.Value})
			}
		}
		byNode = append(byNode, machine.Field{Name: nodeName(f.KeyAt(k)), Value: own})
	}
	return byNode
}
