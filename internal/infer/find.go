package infer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
)

// A search is the state of one call of Find.
type search struct {
	*instance
	Options
	ctx   context.Context
	rand  *rand.Rand
	atoms []groundAtom
	// good has the states in which every lemma must hold: reachable ones, and those that no candidate excludes.
	good   *table
	larger *table // reachable states of the next size, or nil
	steps  *pool
	cubes  []*cube // the lemmas
	spare  []*cube // lemmas that were dropped as unnecessary
}

const maxGroundAtoms = 100_000

func newSearch(ctx context.Context, in *instance, opts Options) *search {
	return &search{instance: in, Options: opts, ctx: ctx, rand: rand.New(rand.NewPCG(opts.Seed, 1)), steps: in.pool()}
}

// Find searches for lemmas whose conjunction with the problem's safety properties is inductive. The result depends
// only on the problem and the options, unless the context ends.
func Find(ctx context.Context, p *Problem, opts Options) (*Result, error) {
	if err := p.validate(); err != nil {
		return nil, err
	}
	opts.MaxReachable = cmp.Or(opts.MaxReachable, 40_000)
	opts.MaxLiterals, opts.Samples = cmp.Or(opts.MaxLiterals, 6), cmp.Or(opts.Samples, 40_000)
	s := newSearch(ctx, newInstance(p, features(p)), opts)
	e, states, complete := s.explore(opts.MaxReachable)
	r := &Result{Outcome: Stopped, Reachable: len(e.steps), Complete: complete}
	if e.violated != "" {
		r.Outcome, r.Violated, r.Trace = Unsafe, e.violated, e.trace()
		return r, nil
	}
	s.good, s.atoms = s.table(states), groundAtoms(s.instance)
	next, trial := s.nextSize()
	if err := s.run(r); err != nil {
		return nil, err
	}
	for k, c := range s.cubes {
		r.Lemmas = append(r.Lemmas, c.lemma(s.features))
		if r.Outcome == Found {
			r.Removes = append(r.Removes, s.removes(k))
		}
	}
	if r.Outcome == Found {
		if r.Larger = trial; next != nil {
			next.try(s.cubes, trial)
		}
	}
	return r, nil
}

func (p *Problem) validate() error {
	if len(p.Initial) == 0 {
		return errors.New("the model has no initial state")
	}
	atoms := 0
	for _, pred := range p.Predicates {
		if len(pred.Params) >= maxVars {
			return fmt.Errorf("the predicate %s has %d parameters; at most %d are supported",
				pred.Name, len(pred.Params), maxVars-1)
		}
		if atoms += tuples(p.Sorts, pred.Params); atoms > maxGroundAtoms {
			return fmt.Errorf("the predicates have more than %d instances; use smaller constants", maxGroundAtoms)
		}
	}
	return nil
}

// run adds lemmas until there is no counterexample, and sets the outcome.
func (s *search) run(r *Result) error {
	for rebuilt := false; s.ctx.Err() == nil; {
		if open := s.steps.open(s.cubes); len(open) > 0 {
			if r.Open = s.exclude(open); r.Open != nil {
				r.Outcome = Stuck
				return nil
			}
			continue
		}
		// Lemmas that only support each other cannot be dropped one by one, so they are all chosen again, once.
		budget := s.Samples
		if !rebuilt {
			budget /= 4
		} else {
			s.prune()
		}
		found, tested := s.sample(budget)
		if len(found) == 0 && !rebuilt {
			s.spare, s.cubes, rebuilt = s.cubes, nil, true
			continue
		}
		if len(found) == 0 && s.Confirm != nil && s.ctx.Err() == nil {
			var err error
			if found, r.Exhaustive, err = s.confirm(); err != nil && s.ctx.Err() == nil {
				return err
			}
		}
		if len(found) == 0 && (r.Exhaustive || s.ctx.Err() == nil) {
			r.Outcome, r.Sampled = Found, tested
			return nil
		}
		s.steps.add(found)
	}
	return nil
}

// confirm asks the independent checker.
func (s *search) confirm() (found []Counterexample, exhaustive bool, err error) {
	var lemmas []Lemma
	for _, c := range s.cubes {
		lemmas = append(lemmas, c.lemma(s.features))
	}
	answer, err := s.Confirm(s.ctx, lemmas)
	if err != nil || len(answer.From) == 0 {
		return nil, err == nil && answer.Exhaustive, err
	}
	var states []State
	excluded := s.table(answer.From).excluded(s.cubes...)
	for k, state := range answer.From {
		if !excluded.has(k) && s.Violated(state) == "" {
			states = append(states, state)
		}
	}
	if found, _ = s.escapes(states, map[uint64]bool{}); len(found) == 0 {
		err = errors.New("the checker rejects the lemmas, but the search cannot reproduce its counterexample")
	}
	return found, false, err
}

