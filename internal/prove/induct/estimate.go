package induct

import (
	"cmp"
	"context"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// cost is the work of enumerating the states that satisfy the lemmas: the partial states, and the complete states and
// their successors, in which all lemmas are evaluated.
type cost struct{ partial, complete float64 }

// What takes some seconds, for a Go model and for a module.
var (
	quickGo     = cost{partial: 6e6, complete: 8e6}
	quickModule = cost{partial: 4e6, complete: 4e6}
)

// Quick estimates whether Check can enumerate the states in seconds, as opposed to minutes. The answer does not
// depend on the machine. Where the estimate rests on few samples, it errs towards false.
func Quick(ctx context.Context, n *machine.Inductive) bool {
	most := quick(n)
	return most.spend((&estimator{cautious: true}).estimate(ctx, n, most.partial))
}

func quick(n *machine.Inductive) cost {
	if n.Machine.Interpreted != nil {
		return quickModule
	}
	return quickGo
}

// spend deducts some work from a budget, and reports whether the budget sufficed.
func (c *cost) spend(work cost) bool {
	c.partial, c.complete = c.partial-work.partial, c.complete-work.complete
	return c.partial >= 0 && c.complete >= 0
}

// Feasible estimates whether Check can enumerate the states within the default of Options.MaxStates.
func Feasible(ctx context.Context, n *machine.Inductive) bool {
	return estimate(ctx, n, 0, defaultStates).partial <= defaultStates
}

// worthEstimating is the limit on states from which a run that exceeds it wastes more time than an estimate takes.
const worthEstimating = 1_000_000

// hopeless reports whether an enumeration is expected to exceed its limit by far. A run with a time limit is not
// refused, since it may find counterexamples meanwhile.
func hopeless(ctx context.Context, n *machine.Inductive, opts Options) bool {
	if opts.Samples > 0 || opts.Timeout > 0 || opts.MaxStates < worthEstimating {
		return false
	}
	if size := space(n); size != nil && size.IsUint64() && size.Uint64() <= opts.MaxStates {
		return false
	}
	limit := 2 * float64(opts.MaxStates)
	return estimate(ctx, n, 0, limit).partial > limit
}

// supportHopeless reports whether the pass that finds lemma dependencies would exceed its limit, and so be in vain. It
// generates at least the partial states of the first pass.
func (r *run) supportHopeless(ctx context.Context, first uint64) bool {
	const few = 10_000 // for so few partial states, trying takes no longer than estimating
	limit := 1.25 * float64(r.opts.MaxSupport)
	return first > r.opts.MaxSupport || first > few && estimate(ctx, r.Inductive, 1, limit).partial > limit
}

// An estimate keeps this many partial states of each length, and tries about this many extensions of them.
const (
	population = 1000
	extensions = 50 * population
)

// fewSurvivors is the number of samples below which a share is uncertain.
const fewSurvivors = 30

// margin returns the factor by which a share may be too small if only n samples support it. It approximates the upper
// end of the 95% confidence interval of a Poisson count.
func margin(n int) float64 {
	count := float64(n)
	return (count + 2*math.Sqrt(count) + 2) / count
}

// estimate predicts the cost by stochastic enumeration: it extends a random population of partial states by one
// variable at a time, and multiplies the shares that survive. It stops when the partial states exceed most. If the
// model's code fails, it returns what it has, so that the real run reports the failure. A state
// survives if lemmas are false for at most slack elements.
func estimate(ctx context.Context, n *machine.Inductive, slack int, most float64) cost {
	return (&estimator{slack: slack}).estimate(ctx, n, most)
}

type estimator struct {
	prover   machine.Prover
	rng      *rand.Rand
	assigned []int // the choices that the prover has
	slack    int
	cautious bool  // round up the shares that few samples support
	cases    []int // for each state of the current level, the number of false cases
}

func (e *estimator) estimate(ctx context.Context, n *machine.Inductive, most float64) (c cost) {
	_ = limit.Call(func() {
		e.prover, e.rng, e.cases = n.NewProver(), rand.New(rand.NewPCG(1, 2)), []int{0}
		level, states, sampled := [][]int{nil}, 1.0, false
		for k := 0; k < len(n.Variables) && len(level) > 0; k++ {
			if c.partial > most || ctx.Err() != nil {
				return
			}
			var tried, kept float64
			before := len(level)
			weight := states / float64(before)
			level, tried, kept = e.extend(level, k)
			c.partial, states = c.partial+weight*tried, weight*kept
			if left := len(level); e.cautious && sampled && before >= fewSurvivors && 0 < left && left < fewSurvivors {
				states *= margin(left)
			}
			sampled = sampled || len(level) == population
		}
		c.complete = states
		c.complete *= 1 + e.successors(level)
	})
	return c
}

// extend returns a sample of the extensions of a level that no lemma rejects, and estimates how many extensions there
// are in all, and how many of those.
func (e *estimator) extend(level [][]int, k int) (next [][]int, tried, kept float64) {
	type child struct {
		parent, value, cases int
		key                  float64
	}
	var children []child
	for parent, choices := range level {
		e.assign(choices)
		n := e.prover.Choices(k)
		some := min(n, extensions/len(level))
		tried += float64(n)
		for v := range some {
			if some < n {
				v = e.rng.IntN(n)
			}
			e.prover.Assign(k, v)
			if _, cases := e.prover.Decided(k); e.cases[parent]+cases <= e.slack {
				weight := float64(n) / float64(some)
				kept += weight
				children = append(children, child{parent, v, e.cases[parent] + cases, e.rng.ExpFloat64() / weight})
			}
		}
	}
	if len(children) > population {
		sorting.Func(children, func(a, b child) int { return cmp.Compare(a.key, b.key) })
		children = children[:population]
		sorting.StableFunc(children, func(a, b child) int { return a.parent - b.parent })
	}
	e.cases = e.cases[:0]
	for _, c := range children {
		e.cases = append(e.cases, c.cases)
		next = append(next, append(slices.Clip(level[c.parent]), c.value))
	}
	return next, tried, kept
}

// successors returns the mean number of successors of some complete states.
func (e *estimator) successors(level [][]int) (mean float64) {
	for _, choices := range level {
		e.assign(choices)
		e.prover.Complete()
		_ = limit.Call(func() { mean += float64(e.prover.Expand(machine.Ignore{}, false)) / float64(len(level)) })
	}
	return mean
}

// assign gives the prover a partial state. It keeps the choices that this shares with the last one.
func (e *estimator) assign(choices []int) {
	same := 0
	for same < min(len(choices), len(e.assigned)) && choices[same] == e.assigned[same] {
		same++
	}
	for k := same; k < len(choices); k++ {
		e.prover.Choices(k)
		e.prover.Assign(k, choices[k])
	}
	e.assigned = choices
}
