package explorer_test

import (
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// oracle is a small system and what it takes to judge its lassos.
type oracle struct {
	system   system
	n        int
	kind     machine.Kind
	p, q     []int
	cut      []int // vertices excluded by the constraint
	refused  []int // vertices that the bound refuses to go to
	strong   [2]bool
	each     [2]bool
	enforced [2]bool // the action is fair
}

func randomOracle(r *rand.Rand) *oracle {
	o := &oracle{n: 1 + r.IntN(4)}
	some := func(odds int) (out []int) {
		for v := range o.n {
			if r.IntN(odds) == 0 {
				out = append(out, v)
			}
		}
		return out
	}
	o.p, o.q, o.kind = some(2), some(2), machine.KindEventually+machine.Kind(r.IntN(4))
	if r.IntN(2) == 0 {
		o.cut, o.refused = some(5), some(5)
	}
	o.system = system{init: []int{r.IntN(o.n)}}
	for a := range 2 {
		var steps [][2]int
		for range r.IntN(2*o.n + 1) {
			steps = append(steps, [2]int{r.IntN(o.n), r.IntN(o.n)})
		}
		name := string(rune('A' + a))
		o.system.acts = append(o.system.acts, act{name, steps})
		o.strong[a], o.each[a], o.enforced[a] = r.IntN(2) == 0, r.IntN(2) == 0, r.IntN(3) > 0
		if o.enforced[a] {
			make := map[[2]bool]func(...string) spec.Fairness{
				{false, false}: spec.WF, {true, false}: spec.SF, {false, true}: spec.WFEach, {true, true}: spec.SFEach,
			}[[2]bool{o.strong[a], o.each[a]}]
			o.system.fair = append(o.system.fair, make(name))
		}
	}
	o.system.inside = func(v int) bool { return !slices.Contains(o.cut, v) }
	o.system.allowed = func(v int) bool { return !slices.Contains(o.refused, v) }
	o.system.property = map[machine.Kind]spec.Property[vertex]{
		machine.KindEventually: spec.Eventually("F", at(o.p...)), machine.KindAlwaysEventually: spec.AlwaysEventually("F", at(o.p...)),
		machine.KindEventuallyAlways: spec.EventuallyAlways("F", at(o.p...)), machine.KindLeadsTo: spec.Temporal("F", spec.LeadsTo(is("P", o.p...), is("Q", o.q...))),
	}[o.kind]
	return o
}

func (o *oracle) inside(v int) bool { return o.system.inside(v) }

// verdict tries all lassos of a few states.
func (o *oracle) verdict() explorer.Verdict {
	if !o.inside(o.system.init[0]) {
		return explorer.Incomplete // there is no state, hence no behaviour
	}
	violated, bounded, fair := false, false, false
	var walk func(states []int)
	walk = func(states []int) {
		for loop := range states {
			bad := !o.holds(states, loop)
			violated = violated || bad && o.fair(states, loop, true)
			bounded = bounded || bad && o.fair(states, loop, false)
			fair = fair || o.fair(states, loop, true)
		}
		if len(states) == 9 {
			return
		}
		for w := range o.n {
			if o.step(states[len(states)-1], w) {
				walk(append(slices.Clone(states), w))
			}
		}
	}
	walk(o.system.init)
	switch {
	case violated:
		return explorer.Violated
	case bounded || !fair:
		return explorer.Incomplete
	}
	return explorer.Holds
}

// taken reports whether the step from v to w, w not being v, is one of action a.
func (o *oracle) taken(a, v, w int) bool {
	return v != w && slices.Contains(o.system.acts[a].steps, [2]int{v, w})
}

// step reports whether the step is in the graph; back to itself or to its
// successor.
func (o *oracle) step(v, w int) bool {
	return v == w || o.inside(w) && !slices.Contains(o.refused, w) && (o.taken(0, v, w) || o.taken(1, v, w))
}

// fair reports whether the lasso, to whose loop there is a step back, is fair.
func (o *oracle) fair(states []int, loop int, cutEnables bool) bool {
	back := func(k int) int {
		if k+1 == len(states) {
			return states[loop]
		}
		return states[k+1]
	}
	if !o.step(states[len(states)-1], states[loop]) {
		return false
	}
	for a := range 2 {
		if !o.enforced[a] {
			continue
		}
		groups := [][]int{{0, 1, 2, 3}}
		if o.each[a] {
			groups = [][]int{{0}, {1}, {2}, {3}}
		}
		for _, targets := range groups {
			taken, always, once := false, true, false
			for k := loop; k < len(states); k++ {
				enabled := slices.ContainsFunc(targets, func(w int) bool {
					return o.taken(a, states[k], w) && (cutEnables || o.step(states[k], w))
				})
				always, once = always && enabled, once || enabled
				taken = taken || slices.Contains(targets, back(k)) && o.taken(a, states[k], back(k))
			}
			if !taken && (o.strong[a] && once || !o.strong[a] && always) {
				return false
			}
		}
	}
	return true
}

func (o *oracle) holds(states []int, loop int) bool {
	p := func(v int) bool { return slices.Contains(o.p, v) }
	switch o.kind {
	case machine.KindEventually:
		return slices.ContainsFunc(states, p)
	case machine.KindAlwaysEventually:
		return slices.ContainsFunc(states[loop:], p)
	case machine.KindEventuallyAlways:
		return !slices.ContainsFunc(states[loop:], func(v int) bool { return !p(v) })
	}
	q := func(v int) bool { return slices.Contains(o.q, v) }
	for k, v := range states {
		if p(v) && !slices.ContainsFunc(states[min(k, loop):], q) {
			return false
		}
		if p(v) && k < loop && !slices.ContainsFunc(states[k:], q) {
			return false
		}
	}
	return true
}