// exclude adds a lemma that excludes some of the open counterexamples. If there is none for the first, every
// invariant that the search can express admits its states. Then exclude drops the lemmas that they violate, or
// returns the counterexample if they violate a property.
func (s *search) exclude(open []int) *Counterexample {
	var states []State
	for _, k := range open {
		states = append(states, s.steps.steps[k].From)
	}
	targets := s.table(states)
	best := s.best(s.spare, targets)
	if best == nil && s.larger != nil {
		best = s.invent(targets, s.good, s.larger)
	}
	if best == nil {
		best = s.invent(targets, s.good)
	}
	switch first := s.steps.steps[open[0]]; {
	case best != nil:
		s.cubes = append(s.cubes, best)
		s.spare = slices.DeleteFunc(s.spare, func(c *cube) bool { return c == best })
		if s.Progress != nil {
			s.Progress(len(s.cubes), len(s.steps.steps))
		}
	case s.ctx.Err() != nil:
	case first.Property != "":
		return &first
	default:
		s.good.add(first.From, first.To)
		both := s.table([]State{first.From, first.To})
		violated := func(c *cube) bool { return both.excluded(c).count() > 0 }
		s.cubes, s.spare = slices.DeleteFunc(s.cubes, violated), slices.DeleteFunc(s.spare, violated)
	}
	return nil
}

// Limits on the search for one lemma.
const (
	maxWork     = 30_000_000
	maxTargets  = 6
	maxWidening = 8
)

// invent returns a cheap cube that matches many targets and no state of the tables, or nil if it finds none for the
// first target.
func (s *search) invent(targets *table, tables ...*table) *cube {
	var generalisers []*generaliser
	for k := 0; k < len(targets.states); k += 1 + len(targets.states)/maxTargets {
		generalisers = append(generalisers, s.generaliser(targets.states[k], tables))
	}
	var candidates []*cube
	for budget, last := 2*literalCost, literalCost*(s.MaxLiterals+1); budget <= last; budget++ {
		if budget > 4*literalCost {
			generalisers = generalisers[:1]
		}
		had := len(candidates)
		for _, g := range generalisers {
			work := maxWork / len(generalisers)
			if had > 0 {
				work /= 16
			}
			candidates = append(candidates, g.cubes(budget, work)...)
		}
		if had > 0 {
			break
		}
	}
	valid := func(c *cube) bool {
		return !slices.ContainsFunc(tables, func(t *table) bool {
			state, _ := t.witness(c)
			return state >= 0
		})
	}
	candidates = s.rank(candidates, targets)
	candidates = candidates[:min(len(candidates), maxWidening)]
	for k, c := range candidates {
		candidates[k] = c.widen(s.Sorts, valid)
	}
	return s.best(candidates, targets)
}

// rank sorts the cubes that match a target by the number of those, relative to their weight. Of cubes that have the
// same weight and match the same targets it keeps one.
func (s *search) rank(cubes []*cube, targets *table) (ranked []*cube) {
	scores, seen := map[*cube]float64{}, map[string]bool{}
	for _, c := range cubes {
		matched, weight := targets.excluded(c), float64(c.weight(s.features))
		if key := fmt.Sprint(matched, weight); matched.count() > 0 && !seen[key] {
			seen[key], scores[c], ranked = true, float64(matched.count())/(weight*weight), append(ranked, c)
		}
	}
	slices.SortStableFunc(ranked, func(a, b *cube) int { return cmp.Compare(scores[b], scores[a]) })
	return ranked
}

func (s *search) best(cubes []*cube, targets *table) *cube {
	if ranked := s.rank(cubes, targets); len(ranked) > 0 {
		return ranked[0]
	}
	return nil
}

// prune drops lemmas without which no known step is a counterexample, the heaviest first.
func (s *search) prune() {
	for again := true; again; {
		again = false
		order := slices.Clone(s.cubes)
		slices.SortStableFunc(order, func(a, b *cube) int { return b.weight(s.features) - a.weight(s.features) })
		for _, c := range order {
			if k := slices.Index(s.cubes, c); s.removes(k) == nil {
				s.cubes, s.spare, again = slices.Delete(s.cubes, k, k+1), append(s.spare, c), true
			}
		}
	}
}

// removes returns a known step that is a counterexample without lemma k, or nil. It prefers one that violates a
// property.
func (s *search) removes(k int) *Counterexample {
	open := s.steps.open(slices.Delete(slices.Clone(s.cubes), k, k+1))
	if len(open) == 0 {
		return nil
	}
	at := max(0, slices.IndexFunc(open, func(k int) bool { return s.steps.steps[k].Property != "" }))
	step := s.steps.steps[open[at]]
	for other, c := range s.cubes {
		if other != k && step.Property == "" && step.Lemma < 0 && s.steps.mask(c)[1].has(open[at]) {
			step.Lemma = other
		}
	}
	return &step
}
