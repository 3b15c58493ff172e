package behaviour

import (
	"context"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Goal tells whether a place shows what a behaviour is about.
type Goal func(*explorer.Place) (bool, error)

// GoalOf returns what the behaviour ends in: a violation of a safety property, a deadlock or a
// witness.
func (g *Guide) GoalOf(v *explorer.Behaviour) Goal {
	if v.Hang != "" { // only the search can tell that a state hangs, so no other than its own is known to
		path, err := g.Along(v.Trace)
		return func(p *explorer.Place) (bool, error) { return err == nil && p.Key() == path[len(path)-1].Key(), err }
	}
	if v.Kind == explorer.Deadlock {
		return g.Stuck
	}
	return func(p *explorer.Place) (bool, error) { return p.Violated[v.Property] != "", nil }
}

// Along follows a trace state by state.
func (g *Guide) Along(trace []explorer.Step) (Path, error) {
	f, err := g.nav.Along(Labels(trace[1:]), hidden(g.Machine, trace[0].State), func(k int, state machine.Value) bool {
		return state.Equal(trace[k].State)
	})
	if err != nil {
		return nil, err
	}
	path := f.Path()
	if len(path) < len(trace) {
		return nil, &explorer.ReplayError{Model: g.Machine.Name, Step: len(path)}
	}
	return path, nil
}

// minimizer drops steps from a path that its goal does not need.
type minimizer struct {
	*Guide
	ctx   context.Context
	start *explorer.Place
	goal  Goal
}

// Minimize drops steps that the goal does not need, until no single step can be
// dropped. It is delta debugging. A step that depends on a dropped one, and is no
// longer possible, is dropped, too.
func (g *Guide) Minimize(ctx context.Context, path Path, goal Goal) (Path, error) {
	d := &minimizer{Guide: g, ctx: ctx, start: path[0], goal: goal}
	for parts := 2; len(path) > 1; {
		shorter, err := d.reduce(path, parts)
		switch {
		case err != nil:
			return nil, err
		case shorter != nil:
			path, parts = shorter, max(parts-1, 2)
		case parts >= len(path)-1:
			return path, nil
		default:
			parts = min(2*parts, len(path)-1)
		}
	}
	return path, nil
}

// reduce tries to do without each of so many parts of the path, the last ones first:
// what comes last depends on most, and little depends on it.
func (d *minimizer) reduce(path Path, parts int) (Path, error) {
	steps := path[1:]
	for part := parts - 1; part >= 0; part-- {
		from, to := part*len(steps)/parts, (part+1)*len(steps)/parts
		if from == to {
			continue
		}
		shorter, err := d.try(slices.Concat(steps[:from], steps[to:]))
		if shorter != nil || err != nil {
			return shorter, err
		}
	}
	return nil, nil
}

// try takes those of the steps that are possible, one after the other, until the goal
// shows. It returns nil if it does not.
func (d *minimizer) try(steps Path) (Path, error) {
	if err := d.ctx.Err(); err != nil {
		return nil, err
	}
	path := Path{d.start}
	for _, s := range steps {
		next, err := d.step(path[len(path)-1], s.Label)
		if err != nil {
			return nil, err
		}
		if next == nil {
			continue
		}
		path = append(path, next)
		if shown, err := d.goal(next); shown || err != nil {
			return path, err
		}
	}
	return nil, nil
}

// step takes the labelled step, and returns nil if it is not possible.
func (g *Guide) step(from *explorer.Place, label string) (*explorer.Place, error) {
	ahead, err := g.nav.Ahead(from)
	if err != nil {
		return nil, err
	}
	return labelled(ahead.Places, label), nil
}

// Arrange puts the steps of a path into the order of their nodes, as far as that
// changes nothing: no two neighbours are left that are out of order, lead to the same
// state when they are exchanged, and show the goal neither sooner nor later.
func (g *Guide) Arrange(ctx context.Context, path Path, goal Goal) (Path, error) {
	path = slices.Clone(path)
	nodes := make([]string, len(path))
	for k, p := range path {
		step, err := g.nav.Show(p, nil)
		if err != nil {
			return nil, err
		}
		nodes[k] = step.Node
	}
	for swapped := true; swapped; {
		swapped = false
		for k := 1; k+1 < len(path); k++ {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			if !after(nodes[k], nodes[k+1]) {
				continue
			}
			ok, err := g.swap(path, k, goal)
			if err != nil {
				return nil, err
			}
			if ok {
				nodes[k], nodes[k+1] = nodes[k+1], nodes[k]
				swapped = true
			}
		}
	}
	return path, nil
}

// Sort moves each step of a path before the steps of a greater rank, as far as that changes nothing; see Arrange.
// The ranks are by position. It also returns the position that each step had.
func (g *Guide) Sort(ctx context.Context, path Path, goal Goal, ranks []int) (sorted Path, was []int, err error) {
	sorted = slices.Clone(path)
	for k := range path {
		if err := ctx.Err(); err != nil {
			return nil, nil, err
		}
		was = append(was, k)
		for j := k - 1; j > 0 && ranks[was[j]] > ranks[k]; j-- {
			ok, err := g.swap(sorted, j, goal)
			if err != nil {
				return nil, nil, err
			}
			if !ok {
				break
			}
			was[j], was[j+1] = was[j+1], was[j]
		}
	}
	return sorted, was, nil
}

// after reports whether a step of node a belongs after one of b: steps without a node come
// last.
func after(a, b string) bool { return b != "" && (a == "" || a > b) }

// swap exchanges steps k and k+1 of a path, if that changes nothing else.
func (g *Guide) swap(path Path, k int, goal Goal) (bool, error) {
	first, err := g.step(path[k-1], path[k+1].Label)
	if first == nil || err != nil {
		return false, err
	}
	second, err := g.step(first, path[k].Label)
	if second == nil || err != nil || second.Key() != path[k+1].Key() {
		return false, err
	}
	if early, err := goal(first); early || err != nil {
		return false, err
	}
	if k+2 == len(path) {
		if shown, err := goal(second); !shown || err != nil {
			return false, err
		}
	}
	path[k], path[k+1] = first, second
	return true, nil
}

// Own reports whether a step is the protocol's own, and not the environment's.
func Own(m *machine.Machine, action int) bool {
	return action >= 0 && m.Actions[action].Environment == ""
}
