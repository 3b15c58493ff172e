package infer

import (
	"slices"
	"strings"
)

// An exploration collects reachable states, and checks the properties in each.
type exploration struct {
	*search
	steps    []Step
	parents  []int
	index    map[uint64]int
	violated string // by the last state
}

// explore collects all reachable states if there are at most limit. Otherwise it keeps the shallowest, a part of the
// others, and those of random walks, which reach deeper.
func (s *search) explore(limit int) (e *exploration, states []State, complete bool) {
	e = &exploration{search: s, index: map[uint64]int{}}
	for _, state := range s.Initial {
		e.visit(-1, Step{State: state})
	}
	next := 0
	for ; next < len(e.steps) && len(e.steps) <= limit && e.running(); next++ {
		s.Next(e.steps[next].State, func(label string, to State) { e.visit(next, Step{label, to}) })
	}
	searched := len(e.steps)
	complete = next == searched && e.violated == ""
	for moves := 0; !complete && moves < limit/2 && e.running(); {
		moves += e.walk(searched)
	}
	for k, step := range e.steps {
		if complete || k < max(limit/8, len(s.Initial)) || k >= searched || s.rand.IntN(4) == 0 {
			states = append(states, step.State)
		}
	}
	return e, states, complete
}

func (e *exploration) running() bool { return e.violated == "" && e.ctx.Err() == nil }

// visit records a state and returns its position.
func (e *exploration) visit(parent int, step Step) int {
	key := e.Key(step.State)
	at, known := e.index[key]
	if !known && e.violated == "" {
		at = len(e.steps)
		e.index[key], e.steps, e.parents = at, append(e.steps, step), append(e.parents, parent)
		e.violated = e.Violated(step.State)
	}
	return at
}

// walk takes random steps from a known state and returns their number. Each walk has its own weights for the actions,
// so that actions with many instances do not dominate.
func (e *exploration) walk(searched int) (moves int) {
	at := e.rand.IntN([]int{len(e.steps), searched, min(searched, 64)}[e.rand.IntN(3)])
	weights := map[string]float64{}
	for moves = 1; moves < 40 && e.running(); moves++ {
		var steps []Step
		counts := map[string]float64{}
		key := e.Key(e.steps[at].State)
		e.Next(e.steps[at].State, func(label string, to State) {
			if e.Key(to) != key {
				steps = append(steps, Step{label, to})
				counts[actionOf(label)]++
			}
		})
		if len(steps) == 0 {
			break
		}
		var pick Step
		total := 0.0
		for _, step := range steps {
			action := actionOf(step.Label)
			if weights[action] == 0 {
				weights[action] = float64(int(1) << (2 * e.rand.IntN(3)))
			}
			weight := weights[action] / counts[action]
			if total += weight; e.rand.Float64()*total <= weight {
				pick = step
			}
		}
		at = e.visit(at, pick)
	}
	return moves
}

func actionOf(label string) string {
	action, _, _ := strings.Cut(label, "(")
	return action
}

// trace returns the path to the last state.
func (e *exploration) trace() (steps []Step) {
	for at := len(e.steps) - 1; at >= 0; at = e.parents[at] {
		steps = append(steps, e.steps[at])
	}
	slices.Reverse(steps)
	return steps
}
