package question

// This file decides a goal from the local states of the nodes (locals.go). A goal that no combination of them satisfies
// cannot be reached. A combination that satisfies it need not be reachable, so the steps that led to its local states
// are then tried on the model.

import (
	"context"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/exercise/partition"
)

// Beyond these limits the question is left to the search.
const (
	maxCombinations = 200_000
	maxCandidates   = 8   // combinations that satisfy the goal
	maxTriedStates  = 200 // for one candidate
)

// deliveriesPerState is how many messages are tried on local states in the time in which a search stores one state.
const deliveriesPerState = 25

// Separable reports whether SolvePerNode applies to the question.
func (a *answering) Separable() bool {
	q, goal := a.asked.Question, a.parts[asking.Goal].predicate
	declared := a.vocabulary.help.Local && a.asked.Base.Original == nil
	// The timers of a form for liveness watch all nodes.
	timed := slices.ContainsFunc(a.model.Properties, func(p *machine.Property) bool { return p.Kind.Temporal() })
	asymmetric := q.Situation != "" && q.Story == "" || partition.In(q) || a.keptDown
	return declared && !timed && q.Method != asking.Assigned && asymmetric && goal != nil && goal.flat && !goal.ofSteps
}

// SolvePerNode returns the zero value if it cannot decide. Its "impossible" holds at the model's constants only.
func (a *answering) SolvePerNode(ctx context.Context) (solution catalog.Solution) {
	_ = limit.Call(func() { // the model and the goal may fail in combinations that cannot be reached
		m, err := a.Untyped().Compile(machine.CompileOptions{Properties: []string{asking.Goal}})
		l := newLocals(a.Untyped())
		if err != nil || l == nil {
			return
		}
		c := &combiner{locals: l, goal: a.parts[asking.Goal].predicate, nav: explorer.NewNavigator(m)}
		if !a.cut.Whole() {
			a.cut.narrow(l, c.goal)
		}
		for range l.nodes {
			c.views = append(c.views, views{known: map[string]bool{}})
		}
		solution = c.solve(ctx)
		a.perNodeWork.Store(uint64(l.facts + l.deliveries/deliveriesPerState))
	})
	return solution
}

// combiner evaluates a goal on combinations of local states.
type combiner struct {
	locals *locals
	goal   *predicate
	nav    *explorer.Navigator
	views  []views // by node

	candidates int
	run        []string // the labels of steps that reach the goal
}

// views has one local state of a node for each value of what the goal reads.
type views struct {
	known    map[string]bool
	all      []*fact
	combined int // how many of them were there in the previous round
	examined int // of the node's local states
}

func (c *combiner) solve(ctx context.Context) catalog.Solution {
	l := c.locals
	for before := 0; before < l.facts; {
		before = l.facts
		if c.updateViews() > maxCombinations {
			return catalog.Solution{}
		}
		c.combine(nil, false)
		if c.run != nil {
			says := "These steps lead from the given state to the goal."
			return catalog.Solution{Phases: []catalog.Phase{{Name: "run", Says: says, Steps: c.shortened(c.run)}}}
		}
		if c.candidates == maxCandidates || !l.grow(ctx) {
			return catalog.Solution{}
		}
	}
	if c.candidates > 0 || !l.readsLocally() {
		return catalog.Solution{}
	}
	receivers, senders := "each node", "any node"
	if slices.ContainsFunc(l.nodes, func(n nodeFacts) bool { return n.idle }) {
		receivers += " on a side that the question names"
	}
	if l.blocked != nil {
		senders += " on its side"
	}
	why := fmt.Sprintf("within the model's constants, %s was given every message "+
		"that %s can send, in every order; no combination of the %d resulting node states has what was asked for",
		receivers, senders, l.facts-len(l.sent))
	return catalog.Solution{Impossible: why, Bounded: true}
}

// updateViews examines the new local states, and returns the number of combinations.
func (c *combiner) updateViews() float64 {
	combinations := 1.0
	for i := range c.views {
		v, states := &c.views[i], c.locals.nodes[i].states
		v.combined = len(v.all)
		for _, f := range states[v.examined:] {
			if key := string(c.goal.appendKey(nil, c.locals.load(f))); !v.known[key] {
				v.known[key] = true
				v.all = append(v.all, f)
			}
		}
		v.examined = len(states)
		combinations *= float64(len(v.all))
	}
	return combinations
}

// combine completes a choice of views in all ways, and tries those combinations that have a new one.
func (c *combiner) combine(chosen []*fact, hasNew bool) {
	switch {
	case c.run != nil || c.candidates == maxCandidates:
	case len(chosen) < len(c.views):
		v := &c.views[len(chosen)]
		for k, f := range v.all {
			c.combine(append(chosen, f), hasNew || k >= v.combined)
		}
	case hasNew && c.goal.holds(c.locals.load(chosen...), nil):
		c.candidates++
		if initial, err := c.nav.Initial(); err == nil {
			c.run = c.schedule(initial[0], c.locals.causes(chosen), map[string]bool{})
		}
	}
}

// schedule searches depth first for a run to the goal that takes each of the steps at most once. It may return nil.
func (c *combiner) schedule(at *explorer.Place, labels []string, seen map[string]bool) []string {
	if len(at.Shown) > 0 {
		return []string{}
	}
	if seen[at.Key()] || len(seen) > maxTriedStates {
		return nil
	}
	seen[at.Key()] = true
	ahead, err := c.nav.Ahead(at)
	if err != nil {
		return nil
	}
	for k, label := range labels {
		i := slices.IndexFunc(ahead.Places, func(p *explorer.Place) bool { return p.Label == label })
		if i < 0 {
			continue
		}
		if run := c.schedule(ahead.Places[i], slices.Concat(labels[:k], labels[k+1:]), seen); run != nil {
			return slices.Insert(run, 0, label)
		}
	}
	return nil
}

// shortened drops the steps that a run to the goal does not need.
func (c *combiner) shortened(run []string) []string {
	anyState := func(int, machine.Value) bool { return true }
	for k := len(run) - 1; k >= 0; k-- {
		rest := slices.Concat(run[:k], run[k+1:])
		f, err := c.nav.Along(rest, nil, anyState)
		if err == nil && f.Steps == len(rest) && len(f.Ends) > 0 && len(f.Ends[0].Shown) > 0 {
			run = rest
		}
	}
	return run
}
