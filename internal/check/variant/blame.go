package variant

import (
	"context"
	"maps"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/check/original"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/model/builtin"
)

// OriginalHolds reports whether the original is a built-in model at the constants of one of its safety bugs, where
// TestCorrectAtBugConstants has already searched it.
func OriginalHolds(e *catalog.Entry, c catalog.Constants) bool {
	shared, err := original.Constants(e, c)
	return err == nil && builtin.Is(e.Original) && slices.ContainsFunc(OfBugs(e, c), func(x Exposing) bool {
		tested, err := e.Original.Stable().Current().Constants(nil, x.Bug)
		return err == nil && !x.Temporal && maps.Equal(tested.Values, shared.Values)
	})
}

// suits reports whether the protocol is meant for the constants, as far as a brief search shows.
func suits(ctx context.Context, e *catalog.Entry, c catalog.Constants) bool {
	if Build(e, c) == nil {
		return false
	}
	var b Baseline
	b.Options.MaxStates = unreducedStates
	r, err := SearchCorrect(ctx, e, c, b)
	return r == nil || err != nil || r.Violation() == nil || r.Violation().Kind != explorer.Safety
}

// fitted returns a larger cluster as it is, or else with each setting, such as a quorum, whose least increase makes
// the original hold.
func fitted(ctx context.Context, e *catalog.Entry, c catalog.Constants) (all []catalog.Constants) {
	settings := slices.DeleteFunc(slices.Clone(e.Params), func(p catalog.Param) bool {
		return p.Bound || p.Switch || p.Choices != nil || p.Optional || p.Name == Nodes(e)
	})
	if len(settings) == 0 && Build(e, c) != nil || suits(ctx, e, c) {
		return []catalog.Constants{c}
	}
	for more := 1; more <= mostAdded && all == nil; more++ {
		for _, p := range settings {
			// More processes of another kind repair no violation. They only put it beyond a brief search.
			hides := p.Counts != "" && Build(e, c) != nil
			if raised := c.With(p.Name, c.Int(p.Name)+more); !hides && suits(ctx, e, raised) {
				all = append(all, raised)
			}
		}
	}
	return all
}

// IsLemma reports whether a property of a copy is only a step of its proof, which a safe variant may violate.
func IsLemma(e *catalog.Entry, c catalog.Constants, name string) bool {
	if !Assessable(e) || c.Bug != "" || e.Proof == nil {
		return false
	}
	m := Build(e, c)
	if m == nil {
		return false
	}
	p := Property(m, name)
	cites := func(o catalog.Obligation) bool { return o.Property == name && o.Claim != catalog.ClaimViolated }
	return p != nil && p.OnRequest && !p.Kind.Temporal() && slices.ContainsFunc(e.Proof.Obligations, cites)
}

// AddedSteps returns the positions of the steps of a trace that the original cannot take on the fields that it shares
// with the copy. It returns nil if the two cannot be compared.
func AddedSteps(e *catalog.Entry, c catalog.Constants, trace []explorer.Step) (added []int) {
	_ = limit.Call(func() { // the original's code may fail after an added step
		from, err := original.At(e, c)
		if err != nil || len(trace) == 0 {
			return
		}
		both, err := newComparison(&Effect{}, Build(e, c), from.Untyped(), false)
		if err == nil && both.effect.Kind != Adds { // otherwise the initial state may be at fault
			both.follow(trace, func(k int) { added = append(added, k) })
		}
	})
	return added
}

func (c *comparison) follow(trace []explorer.Step, added func(int)) {
	viewer := c.edited.machine.NewWorker()
	shows := func(k int, state string) bool {
		viewer.LoadRaw([]byte(state))
		v := viewer.State()
		v.Fields = slices.DeleteFunc(slices.Clone(v.Fields), func(f machine.Field) bool { // a trace may hide history
			return !slices.ContainsFunc(trace[k].State.Fields, func(g machine.Field) bool { return g.Name == f.Name })
		})
		return v.Equal(trace[k].State)
	}
	start := slices.IndexFunc(c.starts, func(state string) bool { return shows(0, state) })
	if start < 0 {
		return
	}
	state := c.starts[start]
	for k := 1; k < len(trace); k++ {
		c.edited.expand(state)
		c.original.expand(c.edited.shared(state))
		next := slices.IndexFunc(c.edited.steps, func(t step) bool {
			return c.edited.action(t) == trace[k].Action && shows(k, t.to)
		})
		if next < 0 {
			return
		}
		taken := c.edited.steps[next]
		if taken.shared != c.original.parent && !c.original.reaches(taken.shared) {
			added(k)
		}
		state = taken.to
	}
}
