package figure

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/picture"
)

// drawn returns the model's picture of each state, or nil if it draws none.
func drawn(steps []explorer.Step) (all []picture.State) {
	if !slices.ContainsFunc(steps, func(s explorer.Step) bool { return s.Picture != nil }) {
		return nil
	}
	var current picture.State
	for _, step := range steps {
		if step.Picture != nil {
			current = *step.Picture
		}
		all = append(all, current)
	}
	return all
}

// pictures derives the picture of each state from the variables that change in the trace: a row for each node, and
// one for the variables that belong to no node. A node that never changes shows the variables that change in its peers.
func pictures(steps []explorer.Step, nodes []string) (all []picture.State) {
	states := make([][]variable, len(steps))
	first, varies := map[[2]string]machine.Value{}, map[[2]string]bool{}
	for k := range steps {
		states[k] = variables(&steps[k], nodes)
		for _, v := range states[k] {
			if old, ok := first[v.key()]; !ok {
				first[v.key()], varies[v.key()] = v.value, k > 0
			} else if !old.Equal(v.value) {
				varies[v.key()] = true
			}
		}
	}
	changes, inPeers := map[string]bool{}, map[[2]string]bool{}
	for key, changed := range varies {
		if owner, name := key[0], key[1]; changed && stem(owner) != "" {
			changes[owner], inPeers[[2]string{stem(owner), name}] = true, true
		}
	}
	for k, state := range states {
		all = append(all, derive(state, nodes, steps[k].State, func(v variable) bool {
			idle := slices.Contains(nodes, v.owner) && !changes[v.owner]
			return varies[v.key()] || len(steps) == 1 || idle && inPeers[[2]string{stem(v.owner), v.name}]
		}))
	}
	return all
}

// variable is a part of a state. Its owner is a node, or empty.
type variable struct {
	owner, name string
	value       machine.Value
}

func (v variable) key() [2]string { return [2]string{v.owner, v.name} }

// variables splits a state into its parts, without the network.
func variables(step *explorer.Step, nodes []string) (all []variable) {
	var walk func(owner, name string, v machine.Value)
	walk = func(owner, name string, v machine.Value) {
		switch {
		case v.Messages:
		case v.ByNode != nil:
			for _, f := range v.ByNode {
				walk(f.Name, name, f.Value)
			}
		case v.Kind == machine.RecordValue && v.Text == "":
			for _, f := range v.Fields {
				if owner == "" && slices.Contains(nodes, f.Name) {
					walk(f.Name, name, f.Value)
				} else if owner != "" || name == "" {
					walk(owner, f.Name, f.Value)
				} else {
					walk(owner, name+"."+f.Name, f.Value)
				}
			}
		case v.Kind == machine.FunctionValue && owner == "" && v.Text == "":
			for _, f := range v.Fields {
				walk(f.Name, name, f.Value)
			}
		default:
			all = append(all, variable{owner, name, v})
		}
	}
	walk("", "", step.State)
	return all
}

// Conventional names of variables, in lower case.
var (
	roleNames   = []string{"role", "state", "status", "phase", "mode", "pc", "rmstate"}
	downNames   = []string{"crashed", "down", "dead", "failed"}
	upNames     = []string{"up", "alive"}
	faultyNames = []string{"faulty", "byzantine"}
)

func named(names []string, name string) bool { return slices.Contains(names, strings.ToLower(name)) }

// derive returns the default picture of a state.
func derive(parts []variable, nodes []string, state machine.Value, shown func(variable) bool) picture.State {
	var p picture.State
	rowOf := func(name string) *picture.Row {
		k := slices.IndexFunc(p.Rows, func(r picture.Row) bool { return r.Name == name })
		if k < 0 {
			k, p.Rows = len(p.Rows), append(p.Rows, picture.Row{Name: name})
		}
		return &p.Rows[k]
	}
	for _, v := range parts {
		if v.owner == "" || !shown(v) && !slices.Contains(nodes, v.owner) && !named(roleNames, v.name) {
			continue
		}
		row := rowOf(v.owner)
		word, isWord := v.value.Atom.(string)
		switch flag, isFlag := v.value.Atom.(bool); {
		case isWord && row.Role == "" && named(roleNames, v.name):
			if word != "" && strings.Trim(word, "0123456789") == "" { // a lab's roles are numbers
				word = v.name + " " + word
			}
			row.Role, row.Down = word, row.Down || named(downNames, word)
		case isFlag && (named(downNames, v.name) || named(upNames, v.name)):
			row.Down = row.Down || flag == named(downNames, v.name)
		case isFlag && named(faultyNames, v.name):
			row.Faulty = flag
		case shown(v):
			row.Badges = append(row.Badges, strings.TrimPrefix(v.name+" = ", " = ")+v.value.String())
		}
	}
	for _, node := range nodes {
		if stem(node) != "" {
			rowOf(node) // even if it has no variables of its own
		}
	}
	for _, f := range state.Fields {
		for _, e := range f.Value.Elems {
			if node, _ := e.Atom.(string); f.Value.Kind == machine.SetValue && slices.Contains(nodes, node) {
				if named(downNames, f.Name) {
					rowOf(node).Down = true
				} else if named(faultyNames, f.Name) {
					rowOf(node).Faulty = true
				}
			}
		}
	}
	for _, v := range parts {
		if v.owner == "" && shown(v) {
			row := rowOf("")
			row.Badges = append(row.Badges, strings.TrimPrefix(v.name+" = ", " = ")+v.value.String())
		}
	}
	return p
}
