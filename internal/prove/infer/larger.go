package infer

import "slices"

// A size is a problem whose sorts and predicates are in the order of the search.
type size struct {
	*instance
	given *Problem // as the caller knows it; nil for the search's own
	// good has the states in which every lemma must hold: reachable ones, and then those that no candidate excludes.
	good      *table
	reachable int // how many are reachable
	atoms     []groundAtom
}

// reach sets the reachable states.
func (z *size) reach(states []State) {
	z.good, z.reachable, z.atoms = z.table(states), len(states), groundAtoms(z.instance)
}

// include makes the states of a size constrain the lemmas.
func (s *search) include(z *size) {
	s.sizes = append(s.sizes, z)
	s.steps.parts[z.given] = &part{size: z, from: z.table(nil), to: z.table(nil)}
}

// enter makes the search work at a size, until its result is called.
func (s *search) enter(z *size) func() {
	outer := s.size
	s.size = z
	return func() { s.size = outer }
}

// add explores another size, and returns it if its reachable states now constrain the lemmas. The trial says why it
// is unsafe or does not fit.
func (n *Session) add(other *Problem) (*size, *Trial) {
	s := n.s
	p, why := s.aligned(other)
	if p == nil {
		return nil, &Trial{Skipped: why}
	}
	z := &size{instance: newInstance(p, s.features), given: other}
	e, states, _ := newSearch(s.ctx, z, s.Options).explore(s.MaxReachable / 8)
	trial := &Trial{}
	if e.violated != "" {
		trial.Violated, trial.Trace = e.violated, e.trace()
		trial.Skipped = "a reachable state of that size violates " + e.violated
		states = nil
		for _, step := range e.steps[:len(e.steps)-1] { // the last may not be type-correct
			states = append(states, step.State)
		}
	}
	if z.reach(states); e.violated != "" || p.OnlyTest {
		n.tested = append(n.tested, z)
		return nil, trial
	}
	s.include(z)
	return z, trial
}

// falseIn returns another size with a reachable state that matches a cube, or nil.
func (n *Session) falseIn(c *cube) *Problem {
	for _, z := range slices.Concat(n.s.sizes[1:], n.tested) {
		matched := z.good.excluded(c)
		for k := range z.reachable {
			if matched.has(k) {
				return z.given
			}
		}
	}
	return nil
}

// aligned returns a larger problem with its sorts and predicates in the order of this one, or why it cannot.
func (s *search) aligned(larger *Problem) (*Problem, string) {
	p := *larger
	if err := p.validate(); err != nil {
		return nil, err.Error()
	}
	p.Sorts, p.Predicates = nil, nil
	for _, sort := range s.Sorts {
		k := slices.IndexFunc(larger.Sorts, func(x Sort) bool { return x.Name == sort.Name })
		if k < 0 || larger == s.Larger && larger.Sorts[k].Size < sort.Size {
			return nil, "the set " + sort.Name + " is missing or smaller at that size"
		}
		p.Sorts = append(p.Sorts, larger.Sorts[k])
	}
	for _, pred := range s.Predicates {
		k := slices.IndexFunc(larger.Predicates, func(x Predicate) bool {
			return x.Name == pred.Name && slices.EqualFunc(x.Params, pred.Params, func(a, b int) bool {
				return larger.Sorts[a].Name == s.Sorts[b].Name
			})
		})
		if k < 0 {
			return nil, "the predicate " + pred.Name + " is not defined at that size"
		}
		pred.Holds, pred.Digest = larger.Predicates[k].Holds, larger.Predicates[k].Digest
		p.Predicates = append(p.Predicates, pred)
	}
	return &p, ""
}

// FailsWhenLarger reports whether the lemmas are known to be false, or not inductive, at a larger size.
func (r *Result) FailsWhenLarger() bool {
	return r.Larger != nil && r.Larger.Counterexample != nil || r.NotInductiveIn != nil || r.FalseWhenLarger()
}

// FalseWhenLarger reports whether a lemma is false in a reachable state of another size.
func (r *Result) FalseWhenLarger() bool {
	return slices.ContainsFunc(r.FalseIn, func(p *Problem) bool { return p != nil })
}

// try samples the search's instance for a counterexample to the given lemmas.
func (s *search) try(cubes []*cube, trial *Trial, mutations int) {
	s.cubes = cubes
	var starts []State
	excluded := s.good.excluded(cubes...)
	for k, state := range s.good.states[:s.reachable] {
		if !excluded.has(k) {
			starts = append(starts, state)
		}
	}
	if s.table(s.Initial).excluded(cubes...).count() > 0 || len(starts) == 0 {
		trial.Skipped = "an initial state of that size violates a lemma"
		return
	}
	var found []Counterexample
	if excluded.count() > 0 { // a lemma is false there, so some reachable step leaves the invariant
		s.good = s.table(starts)
		found, _ = s.escapes(starts, map[uint64]bool{})
	}
	if len(found) == 0 {
		found, trial.Sampled = s.sample(mutations)
	}
	if len(found) > 0 {
		s.steps.add(found[:1])
		trial.Counterexample = s.steps.counterexample(0, cubes)
	} else if s.ctx.Err() != nil {
		trial.Skipped = "the search was stopped"
	}
}
