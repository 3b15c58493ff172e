package figure

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// numbered matches the name of an element of a domain, such as s1.
var numbered = regexp.MustCompile(`\b[A-Za-z]+[0-9]+\b`)

// stem returns the part of a name that the elements of its domain share, or "" if the name is not numbered.
func stem(name string) string {
	if numbered.FindString(name) != name {
		return ""
	}
	return strings.TrimRight(name, "0123456789")
}

// maxNodes is the number of nodes above which a picture omits those that only the states mention.
const maxNodes = 8

// nodesOf returns the nodes of a default picture, sorted: those that act or communicate, those that the arguments of a
// step or the violation name, and the peers of both in the states, since a fault may be that one was left out.
// A name is a node's if it has the stem of a node that acts or communicates, or has a record of variables.
func nodesOf(steps []explorer.Step, violation string) []string {
	nodes := slices.DeleteFunc(behaviour.Lanes(steps), func(name string) bool { return name == behaviour.Elsewhere })
	mentioned := numbered.FindAllString(violation, -1)
	for _, step := range steps {
		mentioned = append(mentioned, numbered.FindAllString(strings.Join(step.Args, " "), -1)...)
	}
	var inStates []string
	if len(steps) > 0 {
		last := steps[len(steps)-1].State
		inStates = namesIn(last, namesIn(steps[0].State, nil))
		for _, v := range last.Fields {
			nodes = withOwners(nodes, v.Value)
			for _, f := range v.Value.Fields {
				if v.Value.Kind == machine.FunctionValue && f.Value.Kind == machine.RecordValue &&
					slices.Contains(mentioned, f.Name) && !slices.Contains(nodes, f.Name) {
					nodes = append(nodes, f.Name)
				}
			}
		}
	}
	nodes = withPeers(nodes, mentioned)
	if all := withPeers(nodes, inStates); len(all) <= maxNodes {
		return all
	}
	return nodes
}

// withOwners adds the nodes for which a TLA+ variable has a value, unless they are too many.
func withOwners(nodes []string, v machine.Value) []string {
	all := slices.Clone(nodes)
	for _, f := range v.ByNode {
		if !slices.Contains(all, f.Name) {
			all = append(all, f.Name)
		}
	}
	if len(all) > maxNodes {
		return nodes
	}
	return all
}

// withPeers returns the nodes and those of the names that have the stem of one, sorted.
func withPeers(nodes, names []string) []string {
	stems, all := map[string]bool{}, slices.Clone(nodes)
	for _, node := range nodes {
		stems[stem(node)] = stem(node) != ""
	}
	for _, name := range names {
		if stems[stem(name)] {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// namesIn appends the atoms and the keys of functions in a value to names.
func namesIn(v machine.Value, names []string) []string {
	if name, ok := v.Atom.(string); ok {
		names = append(names, name)
	}
	for _, f := range v.Fields {
		if v.Kind == machine.FunctionValue {
			names = append(names, f.Name)
		}
		names = namesIn(f.Value, names)
	}
	for _, e := range v.Elems {
		names = namesIn(e, names)
	}
	return names
}
