package search

// This file shares work between a long search and its scout. It counts states at the ends of levels, so a result
// depends on neither the clock nor the workers.

import (
	"iter"

	"github.com/mcheck/mcheck/explorer"
)

// Only tests change these.
var (
	longSearch uint64 = 50_000  // the states from which a search is long
	scoutShare        = 1.0 / 6 // of the states that the search is expected to have
)

const (
	mostGrowth = 2    // from one level to the next, in an estimate
	slowdown   = 0.82 // of that growth with each level
)

// pacer runs a scout as a coroutine, between the levels of a search. The zero value is ready for use.
type pacer struct {
	resume func() (uint64, bool) // nil until the scout has had a share
	end    func()

	states, last uint64 // of the current search, and of its latest level; a check may start its search again
	most         uint64 // of the largest search
	shortening   uint64 // of the searches since a violation was found
	spent        uint64 // by the scout
}

// A scouting is the work of a scout. Its calls of spend block until it may continue, or else return false.
type scouting func(spend func(states uint64) bool)

// start makes a coroutine of the scout.
func (p *pacer) start(scout scouting) {
	p.resume, p.end = iter.Pull(func(yield func(uint64) bool) {
		wanted := true
		scout(func(states uint64) bool {
			wanted = wanted && yield(states)
			return wanted
		})
	})
}

// stop ends the scout, if it has begun.
func (p *pacer) stop() {
	if p.end != nil {
		p.end()
	}
}

// advance counts a level of the search, and lets the scout use its share. A scout that has begun goes on.
func (p *pacer) advance(l explorer.Level, scout scouting) {
	if l.Depth == 1 {
		p.states = 0
		p.last = l.States
	}
	p.states += l.States
	p.most = max(p.most, p.states)
	expected := p.states + statesAfter(p.last, l.States)
	p.last = l.States
	if l.Shortening || p.shortening > 0 {
		p.shortening += l.States
		return
	}
	for p.states >= longSearch && float64(p.spent) < scoutShare*float64(expected) {
		if p.resume == nil {
			p.start(scout)
		}
		states, running := p.resume()
		if !running {
			return
		}
		p.spent += states
	}
}

// holdsBack reports whether a long search for a shorter trace delays a violation that is already known.
func (p *pacer) holdsBack() bool { return p.shortening >= longSearch }

// statesAfter estimates the states that follow two successive levels.
func statesAfter(previous, last uint64) (states uint64) {
	level := float64(last)
	factor := min(mostGrowth, level/float64(max(1, previous)))
	for level >= 1 {
		factor *= slowdown
		level *= factor
		states += uint64(level)
	}
	return states
}
