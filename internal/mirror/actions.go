package mirror

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// actions says which actions of the two sides stand for each other.
type actions struct {
	groups []group
	of     [2][]int // for each side, the group of each action
}

// group holds actions whose steps have the same name in the comparison: usually one of each side.
type group struct {
	names  [2][]string
	byName bool
}

func actionNames(m *machine.Model) (names []string) {
	for _, a := range m.Actions {
		if a != nil {
			names = append(names, a.Name)
		}
	}
	return names
}

// counterparts returns the operators that stand for an action of the model.
func counterparts(action string, renamed map[string][]string) []string {
	if len(renamed[action]) > 0 {
		return renamed[action]
	}
	return []string{action}
}

func operators(model *machine.Model, renamed map[string][]string) (all []string) {
	for _, name := range actionNames(model) {
		all = append(all, counterparts(name, renamed)...)
	}
	return all
}

// matchActions groups the actions. Those of the model that share an operator are in one group.
func matchActions(models [2]*machine.Model, opts *Options) (*actions, error) {
	names := [2][]string{actionNames(models[0]), actionNames(models[1])}
	for _, name := range append(slices.Sorted(maps.Keys(opts.Actions)), opts.ByName...) {
		if !slices.Contains(names[0], name) {
			return nil, &OptionError{Model, name, names[0]}
		}
		for _, operator := range opts.Actions[name] {
			if !slices.Contains(names[1], operator) {
				return nil, &OptionError{Module, operator, names[1]}
			}
		}
	}
	a := new(actions)
	for _, name := range names[0] {
		g := group{names: [2][]string{{name}}, byName: slices.Contains(opts.ByName, name)}
		for _, operator := range counterparts(name, opts.Actions) {
			if k := a.find(1, operator); k >= 0 {
				old := a.groups[k]
				g.names = [2][]string{append(old.names[0], g.names[0]...), append(old.names[1], g.names[1]...)}
				g.byName, a.groups = g.byName || old.byName, slices.Delete(a.groups, k, k+1)
			} else if slices.Contains(names[1], operator) && !slices.Contains(g.names[1], operator) {
				g.names[1] = append(g.names[1], operator)
			}
		}
		a.groups = append(a.groups, g)
	}
	for side := range names {
		for _, name := range names[side] {
			if a.find(side, name) < 0 {
				a.groups = append(a.groups, group{names: [2][]string{nil, {name}}})
			}
			a.of[side] = append(a.of[side], a.find(side, name))
		}
	}
	return a, nil
}

func (a *actions) find(side int, name string) int {
	return slices.IndexFunc(a.groups, func(g group) bool { return slices.Contains(g.names[side], name) })
}

// OptionError reports that the options name an action that a side does not have.
type OptionError struct {
	Side  Side
	Name  string
	Known []string
}

func (e *OptionError) Error() string {
	return fmt.Sprintf("the %s has no action %s; expected one of %s", e.Side, e.Name, strings.Join(e.Known, ", "))
}

// NameError reports a step whose action has no counterpart. Either the names differ, or the other side lacks the
// action.
type NameError struct {
	Side       Side
	Step       string
	Path       []string // to the state in which the step is enabled
	Candidates []string // the actions of the other side that have no counterpart either
}

func (e *NameError) Error() string {
	text := fmt.Sprintf("the %s has no action for the %s's step %s, which is enabled%s", e.Side.other(), e.Side, e.Step,
		after(e.Path))
	if e.Candidates != nil {
		text += fmt.Sprintf(" (unmatched in the %s: %s)", e.Side.other(), strings.Join(e.Candidates, ", "))
	}
	return text
}

// unmatched returns the error for the first step whose action has no counterpart. An action without steps needs none.
func (a *actions) unmatched(graphs [2]*graph) error {
	for side, g := range graphs {
		for n := int32(1); n < g.expanded(); n++ {
			for _, e := range g.from(n) {
				if a.groups[a.of[side][g.labels[e.label].action]].names[1-side] != nil {
					continue
				}
				err := &NameError{Side: g.side, Step: g.text(e.label), Path: g.path(n)}
				for _, other := range a.groups {
					if other.names[side] == nil {
						err.Candidates = append(err.Candidates, other.names[1-side]...)
					}
				}
				return err
			}
		}
	}
	return nil
}

