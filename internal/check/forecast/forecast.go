// Package forecast says how many states a breadth-first search will have found in the end, and what that will take,
// while it goes on.
//
// The sizes of the levels rise, peak and fall, and the ratio of one to the one before falls from level to
// level. Of continues the trend of the last third of them. Its intervals are as wide as it takes to hold the
// truth in nine of ten forecasts, on average over the models of this repository. While the levels are [Growing],
// only their lower ends can be trusted.
package forecast

import (
	"errors"
	"math"

	"github.com/mcheck/mcheck/explorer"
)

// Interval is a range of values.
type Interval struct{ Low, High float64 }

// AtLeast returns the interval where it is known that nothing below x comes into question.
func (i Interval) AtLeast(x float64) Interval { return Interval{max(i.Low, x), max(i.High, x)} }

// Plus returns the interval moved by x.
func (i Interval) Plus(x float64) Interval { return Interval{i.Low + x, i.High + x} }

// widths are the factors between which the truth lies of what the trend tells, when a part of the states
// has been seen.
var widths = []struct {
	seen         float64
	states, time Interval
}{
	{0.1, Interval{0.1, 11.73}, Interval{0.07, 2.45}},
	{0.2, Interval{0.12, 22.84}, Interval{0.11, 4.42}},
	{0.35, Interval{0.25, 12.49}, Interval{0.2, 3.64}},
	{0.5, Interval{0.27, 3.87}, Interval{0.22, 2.22}},
	{0.75, Interval{0.32, 2.45}, Interval{0.33, 1.61}},
	{0.9, Interval{0.38, 3.05}, Interval{0.28, 1.55}},
	{0.97, Interval{0.36, 6.05}, Interval{0.5, 1.17}},
	{0.995, Interval{0.33, 248}, Interval{0.84, 1.26}},
}

// Of forecasts from the levels that were found so far how many distinct states there are in all, and how
// many seconds are left from when the last level was known: none if no time was measured.
func Of(levels []explorer.Level) (states, left Interval, err error) {
	seen := statesIn(levels)
	if len(levels) < 6 || seen < 1000 {
		return states, left, errors.New("too few states have been explored")
	}
	rest, ok := trend(levels)
	if !ok {
		return states, left, errors.New("the growth rate of the BFS levels is not falling yet")
	}
	part := seen / (seen + rest)
	if part < widths[0].seen {
		return states, left, errors.New("too little of the state space has been explored")
	}
	w := widths[0]
	for _, next := range widths {
		if part >= next.seen {
			w = next
		}
	}
	// One state and a twentieth of a second more or less do not matter.
	states = scaled(rest, w.states, 1).Plus(seen)
	if each := perState(levels); each > 0 {
		left = scaled((float64(levels[len(levels)-1].States)+rest)*each, w.time, 0.05)
	}
	return states, left, nil
}

// Growing reports whether the last level is larger than the one before, or within a tenth of the largest. The upper
// ends of a forecast are then unreliable, because growth that has slowed down or paused can speed up again.
func Growing(levels []explorer.Level) bool {
	n := len(levels)
	if n < 2 {
		return false
	}
	largest := uint64(0)
	for _, l := range levels {
		largest = max(largest, l.States)
	}
	last := levels[n-1].States
	return last > levels[n-2].States || last > largest-largest/10
}

func scaled(x float64, by Interval, least float64) Interval {
	return Interval{(x+least)*by.Low - least, (x+least)*by.High - least}.AtLeast(0)
}

func statesIn(levels []explorer.Level) (n float64) {
	for _, l := range levels {
		n += float64(l.States)
	}
	return n
}

// trend fits a line to the growth of the last third of the levels, the logarithm of the ratio of a level
// to the one before, and returns how many states there are to come if it goes on until a level would have
// less than one. If growth does not fall it returns false.
func trend(levels []explorer.Level) (rest float64, ok bool) {
	n := max(4, (len(levels)+1)/3)
	last := levels[len(levels)-n-1:]
	middle, mean, across, along := float64(n-1)/2, 0.0, 0.0, 0.0
	for k := range n {
		growth, x := math.Log(float64(last[k+1].States)/float64(last[k].States)), float64(k)-middle
		mean, across, along = mean+growth/float64(n), across+x*growth, along+x*x
	}
	change := across / along
	growth := mean + change*(float64(n)-middle)
	for size := math.Log(float64(last[n].States)) + growth; change < -1e-3 && size > -1e-9; size += growth {
		rest += math.Exp(size)
		growth += change
	}
	return rest, change < -1e-3
}

// perState returns how many seconds it took to expand a state of the last third of the levels, or of as
// many as it takes to measure any time; 0 if there are none.
func perState(levels []explorer.Level) float64 {
	last := len(levels) - 1
	for first := last - len(levels)/3; first >= 0; first-- {
		from := levels[first].Elapsed
		if took := levels[last].Elapsed - from; from > 0 && took > 0 {
			return took.Seconds() / statesIn(levels[first:last])
		}
	}
	return 0
}

// Memory forecasts how many bytes a search will take from those that it took at its start and takes now,
// when it has seen so many states: enough of them, since else other things weigh too much.
func Memory(start, now uint64, seen float64, states Interval) (bytes Interval, ok bool) {
	const least = 8/0.82 + 8 // bytes of a state: a slot of a table, which is at most so full, and a link
	most := max(least*1.2, (float64(now)-float64(start))/max(1, seen))
	more := Interval{(states.Low - seen) * least, (states.High - seen) * most}
	return more.AtLeast(0).Plus(float64(now)), seen >= 50_000
}
