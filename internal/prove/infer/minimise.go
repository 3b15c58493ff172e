package infer

import (
	"fmt"
	"slices"
)

// Limits on the choice of a small set of lemmas: how many sets are sampled, and how many are considered for each.
const (
	maxTrials  = 300
	attempts   = 12
	maxReserve = 32
)

// lighten looks among all lemmas that were found for lighter sets that sampling does not refute. Unlike prune, it can
// drop lemmas that only support each other. It reports whether it has come across a counterexample to the current set.
func (s *search) lighten() (refuted bool) {
	all := s.candidates()
	for ; !refuted && s.trials < maxTrials && s.ctx.Err() == nil; s.trials++ {
		kept := s.cubes
		if s.cubes = s.lightest(all); s.weight(s.cubes) == s.weight(kept) {
			break
		}
		if found, _ := s.sample(s.Samples / 8); len(found) > 0 {
			s.steps.add(found)
			s.cubes, refuted = kept, len(s.steps.open(kept)) > 0
		}
	}
	s.spare = slices.DeleteFunc(all, func(c *cube) bool { return slices.Contains(s.cubes, c) })
	return refuted
}

// candidates returns the lemmas that were chosen at some time, and the lightest others that differ from them.
func (s *search) candidates() []*cube {
	all, seen := slices.Concat(s.cubes, s.spare), map[string]bool{}
	for _, c := range all {
		seen[fmt.Sprint(s.steps.mask(c))] = true
	}
	slices.SortStableFunc(s.reserve, func(a, b *cube) int { return a.weight(s.features) - b.weight(s.features) })
	most := len(all) + maxReserve
	for _, c := range s.reserve {
		if key := fmt.Sprint(s.steps.mask(c)); len(all) < most && !seen[key] && s.good.excluded(c).count() == 0 {
			seen[key], all = true, append(all, c)
		}
	}
	s.reserve = nil
	return all
}

func (s *search) weight(cubes []*cube) (n int) {
	for _, c := range cubes {
		n += c.weight(s.features)
	}
	return n
}

// lightest returns the lightest of the current lemmas and some other sets that no known step refutes.
func (s *search) lightest(all []*cube) []*cube {
	best := s.cubes
	for k := 0; k < attempts || k < 4*attempts && s.weight(best) == s.weight(s.cubes); k++ {
		if cubes, ok := s.cover(all); ok {
			if cubes = s.irredundant(cubes); s.weight(cubes) < s.weight(best) {
				best = cubes
			}
		}
	}
	return best
}

// cover picks lemmas, greedily but with some noise, until no known step is a counterexample. It avoids lemmas that
// need much support.
func (s *search) cover(all []*cube) (cubes []*cube, ok bool) {
	for {
		open := s.steps.open(cubes)
		if len(open) == 0 {
			return cubes, true
		}
		var best *cube
		most, step := 0.0, open[s.rand.IntN(len(open))]
		for _, c := range all {
			if !s.steps.mask(c)[0].has(step) {
				continue
			}
			left := len(s.steps.open(append(slices.Clip(cubes), c)))
			if score := (0.2 + s.rand.Float64()) / float64((left+8)*c.weight(s.features)); score > most {
				best, most = c, score
			}
		}
		if best == nil {
			return nil, false
		}
		cubes = append(cubes, best)
	}
}

// irredundant drops lemmas without which no known step is a counterexample, the heaviest first.
func (s *search) irredundant(cubes []*cube) []*cube {
	order := slices.Clone(cubes)
	slices.SortStableFunc(order, func(a, b *cube) int { return b.weight(s.features) - a.weight(s.features) })
	for before := -1; before != len(cubes); {
		before = len(cubes)
		for _, c := range order {
			if k := slices.Index(cubes, c); k >= 0 {
				if others := slices.Delete(slices.Clone(cubes), k, k+1); len(s.steps.open(others)) == 0 {
					cubes = others
				}
			}
		}
	}
	return cubes
}

// prune makes the lemmas irredundant, and reports whether it has dropped any.
func (s *search) prune() bool {
	before := s.cubes
	s.cubes = s.irredundant(before)
	for _, c := range before {
		if !slices.Contains(s.cubes, c) {
			s.spare = append(s.spare, c)
		}
	}
	return len(s.cubes) < len(before)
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
