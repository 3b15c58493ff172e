package audit

// This file tests that a model which renumbers its terms or ballots behaves as it would with their real values.

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

const (
	// renumberedSteps is the total length of the runs. They must be long, since real values and ranks begin alike.
	renumberedSteps = 3000
	climbingSteps   = 60_000 // the same for Climbing, whose run ends at about term 220 or ballot 120
	furthestRetreat = 30     // steps
)

// statePair is a state of the model with ranks, and the same state with real values.
type statePair struct{ ranked, plain *State }

// comparison takes the same seeded steps in a model with ranks and in its twin with real values.
type comparison struct {
	ranked, plain *sampler
	random        *rand.Rand
	differs       string // the name of an action that is possible in only one of them
	exhausted     bool   // the real values can rise no further
}

// compare returns a comparison and a run without steps. The run is nil if a model has no initial state.
func compare(ctx context.Context, ranked, plain *machine.Machine) (*comparison, []statePair) {
	c := &comparison{ranked: newSampler(ctx, ranked), plain: newSampler(ctx, plain)}
	c.random = rand.New(rand.NewPCG(1, 2))
	a, b := c.ranked.initial(1), c.plain.initial(1)
	if len(a) == 0 || len(b) == 0 {
		return c, nil
	}
	return c, []statePair{{a[0], b[0]}}
}

// Renumbered takes the same seeded runs in a model with ranks and in its twin with real values. It returns the name of
// an action that is possible in only one of them, or "".
func Renumbered(ctx context.Context, ranked, plain *machine.Machine) string {
	c, start := compare(ctx, ranked, plain)
	for start != nil && c.differs == "" && c.ranked.expanded < renumberedSteps && ctx.Err() == nil {
		at, moved := start[0], true
		for n := 0; moved && n < walkLength; n++ {
			at, moved = c.step(at)
		}
	}
	return c.differs
}

// Climbing is Renumbered with a single run, which goes on while the real values can rise. If the run comes to
// rest, it takes back a few steps, since starting again would lose the high values.
func Climbing(ctx context.Context, ranked, plain *machine.Machine) string {
	c, run := compare(ctx, ranked, plain)
	for run != nil && c.differs == "" && !c.exhausted && c.ranked.expanded < climbingSteps && ctx.Err() == nil {
		if next, moved := c.step(run[len(run)-1]); moved {
			run = append(run, next)
		} else {
			run = run[:max(1, len(run)-1-c.random.IntN(furthestRetreat))]
		}
	}
	return c.differs
}

// step takes one step in both models, unless they have none or differ.
func (c *comparison) step(at statePair) (_ statePair, moved bool) {
	x, y := c.ranked.expand(at.ranked, true), c.plain.expand(at.plain, true)
	if x.mail == nil || y.mail == nil { // the code has panicked, which is for a search to report
		c.exhausted = c.exhausted || x.mail != nil // only the real values did, as they do near an overflow
		return at, false
	}
	if missing, found := lacking(x, y); found {
		c.differs = c.ranked.machine.Actions[missing.Action()].Name
		return at, false
	}
	if missing, found := lacking(y, x); found {
		c.differs = c.plain.machine.Actions[missing.Action()].Name
		return at, false
	}
	choices := slices.DeleteFunc(slices.Clone(y.steps), func(by step) bool {
		k := x.find(by)
		withinRanks := k >= 0 && !x.steps[k].beyond
		c.exhausted = c.exhausted || withinRanks && by.beyond
		return !y.moves(by) || by.beyond || !withinRanks
	})
	if len(choices) == 0 {
		return at, false
	}
	by := choices[c.random.IntN(len(choices))]
	for tries := 0; by.event != machine.Timeout && tries < 2; tries++ { // timeouts raise the values
		by = choices[c.random.IntN(len(choices))]
	}
	return statePair{&State{Raw: x.steps[x.find(by)].to}, &State{Raw: by.to}}, true
}

// lacking returns a step within the bounds of v that the other state lacks, even beyond its bounds.
func lacking(v, other *view) (_ machine.Instance, found bool) {
	k := slices.IndexFunc(v.steps, func(by step) bool { return !by.beyond && v.moves(by) && other.find(by) < 0 })
	if k < 0 {
		return 0, false
	}
	return v.steps[k].id, true
}

// find returns the position of the step with the same action and arguments, or -1.
func (v *view) find(by step) int {
	return slices.IndexFunc(v.steps, func(own step) bool { return own.id == by.id })
}
