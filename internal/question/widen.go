package question

// This file raises bounds to the numbers of a question that the first search has not reached. Models do not declare
// which bound limits which variable, so searches with one more of each find that out.

import (
	"context"
	"math"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/model/answer"
)

// fitNumbers searches at bounds that have room for the numbers that are out of range. Of those that no finished search
// reaches, it notes which bound is too low.
func (in *inquiry) fitNumbers(ctx context.Context) {
	first, basis := in.first.Constants, in.first.Basis
	in.searched = 0
	fitted, budget := first, uint64(fittedStates)
	for k := range basis.OutOfRange {
		n := &basis.OutOfRange[k]
		for _, p := range freeBounds(in.Entry, in.Request.Fixed) {
			if in.opposite != nil || in.covers(*n) || !in.limits(ctx, p, *n) {
				continue
			}
			// Terms, ballots, indexes and counters grow by one with their bound.
			needed := first.Int(p.Name) + n.Named - n.Reached
			allowed := in.greatest(p, needed)
			n.Bound, n.Limit = p.Name, 0
			if allowed < needed { // a run is then unlikely, and worth only a short search
				n.Limit, budget = allowed, sizeStates
			}
			fitted = fitted.With(p.Name, max(fitted.Int(p.Name), allowed))
		}
	}
	finished := in.climb(ctx, fitted, budget)
	if finished { // the headline has the first of the largest sizes, and only this one is about the numbers
		k := in.size(fitted)
		basis.Sizes = slices.Concat(basis.Sizes[k:k+1], basis.Sizes[:k], basis.Sizes[k+1:])
	}
	for k, n := range basis.OutOfRange {
		if finished && n.Limit == 0 { // the protocol itself keeps the variable below the number
			basis.OutOfRange[k].Bound = ""
		}
	}
	basis.OutOfRange = slices.DeleteFunc(basis.OutOfRange, in.covers)
}

// limits reports whether a bound keeps a variable from a number.
func (in *inquiry) limits(ctx context.Context, p catalog.Param, n answer.Number) bool {
	first := in.first.Constants
	v := first.Int(p.Name)
	if v == p.Max { // then one less must make a difference
		fewer := first.With(p.Name, max(p.Min, v-1))
		return in.try(ctx, fewer, sizeStates) && in.reached(fewer, n) < n.Reached
	}
	more := first.With(p.Name, v+1)
	if !in.try(ctx, more, sizeStates) && in.reached(more, n) <= n.Reached {
		more = in.lowered(more, 1) // the variable may grow only deep in the search
		in.try(ctx, more, sizeStates)
	}
	return in.reached(more, n) > n.Reached
}

// greatest returns the greatest value of a bound that the model accepts, up to the needed one.
func (in *inquiry) greatest(p catalog.Param, needed int) int {
	c := in.first.Constants
	v := min(needed, p.Max)
	for v > c.Int(p.Name) && !accepts(in.Entry, c.With(p.Name, v)) {
		v--
	}
	return v
}

// climb searches at fitted constants, first with the other bounds as low as possible, since a long run is then found
// soonest. It reports whether the last search, at the fitted constants themselves, confirms the answer.
func (in *inquiry) climb(ctx context.Context, fitted catalog.Constants, budget uint64) bool {
	if len(changed(in.first.Constants, fitted)) == 0 {
		return false
	}
	in.searched = 0
	for ceiling := 0; ; ceiling++ {
		c := in.lowered(fitted, ceiling)
		if !in.try(ctx, c, budget) {
			return false
		}
		if len(changed(fitted, c)) == 0 {
			return true
		}
	}
}

// lowered lowers the free bounds that c has not raised to a ceiling, where the model and the question accept that.
func (in *inquiry) lowered(c catalog.Constants, ceiling int) catalog.Constants {
	if catalog.AskedOf(in.Entry).Question.Moves() { // a given state may not fit lower bounds
		return c
	}
	for _, p := range freeBounds(in.Entry, in.Fixed) {
		v, lower := c.Int(p.Name), max(ceiling, p.Min)
		if v == in.first.Constants.Int(p.Name) && lower < v && suits(in.Entry, c.With(p.Name, lower)) {
			c = c.With(p.Name, lower)
		}
	}
	return c
}

// covers reports whether a finished search has reached a number. A missing index has left the first one undecided.
func (in *inquiry) covers(n answer.Number) bool {
	return !n.Missing && slices.ContainsFunc(in.first.Basis.Sizes, func(s answer.Size) bool {
		c := in.first.Constants
		c.Values = s.Values
		return s.Finished && in.reached(c, n) >= n.Named
	})
}

// reached returns how far the searches at some constants have got towards a number.
func (in *inquiry) reached(c catalog.Constants, n answer.Number) int {
	if in.size(c) < 0 {
		return n.Reached
	}
	a, err := answeringAt(in.Entry, c)
	if err != nil {
		return n.Reached
	}
	reached := math.MinInt
	for _, name := range in.unrefuted {
		reached = max(reached, a.parts[name].predicate.gauges.reached(n.Of))
	}
	return reached
}