// plain removes from the text of an argument what Go and TLA+ print differently: quotes, spaces and letter case.
func plain(arg string) string {
	return strings.ToLower(strings.Map(func(r rune) rune {
		if r == '"' || r == ' ' {
			return -1
		}
		return r
	}, arg))
}

// element matches the name of an element of an index type, such as s1.
var element = regexp.MustCompile(`\b[a-z]+([0-9]+)\b`)

// numbered is like plain, and also reduces elements to their numbers, for modules in which processes are numbers.
func numbered(arg string) string { return element.ReplaceAllString(plain(arg), "$1") }

// usage is how one side's steps use a group of actions.
type usage struct {
	steps  int
	values []map[string]bool // of each argument
	uneven bool              // the number of arguments varies
}

func (a *actions) usage(side int, g *graph) []usage {
	steps := make([]int, len(g.labels))
	for n := int32(1); n < g.expanded(); n++ {
		for _, e := range g.from(n) {
			steps[e.label]++
		}
	}
	all := make([]usage, len(a.groups))
	for k, l := range g.labels {
		if steps[k] == 0 {
			continue
		}
		u := &all[a.of[side][l.action]]
		u.uneven = u.uneven || u.steps > 0 && len(l.args) != len(u.values)
		u.steps += steps[k]
		for i, arg := range l.args {
			if i == len(u.values) {
				u.values = append(u.values, map[string]bool{})
			}
			u.values[i][arg] = true
		}
	}
	return all
}

// describe decides for each group which arguments print alike: both sides have the same number of arguments, and all
// values of that argument on one side also occur on the other.
func (a *actions) describe(graphs [2]*graph) (all []Action) {
	model, module := a.usage(0, graphs[0]), a.usage(1, graphs[1])
	for k, g := range a.groups {
		x, y := model[k], module[k]
		action := Action{
			Name: strings.Join(g.names[0], "/"), Steps: max(x.steps, y.steps),
			Parameters: max(len(x.values), len(y.values)), Arguments: []int{},
		}
		if g.names[0] == nil {
			action.Name = g.names[1][0]
		}
		if !g.byName && !x.uneven && !y.uneven && len(x.values) == len(y.values) {
			for i := range x.values {
				if form := commonForm(x.values[i], y.values[i]); form != nil {
					action.Arguments, action.forms = append(action.Arguments, i+1), append(action.forms, form)
				}
			}
		}
		all = append(all, action)
	}
	return all
}

// commonForm returns the most exact form in which one set of arguments includes the other, or nil.
func commonForm(x, y map[string]bool) func(string) string {
	for _, form := range []func(string) string{plain, numbered} {
		sets := [2]map[string]bool{{}, {}}
		for side, args := range []map[string]bool{x, y} {
			for arg := range args {
				sets[side][form(arg)] = true
			}
		}
		if subset(sets[0], sets[1]) || subset(sets[1], sets[0]) {
			return form
		}
	}
	return nil
}

func subset(a, b map[string]bool) bool {
	for v := range a {
		if !b[v] {
			return false
		}
	}
	return true
}

// move is the label of a step in the comparison.
type move struct {
	group    int // initialAction for an initial state
	args     string
	violated violations
}

func (a *actions) move(side int, l *label, described []Action) move {
	if l.action == initialAction {
		return move{group: initialAction, violated: l.violated}
	}
	m := move{group: a.of[side][l.action], violated: l.violated}
	for k, i := range described[m.group].Arguments {
		if i <= len(l.args) { // a label of an unfinished level may have fewer
			m.args += described[m.group].forms[k](l.args[i-1]) + "\x00"
		}
	}
	return m
}
