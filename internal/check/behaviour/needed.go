package behaviour

import (
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// FaultyStep is like [Diverge], but of the steps that the correct protocol does not take, it returns one that the
// violation needs: the last such that the violation still follows if the correct protocol takes all steps before it.
// The machine m must be compiled as [OptionsFor] says. If the two machines cannot read each other's states, or the
// trace is very long, FaultyStep returns the first step that differs. It returns nil for a lasso that differs
// only because m lacks a step that the correct protocol takes first: see [FindMissing].
func FaultyStep(m, correct *machine.Machine, v *explorer.Behaviour) (*Divergence, error) {
	return faultyStep(m, correct, v, whole(v))
}

// OptionsFor returns the options that compile a model for following a behaviour: without reductions, and with only the
// property that it violates or shows.
func OptionsFor(v *explorer.Behaviour) machine.CompileOptions {
	of := machine.CompileOptions{Properties: []string{}}
	switch {
	case v.Kind == explorer.Reached:
		of.Show = v.Property
	case v.Kind == explorer.Safety && v.Property != explorer.AssertProperty:
		of.Properties = []string{v.Property}
	}
	return of
}

func faultyStep(m, correct *machine.Machine, v *explorer.Behaviour, trace []explorer.Step) (*Divergence, error) {
	first, err := Diverge(correct, trace)
	if first == nil || first.At == 0 || !sameEncoding(m, correct) {
		return first, err
	}
	if preempted(m, correct, v, first) != nil {
		return nil, nil
	}
	c := &comparison{wrong: NewGuide(m), correct: NewGuide(correct), trace: trace, hidden: hidden(m, trace[0].State)}
	if c.path, err = c.wrong.Along(trace); err != nil {
		return first, nil // as for a loop that returns to other values of counters
	}
	differing := c.differing()
	if len(differing) == 0 || differing[0] != first.At {
		return first, nil
	}
	d := c.at(c.needed(differing, v))
	d.Others = slices.DeleteFunc(differing, func(k int) bool { return k == d.At })
	return d, nil
}

// comparison takes the steps of a trace in two machines with the same encoding of states. Either may get a state that
// its code was not written for, so an error counts as a step that it cannot take.
type comparison struct {
	wrong, correct *Guide
	trace          []explorer.Step
	path           Path // of the trace, in wrong
	hidden         []string
}

// after returns the places to which the labelled step of a guide leads from the states of some places.
func (g *Guide) after(from Path, label string) (ends Path) {
	const most = 16 // several steps may have one label
	for _, p := range from {
		if f, err := g.nav.After([]byte(p.Key()), []string{label}); err == nil && f.Steps == 1 {
			ends = append(ends, f.Ends...)
		}
	}
	return ends[:min(len(ends), most)]
}

func sameState(as *explorer.Place) func(*explorer.Place) bool {
	return func(p *explorer.Place) bool { return p.Key() == as.Key() }
}

// differing lists the steps that the correct protocol does not take from the state that the trace has before them.
func (c *comparison) differing() (steps []int) {
	for k := 1; k < len(c.path); k++ {
		if !slices.ContainsFunc(c.correct.after(c.path[k-1:k], c.path[k].Label), sameState(c.path[k])) {
			steps = append(steps, k)
		}
	}
	return steps
}

// needed returns the last of the differing steps before which the correct protocol can stand in for the wrong one.
func (c *comparison) needed(differing []int, v *explorer.Behaviour) int {
	before := map[int]Path{} // where the correct protocol is before each step; it skips those that it cannot take
	at := c.path[differing[0]-1 : differing[0]]
	for k := differing[0]; k <= differing[len(differing)-1]; k++ {
		before[k] = at
		if next := c.correct.after(at, c.path[k].Label); next != nil {
			at = next
		}
	}
	budget := 20_000 // steps
	for _, k := range slices.Backward(differing[1:]) {
		budget -= len(c.path) - k
		if budget < 0 {
			break
		}
		if c.follows(before[k], k, v) {
			return k
		}
	}
	return differing[0]
}

// follows reports whether the steps of the trace from step k on still lead to the violation if they begin elsewhere.
func (c *comparison) follows(at Path, k int, v *explorer.Behaviour) bool {
	goal := c.wrong.GoalOf(v)
	shows := func(p *explorer.Place) bool {
		shown, err := goal(p)
		return shown && err == nil
	}
	for ; k < len(c.path); k++ {
		if slices.ContainsFunc(at, sameState(c.path[k-1])) {
			return true
		}
		if at = c.wrong.after(at, c.path[k].Label); v.Lasso == nil && slices.ContainsFunc(at, shows) {
			return true
		}
	}
	return false
}

// at compares step k with what the correct protocol can do in the state before it.
func (c *comparison) at(k int) *Divergence {
	d := newDivergence(c.trace, k, c.enabled(c.correct, k-1))
	if d.Right != nil {
		return d
	}
	has, fewest := Labels(c.enabled(c.wrong, k-1)), len(d.Step.Args)+1
	for _, s := range c.enabled(c.correct, k-1) {
		if s.Action != d.Step.Action || s.Node != d.Step.Node || slices.Contains(has, s.Label) {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(s.Args), func(arg string) bool { return slices.Contains(d.Step.Args, arg) })
		if len(others) < fewest {
			d.Instead, fewest = &s, len(others)
		}
	}
	return d
}

// enabled lists the steps of a guide from state k of the trace.
func (c *comparison) enabled(g *Guide, k int) (steps []explorer.Step) {
	f, err := g.nav.After([]byte(c.path[k].Key()), nil)
	if err != nil {
		return nil
	}
	ahead, err := g.nav.Ahead(f.Ends[0])
	if err != nil {
		return nil
	}
	steps, _ = g.nav.Trace(ahead.Places, c.hidden) // those before an error are enough
	return steps
}
