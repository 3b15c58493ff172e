package infer

import (
	"cmp"
	"fmt"
	"slices"
)

// Limits on the search for one lemma.
const (
	maxWork     = 30_000_000
	maxTargets  = 4
	maxWidening = 8
	variations  = 256 // mutations that tell which facts of a counterexample matter
)

// invent returns a cheap cube that matches many of the open counterexamples and no reachable state, or nil if it finds
// none for the first. It prefers facts that matter, and cubes that are also valid at larger sizes.
func (s *search) invent(open []int, targets *table) *cube {
	tables := []*table{s.good}
	for _, z := range s.sizes {
		if z != s.size {
			tables = append(tables, z.good)
		}
	}
	var generalisers []*generaliser
	for k := 0; k < len(open); k += 1 + len(open)/maxTargets {
		variants := s.variants(s.steps.counterexample(open[k], s.cubes))
		generalisers = append(generalisers, s.generaliser(s.table(variants), tables))
	}
	best := s.cheapest(generalisers, targets, s.maxCost())
	// A very short lemma about incidental facts may later replace several others.
	s.cheapest([]*generaliser{s.generaliser(s.table(targets.states[:1:1]), tables)}, targets, 2*literalCost)
	if best == nil {
		s.effort += failureEffort
	}
	for ; best == nil && len(tables) > 0 && s.ctx.Err() == nil; tables = tables[:min(2, len(tables)-1)] {
		best = s.cheapest([]*generaliser{s.generaliser(s.table(targets.states[:1:1]), tables)}, targets, s.maxCost())
		if s.general {
			break
		}
	}
	return best
}

func (s *search) maxCost() int { return literalCost * (s.MaxLiterals + 1) }

// variants returns the first state of a counterexample, and mutations of it from which the same action causes the
// same violation. A fact that one of them lacks probably does not matter.
func (s *search) variants(c *Counterexample) []State {
	var states, successors []State
	seen := map[uint64]bool{s.Key(c.From): true}
	for range variations {
		if state := s.Mutate(c.From, s.rand); state != nil && !seen[s.Key(state)] {
			seen[s.Key(state)], states = true, append(states, state)
		}
	}
	var origins []int
	excluded := s.table(states).excluded(s.cubes...)
	for k, state := range states {
		if !excluded.has(k) && s.Violated(state) == "" {
			s.Next(state, func(label string, to State) {
				if label == c.Label {
					successors, origins = append(successors, to), append(origins, k)
				}
			})
		}
	}
	violates := func(k int) bool { return s.Violated(successors[k]) == c.Property }
	if c.Property == "" {
		violates = s.table(successors).excluded(s.cubes[c.Lemma]).has
	}
	variants, last := []State{c.From}, -1
	for k, origin := range origins {
		if origin != last && violates(k) {
			variants, last = append(variants, states[origin]), origin
		}
	}
	return variants
}

// cheapest raises the budget until a generaliser finds cubes, and once more. It returns the best of these, or nil.
func (s *search) cheapest(generalisers []*generaliser, targets *table, most int) *cube {
	var candidates []*cube
	for budget, had := 2*literalCost, false; budget <= most && !had; budget++ {
		had = len(candidates) > 0
		for _, g := range generalisers {
			work := maxWork / len(generalisers)
			if had {
				work /= 16
			}
			candidates = append(candidates, g.cubes(budget, work)...)
		}
	}
	valid := func(c *cube) bool {
		return !slices.ContainsFunc(generalisers[0].tables, func(t *table) bool {
			state, _ := t.witness(c)
			return state >= 0
		})
	}
	candidates = s.rank(candidates, targets)
	candidates = candidates[:min(len(candidates), maxWidening)]
	for k, c := range candidates {
		candidates[k] = c.widen(s.Sorts, valid)
	}
	s.reserve = append(s.reserve, candidates...)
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
