package gostate

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/prove/found"
	"github.com/mcheck/mcheck/internal/prove/induct"
	"github.com/mcheck/mcheck/internal/prove/infer"
)

// A minimal invariant may hold in too many states for the checker, although a stronger one does not. The search is then
// given arbitrary states that satisfy it as if they were counterexamples, and adds lemmas that exclude them.

// Limits on that strengthening.
const (
	maxRounds     = 12
	statesInRound = 8
	walkLength    = 1500
)

var errCrowded = errors.New("too many states satisfy the lemmas")

// Find runs the search. If no invariant that it finds is small enough for the checker, it returns a minimal one.
func (g *Model) Find(ctx context.Context, opts infer.Options) (*infer.Result, error) {
	result, err := infer.Find(ctx, g.Problem, opts)
	if err == nil && g.open != nil && result.Open != nil && result.Open.Property == found.TypeCorrect {
		g.open = nil // the bounds of the space limit more than the number of messages
		clear(g.outside)
		result, err = infer.Find(ctx, g.Problem, opts)
	}
	if errors.Is(err, errCrowded) || err == nil && result.Open != nil && result.Open.Property == found.Surplus {
		g.rounds = -1
		result, err = infer.Find(ctx, g.Problem, opts)
	}
	if err == nil {
		g.shrink(result)
	}
	return result, err
}

// crowded is the answer of Confirm if the checker has refused the lemmas for the number of their states.
func (g *Model) crowded(lemmas []infer.Lemma) (answer infer.Confirmation, err error) {
	g.checked = &induct.Result{
		Verdict: induct.Incomplete, Reason: "too many states satisfy them; use smaller constants or a larger --max-states",
	}
	if g.rounds < 0 || g.Bounded() {
		return answer, nil
	}
	if g.rounds++; g.rounds > maxRounds {
		return answer, errCrowded
	}
	var cases []machine.LemmaCase
	for _, l := range lemmas {
		cases = append(cases, g.compile("", l, false).Cases...)
	}
	satisfies := func(s infer.State) bool {
		fails := func(c machine.LemmaCase) bool { return c.Check(s.(*state).at) != nil }
		// The properties are ignored: the checker evaluates them last, so they do not prune.
		return s != nil && !slices.ContainsFunc(cases, fails)
	}
	r := rand.New(rand.NewPCG(3, uint64(g.rounds)))
	for range statesInRound {
		s := g.starts[r.IntN(len(g.starts))]
		for range walkLength {
			next := g.mutate(s, r)
			for next != nil && r.IntN(2) == 0 {
				next = g.mutate(next, r)
			}
			if satisfies(next) {
				s = next
			}
		}
		if !g.reachable[g.key(s)] {
			answer.From = append(answer.From, &state{at: s.(*state).at, of: g, surplus: true})
		}
	}
	if len(answer.From) == 0 {
		return answer, errCrowded
	}
	return answer, nil
}
