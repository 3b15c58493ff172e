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
	*size // at which it is working
	Options
	ctx     context.Context
	rand    *rand.Rand
	sizes   []*size // whose states constrain the lemmas: the problem's own, then the next if there is one
	general bool    // the lemmas must be inductive at all of these
	steps   *pool
	cubes   []*cube // the lemmas
	spare   []*cube // lemmas that were dropped as unnecessary
	reserve []*cube // candidates that were not chosen
	trials  int     // of lighter sets of lemmas
	effort  int     // see Options.Effort
}

const (
	maxGroundAtoms = 100_000
	failureEffort  = 19
)

func newSearch(ctx context.Context, z *size, opts Options) *search {
	s := &search{size: z, Options: opts, ctx: ctx, rand: rand.New(rand.NewPCG(opts.Seed, 1)), steps: newPool()}
	s.include(z)
	return s
}

// Find searches for lemmas whose conjunction with the problem's safety properties is inductive. The result depends
// only on the problem and the options, unless the context ends.
func Find(ctx context.Context, p *Problem, opts Options) (*Result, error) {
	_, r, err := Begin(ctx, p, opts)
	return r, err
}

// A Session is a search that can be continued.
type Session struct {
	s      *search
	start  Result  // what is known before any lemma is
	next   *size   // nil if there is nothing to try the lemmas on
	trial  *Trial  // then says why
	tested []*size // whose states do not constrain the lemmas
}

// Begin is Find, and also returns the session unless the outcome is Unsafe.
func Begin(ctx context.Context, p *Problem, opts Options) (*Session, *Result, error) {
	if err := p.validate(); err != nil {
		return nil, nil, err
	}
	opts.MaxReachable = cmp.Or(opts.MaxReachable, 40_000)
	opts.MaxLiterals, opts.Samples = cmp.Or(opts.MaxLiterals, 6), cmp.Or(opts.Samples, 40_000)
	s := newSearch(ctx, &size{instance: newInstance(p, features(p))}, opts)
	e, states, complete := s.explore(opts.MaxReachable)
	n := &Session{s: s, start: Result{Outcome: Stopped, Reachable: len(e.steps), Complete: complete}}
	if r := n.start; e.violated != "" {
		r.Outcome, r.Violated, r.Trace = Unsafe, e.violated, e.trace()
		return nil, &r, nil
	}
	s.reach(states)
	if p.Larger != nil {
		n.next, n.trial = n.add(p.Larger)
	}
	for k, further := range p.Further {
		_, trial := n.add(further)
		if n.start.Violates = append(n.start.Violates, trial.Violated); trial.Skipped == "" {
			n.start.Further = append(n.start.Further, k)
		}
	}
	r, err := n.result()
	return n, r, err
}

// Resume continues a search that has used up Options.Effort, without that limit.
func (n *Session) Resume(ctx context.Context) (*Result, error) {
	n.s.ctx, n.s.Effort = ctx, 0
	return n.result()
}

// result runs the search.
func (n *Session) result() (*Result, error) {
	s, r := n.s, new(n.start)
	if err := s.run(r); err != nil {
		return nil, err
	}
	for k, c := range s.cubes {
		r.Lemmas, r.FalseIn = append(r.Lemmas, c.lemma(s.features)), append(r.FalseIn, n.falseIn(c))
		if r.Outcome == Found {
			r.Removes = append(r.Removes, s.removes(k))
		}
	}
	if n.trial != nil && (r.Outcome == Found || n.trial.Violated != "") {
		if r.Larger = new(*n.trial); n.next != nil {
			newSearch(s.ctx, new(*n.next), s.Options).try(s.cubes, r.Larger, s.Samples/4)
		}
	}
	for _, z := range s.sizes[1:] {
		r.Constraining = append(r.Constraining, z.given)
		if z == n.next || s.general || r.Outcome != Found || r.FailsWhenLarger() {
			continue
		}
		var trial Trial
		if newSearch(s.ctx, new(*z), s.Options).try(s.cubes, &trial, s.Samples/8); trial.Counterexample != nil {
			r.NotInductiveIn = z.given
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
	for s.ctx.Err() == nil {
		if open := s.steps.open(s.cubes); len(open) > 0 {
			if s.Effort > 0 && s.effort >= s.Effort {
				return nil
			}
			if r.Open = s.exclude(open); r.Open != nil {
				r.Outcome = Stuck
				return nil
			}
			continue
		}
		found, tested := s.sampleSizes(s.Samples / 8)
		if len(found) == 0 && (!s.general && s.lighten() || s.prune()) {
			continue
		}
		if len(found) == 0 {
			found, tested = s.sampleSizes(s.Samples)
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
	if found = s.reproduce(answer.From); len(found) == 0 {
		err = errors.New("the checker rejects the lemmas, but the search cannot reproduce its counterexample")
	}
	return found, false, err
}

// reproduce returns the counterexamples to induction that start in the given states.
func (s *search) reproduce(from []State) []Counterexample {
	var states []State
	excluded := s.table(from).excluded(s.cubes...)
	for k, state := range from {
		if !excluded.has(k) && s.Violated(state) == "" {
			states = append(states, state)
		}
	}
	found, _ := s.escapes(states, map[uint64]bool{})
	return found
}

// exclude adds a lemma that excludes some of the open counterexamples. If there is none for the first, every
// invariant that the search can express admits its states. Then exclude drops the lemmas that they violate, or
// returns the counterexample if they violate a property.
func (s *search) exclude(open []int) *Counterexample {
	in := s.steps.steps[open[0]].In
	open = slices.DeleteFunc(open, func(k int) bool { return s.steps.steps[k].In != in })
	defer s.enter(s.steps.parts[in].size)()
	var states []State
	for _, k := range open {
		states = append(states, s.steps.steps[k].From)
	}
	targets := s.table(states)
	best := s.best(s.spare, targets)
	if best == nil {
		best = s.invent(open, targets)
		s.effort++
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
