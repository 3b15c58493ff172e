package simnet

import (
	"slices"
	"time"
)

// Shrink looks for a smaller plan that fails like p: one with fewer nodes, fewer steps,
// less time, and a better network. It tries at most so many. Fails runs a plan, and says
// when it failed, if it did.
func Shrink(p Plan, tries int, fails func(Plan) (at time.Duration, failed bool)) Plan {
	s := &shrinker{best: p, tries: tries, fails: fails}
	s.try(p)
	for n := 3; n < s.best.Nodes; n++ {
		if s.try(without(s.best, func(id int) bool { return id >= n }, n)) {
			break
		}
	}
	s.improve(func(c *Conditions) { c.Loss = 0 })
	s.improve(func(c *Conditions) { c.StrayUntil = 0 })
	s.improve(func(c *Conditions) { c.LateRequests, c.LateReplies = 0, 0 })
	s.improve(func(c *Conditions) { c.MaxDelay = c.MinDelay })
	s.dropSites()
	for size := len(s.best.Steps); size > 0; size /= 2 {
		for from := len(s.best.Steps) - size; from > -size; from -= size {
			smaller := s.best
			smaller.Steps = slices.Delete(slices.Clone(smaller.Steps), max(from, 0), min(from+size, len(smaller.Steps)))
			s.try(smaller)
		}
	}
	if p := s.best; p.Yield > 0 {
		p.Yield = 0
		s.try(p)
	}
	s.shortenStalls()
	return s.best
}

// drop tries the plan without some steps, if it has any such.
func (s *shrinker) drop(gone func(Step) bool) bool {
	p := s.best
	p.Steps = slices.DeleteFunc(slices.Clone(p.Steps), gone)
	return len(p.Steps) < len(s.best.Steps) && s.try(p)
}

// dropSites tries the plan without all stalls, and then without those of each site. Usually one site matters.
func (s *shrinker) dropSites() {
	if s.drop(func(step Step) bool { return step.Do == Stall }) {
		return
	}
	tried := map[string]bool{}
	for _, stall := range s.best.Steps {
		if stall.Do == Stall && !tried[stall.Site] {
			tried[stall.Site] = true
			s.drop(func(step Step) bool { return step.Site == stall.Site })
		}
	}
}

// shortenStalls halves each stall for as long as the plan still fails, down to a millisecond.
func (s *shrinker) shortenStalls() {
	for i := 0; i < len(s.best.Steps); i++ {
		for i < len(s.best.Steps) && s.best.Steps[i].For >= 2*time.Millisecond {
			p := s.best
			p.Steps = slices.Clone(p.Steps)
			p.Steps[i].For = (p.Steps[i].For / 2).Truncate(time.Millisecond)
			if !s.try(p) {
				break
			}
		}
	}
}

type shrinker struct {
	best  Plan
	tries int
	fails func(Plan) (time.Duration, bool)
}

// rolls is with how many seeds a smaller plan is tried. What happens to a message depends on how many there were
// before, so that a plan without some step is a new draw.
const rolls = 3

// try makes p the best plan if it fails, and cuts what comes after that.
func (s *shrinker) try(p Plan) bool {
	for roll := range uint64(rolls) {
		if s.tries <= 0 {
			return false
		}
		s.tries--
		p.Seed = s.best.Seed + roll
		if at, failed := s.fails(p); failed {
			p.Length = min(p.Length, at+time.Millisecond)
			p.Steps = slices.DeleteFunc(slices.Clone(p.Steps), func(s Step) bool { return s.At > at })
			s.best = p
			return true
		}
	}
	return false
}

func (s *shrinker) improve(change func(*Conditions)) {
	p := s.best
	change(&p.Conditions)
	if p.Conditions != s.best.Conditions {
		s.try(p)
	}
}

// without returns a plan for the first n nodes.
func without(p Plan, gone func(id int) bool, n int) Plan {
	var steps []Step
	for _, s := range p.Steps {
		if len(s.Nodes) > 0 {
			if s.Nodes = slices.DeleteFunc(slices.Clone(s.Nodes), gone); len(s.Nodes) == 0 {
				continue
			}
		}
		steps = append(steps, s)
	}
	p.Nodes, p.Steps = n, steps
	return p
}
