package infer

import (
	"context"
	"slices"
)

// generalEffort replaces Options.Effort in Generalise.
const generalEffort = 200

// A Lesson is a size at which a solver has refuted the lemmas.
type Lesson struct {
	Size *Problem // nil for the search's own
	// From has the first states of the solver's counterexamples. The search ignores those that it cannot reproduce.
	From []State
}

// Generalise continues a search until the lemmas are also inductive on samples of its other sizes, to which it adds
// that of the lesson. It returns nil if that size is unsafe or does not fit.
func (n *Session) Generalise(ctx context.Context, lesson Lesson) (*Result, error) {
	s := n.s
	s.ctx, s.general = ctx, true
	s.effort, s.Effort = 0, generalEffort
	if s.steps.parts[lesson.Size] == nil {
		if z, _ := n.add(lesson.Size); z == nil {
			return nil, nil
		}
		if k := slices.Index(s.Further, lesson.Size); k >= 0 {
			n.start.Further = append(slices.Clip(n.start.Further), k)
		}
	}
	leave := s.enter(s.steps.parts[lesson.Size].size)
	s.steps.add(s.reproduce(lesson.From))
	leave()
	invalid := func(c *cube) bool {
		return slices.ContainsFunc(s.sizes, func(z *size) bool { return z.good.excluded(c).count() > 0 })
	}
	s.cubes = slices.DeleteFunc(s.cubes, invalid)
	s.spare = slices.DeleteFunc(s.spare, invalid)
	return n.result()
}

// sampleSizes is sample, at the first size that has counterexamples. It counts only the states of the search's own.
func (s *search) sampleSizes(mutations int) (found []Counterexample, tested int) {
	found, tested = s.sample(mutations)
	for k := 1; s.general && len(found) == 0 && k < len(s.sizes); k++ {
		leave := s.enter(s.sizes[k])
		found, _ = s.sample(mutations / 2)
		leave()
	}
	return found, tested
}
