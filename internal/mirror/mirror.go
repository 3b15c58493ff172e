// Package mirror compares a model with its TLA+ module, step by step.
//
// Both are searched breadth-first without reductions, and their graphs are compared up to bisimulation. The label of a
// step is its action, the arguments that both sides print alike, and the step properties that it violates. The label of
// a state is the invariants that it violates. Steps that change nothing, and steps that a bound or a constraint
// excludes, are not part of a graph.
//
// The package does not import the TLA+ front end: either side may be any model.
package mirror

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Options configures a comparison. The zero value compares everything, without limits.
type Options struct {
	// Actions maps an action of the model to the operators of the module that stand for it, if they have other names.
	Actions map[string][]string
	// ByName lists actions of the model whose arguments are not compared.
	ByName []string
	// IgnoreCounts accepts different numbers of distinct states.
	IgnoreCounts bool
	// Values also compares the variables, if the module is a Converter. With Strict, the sides do not agree unless a
	// variable was compared.
	Values, Strict bool
	// IgnoreValues lists variables, or fields of them, whose values differ on purpose. Strict compares them too.
	IgnoreValues []string
	// Converted, if not nil, reports whether the module defines the Go value of a field. If the variable of that name
	// differs, the caller must compare the definition instead; see Values.Scripts.
	Converted func(field string) bool
	// MaxStates limits the states of each side, and MaxDepth the steps of a behaviour. Zero means no limit.
	MaxStates, MaxDepth int
	// Progress, if not nil, is called now and then with the depth and the number of states of one side.
	Progress func(depth, states int)

	declared *catalog.TLAModule // or nil
}

// Verdict is the outcome of a comparison.
type Verdict string

// The verdicts.
const (
	Agree      Verdict = "agree"
	Differ     Verdict = "differ"
	Incomplete Verdict = "incomplete"
)

// Side is one of the two models.
type Side string

// The sides.
const (
	Model  Side = "model"
	Module Side = "module"
)

func (s Side) other() Side {
	if s == Model {
		return Module
	}
	return Model
}

// Result describes what was compared, and the difference if there is one.
type Result struct {
	Verdict Verdict `json:"verdict"`
	Reason  string  `json:"reason,omitempty"` // why the comparison is incomplete
	// Depth is the number of steps after which all states were compared, or -1 if not even the initial states were.
	Depth        int      `json:"depth"`
	ModelStates  int      `json:"model_states"` // within Depth
	ModuleStates int      `json:"module_states"`
	Actions      []Action `json:"actions"`
	Properties   []string `json:"properties"`
	// Uncompared lists the invariants and step properties that only one side has, or whose kinds differ.
	Uncompared []Property  `json:"uncompared_properties"`
	Difference *Difference `json:"difference,omitempty"`
	// Values is nil unless they were asked for, and the steps agree.
	Values *Values `json:"values,omitempty"`
	// NoVariable reports that a strict comparison is incomplete only because the sides have no variable in common.
	NoVariable bool `json:"no_variable,omitempty"`
	// Exhausted reports that all states of both sides were compared.
	Exhausted bool `json:"-"`
	// Walks is nil unless AddWalks was called.
	Walks *Walks `json:"walks,omitempty"`
	// Invariants is nil unless AddInvariants had something to add.
	Invariants *Invariants `json:"invariants,omitempty"`
}

// Walks is the outcome of comparing every field, messages included, along random walks of the model.
type Walks struct {
	Steps      int    `json:"steps"`
	Difference string `json:"difference,omitempty"` // lines that show a step that the module lacks
	Uncompared string `json:"uncompared,omitempty"` // why the fields cannot be compared
}

// AddWalks completes a comparison that has found no difference.
func (r *Result) AddWalks(w Walks) {
	r.Walks = &w
	switch {
	case w.Difference != "":
		r.Verdict, r.Reason, r.NoVariable = Differ, "", false
	case w.Uncompared == "" && r.NoVariable:
		r.Verdict, r.Reason, r.NoVariable = Agree, "", false
	}
}

// Action describes how the steps of an action were compared.
type Action struct {
	Name string `json:"name"`
	// Steps is the number of steps that change the state, on the side that has more.
	Steps int `json:"steps"`
	// Parameters is the greatest number of arguments on either side, and Arguments lists those that were compared,
	// counting from 1.
	Parameters int   `json:"parameters"`
	Arguments  []int `json:"arguments"`

	forms []func(string) string // in which each of Arguments is compared
}

// Property names a property of one side.
type Property struct {
	Name string `json:"name"`
	Side Side   `json:"side"`
}

// Relabeller is a model, such as a TLA+ module, whose steps can be named in more than one way.
type Relabeller interface {
	// Relabelled returns the model in which a step belongs to the first of the operators that it is reached through.
	// That model has an action for each of the operators that is defined.
	Relabelled(operators []string) (*machine.Model, error)
}

// The graphs are compared before the search ends, so that a difference that leads to endless states is found soon:
// first at firstCheck states, and again whenever they have grown by the factor checkGrowth.
const (
	firstCheck  = 2000
	checkGrowth = 4
)

// comparison holds the two graphs, which have the same number of complete levels.
type comparison struct {
	Options
	graphs     [2]*graph // of the model and of the module
	actions    *actions
	properties *properties
	hash       func(machine.Value) uint64  // nil unless values are compared
	aliased    bool                        // see Converter
	value      func(side, node int) uint64 // a further label of the nodes, or nil
}

