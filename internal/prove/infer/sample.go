package infer

import "math/bits"

// A pool holds steps that were counterexamples to induction for some set of lemmas.
type pool struct {
	steps  []Counterexample
	parts  map[*Problem]*part // by Counterexample.In
	unsafe set                // the steps that violate a property
	masks  map[*cube][2]set   // the steps whose first and second states a cube matches
}

// A part has the steps of one size.
type part struct {
	size      *size
	from, to  *table
	positions []int // in the pool
}

func newPool() *pool { return &pool{parts: map[*Problem]*part{}, masks: map[*cube][2]set{}} }

func (p *pool) add(steps []Counterexample) {
	for _, step := range steps {
		k, part := len(p.steps), p.parts[step.In]
		if p.steps = append(p.steps, step); k%64 == 0 {
			p.unsafe = append(p.unsafe, 0)
		}
		if step.Property != "" {
			p.unsafe[k/64] |= 1 << (k % 64)
		}
		part.from.add(step.From)
		part.to.add(step.To)
		part.positions = append(part.positions, k)
	}
	clear(p.masks)
}

func (p *pool) mask(c *cube) [2]set {
	m, known := p.masks[c]
	if known {
		return m
	}
	m = [2]set{make(set, len(p.unsafe)), make(set, len(p.unsafe))}
	for _, part := range p.parts {
		for side, t := range []*table{part.from, part.to} {
			for w, left := range t.excluded(c) {
				for ; left != 0; left &= left - 1 {
					k := part.positions[64*w+bits.TrailingZeros64(left)]
					m[side][k/64] |= 1 << (k % 64)
				}
			}
		}
	}
	p.masks[c] = m
	return m
}

// open returns the positions of the steps that are counterexamples for the given lemmas.
func (p *pool) open(cubes []*cube) (open []int) {
	from, to := make(set, len(p.unsafe)), make(set, len(p.unsafe))
	for _, c := range cubes {
		m := p.mask(c)
		for w := range from {
			from[w], to[w] = from[w]|m[0][w], to[w]|m[1][w]
		}
	}
	for w := range from {
		for left := (to[w] | p.unsafe[w]) &^ from[w]; left != 0; left &= left - 1 {
			open = append(open, 64*w+bits.TrailingZeros64(left))
		}
	}
	return open
}

// counterexample returns a step, with what its second state violates.
func (p *pool) counterexample(k int, cubes []*cube) *Counterexample {
	step := p.steps[k]
	for at, c := range cubes {
		if step.Property == "" && step.Lemma < 0 && p.mask(c)[1].has(k) {
			step.Lemma = at
		}
	}
	return &step
}

const (
	walkers     = 128
	enoughFound = 48
)

// sample looks for counterexamples to induction with at most the given number of mutations. States that satisfy the
// lemmas are too rare to draw at random, so it walks among them: it starts from reachable states and from earlier
// counterexamples, and undoes each mutation that violates a lemma. It also returns the number of states tested.
func (s *search) sample(mutations int) (found []Counterexample, tested int) {
	seeds := s.seeds()
	start := func() State {
		if len(seeds) > 0 && s.rand.IntN(3) == 0 {
			return seeds[s.rand.IntN(len(seeds))]
		}
		return s.good.states[s.rand.IntN(len(s.good.states))]
	}
	at, proposed := make([]State, walkers), make([]State, walkers)
	seen, safe := map[uint64]bool{}, map[uint64]bool{}
	for done := 0; done < mutations && len(found) < enoughFound && s.ctx.Err() == nil; done += walkers {
		for k := range at {
			if at[k] == nil || s.rand.IntN(4<<(k%6)) == 0 { // some walks stay near their start, others go far
				at[k] = start()
			}
			proposed[k] = at[k]
			for more := true; more; more = s.rand.IntN(3) == 0 {
				if state := s.Mutate(proposed[k], s.rand); state != nil {
					proposed[k] = state
				}
			}
		}
		var fresh []State
		excluded := s.table(proposed).excluded(s.cubes...)
		for k, state := range proposed {
			if excluded.has(k) {
				continue
			}
			if key := s.Key(state); seen[key] {
				at[k] = state
			} else if s.Violated(state) == "" {
				at[k], seen[key], safe[key], fresh = state, true, true, append(fresh, state)
			}
		}
		tested += len(fresh)
		steps, successors := s.escapes(fresh, safe)
		if found = append(found, steps...); len(found) > 0 {
			mutations = min(mutations, 2*done+4*walkers)
		}
		for k := 0; k < walkers/16 && len(successors) > 0; k++ { // a step changes several fields consistently
			at[s.rand.IntN(walkers)] = successors[s.rand.IntN(len(successors))]
		}
	}
	return found, tested
}

// seeds returns the first states of earlier counterexamples that satisfy the lemmas.
func (s *search) seeds() (states []State) {
	from := s.steps.parts[s.given].from
	excluded := from.excluded(s.cubes...)
	for k, state := range from.states {
		if !excluded.has(k) {
			states = append(states, state)
		}
	}
	return states
}

// escapes returns, for each state, a step that violates a property or a lemma, if there is one, and the new successors
// that violate nothing. It skips the states whose keys are in safe, and adds to it.
func (s *search) escapes(states []State, safe map[uint64]bool) (found []Counterexample, good []State) {
	var steps []Counterexample
	var successors []State
	var origins []int
	for k, from := range states {
		s.Next(from, func(label string, to State) {
			if !safe[s.Key(to)] {
				steps = append(steps, Counterexample{From: from, To: to, Label: label, Lemma: -1, In: s.given})
				successors, origins = append(successors, to), append(origins, k)
			}
		})
	}
	excluded, last := s.table(successors).excluded(s.cubes...), -1
	for k, step := range steps {
		if origins[k] == last {
			continue
		}
		if step.Property = s.Violated(step.To); step.Property != "" || excluded.has(k) {
			found, last = append(found, step), origins[k]
		} else {
			safe[s.Key(step.To)], good = true, append(good, step.To)
		}
	}
	return found, good
}