// Compare compares a model with its module. If ctx ends, the result covers the depth that was reached. The error is a
// *NameError if a step has no counterpart by name, and a *Fault if one side failed before a difference was found.
func Compare(ctx context.Context, model, module catalog.Checkable, opts Options) (*Result, error) {
	c, err := newComparison(model, module, opts)
	if err != nil {
		return nil, err
	}
	for check := firstCheck; ; {
		stop := c.deepen(ctx)
		states := max(c.graphs[0].states(), c.graphs[1].states())
		last := stop != nil || c.complete()
		if !last && states < check {
			continue
		}
		check = states * checkGrowth
		r, err := c.result(ctx, last)
		if err == nil && last && stop == nil && c.hash != nil && r.Values == nil {
			stop = stopped(ctx)
		}
		switch fault, failed := errors.AsType[*Fault](stop); {
		case err != nil:
			return nil, err
		case r.Difference != nil, r.Values.Differ():
			r.Verdict = Differ
		case !last:
			continue
		case failed:
			return nil, fault
		case stop != nil:
			r.Verdict, r.Reason = Incomplete, stop.Error()
		case c.Strict && (r.Values == nil || len(r.Values.Equal) == 0):
			r.Verdict, r.Reason, r.NoVariable = Incomplete, "no variable was compared", true
		default:
			r.Verdict = Agree
		}
		r.Exhausted = last && stop == nil
		return r, nil
	}
}

func newComparison(model, module catalog.Checkable, opts Options) (c *comparison, err error) {
	models := [2]*machine.Model{WithLinks(model.Untyped()), module.Untyped()}
	opts.addDeclared(actionNames(models[0]))
	c = &comparison{Options: opts}
	if r, ok := module.(Relabeller); ok {
		if models[1], err = r.Relabelled(operators(models[0], opts.Actions)); err != nil {
			return nil, err
		}
	}
	if converter, ok := module.(Converter); ok && (opts.Values || opts.Strict) {
		c.hash, c.aliased = converter.ValueHasher(), converter.Aliased()
	}
	c.properties = matchProperties(models)
	for k, side := range []Side{Model, Module} {
		if c.graphs[k], err = newGraph(side, models[k], c.properties.numbers[k]); err != nil {
			return nil, err
		}
	}
	c.actions, err = matchActions(models, &opts)
	return c, err
}

// deepen adds a level to both graphs, or returns why it added none.
func (c *comparison) deepen(ctx context.Context) error {
	for _, g := range c.graphs {
		if err := g.expand(ctx, &c.Options); err != nil {
			return err
		}
	}
	grown := func(g *graph) bool { return len(g.nodes) > g.states()+1 }
	if c.MaxDepth > 0 && c.graphs[0].depth() == c.MaxDepth && slices.ContainsFunc(c.graphs[:], grown) {
		return limit.Reached("depth limit", c.MaxDepth)
	}
	for _, g := range c.graphs {
		g.levels = append(g.levels, int32(len(g.nodes)))
	}
	return nil
}

func (c *comparison) complete() bool { return c.graphs[0].complete() && c.graphs[1].complete() }

// result compares the complete levels. Before the last time, it reports only a difference that further levels cannot
// explain better.
func (c *comparison) result(ctx context.Context, last bool) (*Result, error) {
	model, module := c.graphs[0], c.graphs[1]
	r := &Result{
		Depth: model.depth(), ModelStates: model.states(), ModuleStates: module.states(),
		Properties: c.properties.names, Uncompared: c.properties.uncompared,
	}
	if c.complete() {
		r.Depth--
	}
	for _, g := range c.graphs {
		if g.depth() >= 0 && g.states() == 0 {
			return nil, fmt.Errorf("the %s has no initial state within its constraints", g.side)
		}
	}
	if err := c.actions.unmatched(c.graphs); err != nil {
		return nil, err
	}
	r.Actions = c.actions.describe(c.graphs)
	p := c.refine(r.Actions)
	if r.Difference = p.behavioural(); r.Difference != nil {
		if r.Difference.ByName = c.onlyArguments(r.Actions); r.Difference.ByName != nil && !last {
			r.Difference = nil
		}
	} else if last {
		if r.Depth >= 0 && c.hash != nil {
			r.Values = p.compareValues(ctx, r.Actions)
		}
		if !c.IgnoreCounts && !r.Values.Differ() { // a wrong value often changes the counts too, and says more
			r.Difference = p.split()
		}
		if r.Difference != nil {
			r.Values = nil
		}
	}
	if d := r.Difference; d != nil && r.Depth >= 0 {
		d.initial = [2]int{int(model.levels[1]) - 1, int(module.levels[1]) - 1}
	}
	return r, nil
}

// onlyArguments returns actions without whose arguments the graphs agree, or nil if there are none.
func (c *comparison) onlyArguments(actions []Action) (names []string) {
	if !c.IgnoreCounts && !slices.Equal(c.graphs[0].levels, c.graphs[1].levels) {
		return nil
	}
	relaxed := slices.Clone(actions)
	for k := range relaxed {
		relaxed[k].Arguments = nil
	}
	if !c.refine(relaxed).bisimilar() {
		return nil
	}
	for k, a := range actions {
		if relaxed[k] = a; len(a.Arguments) > 0 && !c.refine(relaxed).bisimilar() {
			relaxed[k].Arguments, names = nil, append(names, c.actions.groups[k].names[0][0])
		}
	}
	return names
}
