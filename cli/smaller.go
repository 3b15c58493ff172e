package cli

// This file suggests commands that end, in place of a search that is too large.

import (
	"maps"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/prove/allsizes"
	"github.com/mcheck/mcheck/internal/show/display"
)

// patience is how long a search runs before it suggests other commands.
const patience = 5 * time.Second

// searchWatch is what the display of a search must know about the proof that may end it.
type searchWatch struct {
	awaitsProof atomic.Bool // the proof will be tried, so no other command is worth suggesting yet
	paused      atomic.Bool // the solver is running, and shows its own progress
}

// showOrAdvise returns a function that shows the progress of a search, and once suggests other commands if it is long.
// It also says once that a variable keeps growing.
func (c *check) showOrAdvise(live *progress, watch *searchWatch) func(explorer.Progress) {
	began, advised := time.Now(), c.quiet.value || c.ranges != nil || c.app.rank.silent()
	saidGrowing := c.quiet.value
	return func(now explorer.Progress) {
		if watch.paused.Load() {
			return
		}
		if now.Growing != "" && !saidGrowing {
			saidGrowing, advised = true, true // other constants would not end the search either
			live.println("note: this search may never end: " + now.Growing)
		}
		if !advised && !watch.awaitsProof.Load() && now.Found == "" && time.Since(began) >= patience {
			advised = true
			if instead := c.quicker(); instead != nil {
				live.println("note: this search is large; it continues, but these commands end sooner:")
				for _, line := range display.LineUp(instead) {
					live.println("  " + line)
				}
			}
		}
		live.show(now)
	}
}

// quicker lists what to run in place of the search. It returns nil unless the model knows that the search is large.
func (c *check) quicker() (instead []display.Command) {
	typed, walks := c.set(), c.simulating || c.simulate.value
	q := c.asked()
	hasOwnSize := len(c.fitted) > 0 && !q.Empty() || c.from.given
	if q.Partition != "" && !q.Moves() && !q.Occurs() { // it fits only the number of nodes
		hasOwnSize = c.from.given
		typed = maps.Collect(maps.All(c.fitted))
		maps.Copy(typed, c.set())
	}
	if c.entry.Feasible == nil || len(typed) == 0 || walks || hasOwnSize {
		return nil
	}
	verb, out := "", ""
	if c.reportDir != "" {
		verb, out = "report", " --out "+quoted(c.reportDir)
	}
	add := func(line, tells string) { instead = append(instead, display.Command{Line: line, Tells: tells}) }
	lower := c.lowerBounds(typed)
	switch {
	case lower != nil && len(lower) == 0:
		return nil
	case !q.Empty() && lower == nil: // the other commands would drop the question
		return nil
	case c.bug.given && q.Empty(): // lower bounds could hide it
		add(c.app.line(verb, c.entry, "--bug "+quoted(c.bug.value)+out), "constants that expose the bug")
		return instead
	case lower != nil:
		add(c.again(explorer.Holds, verb, search.Flags(c.entry, lower)+out), "lower bounds")
	case c.liveness.value || c.entry.Liveness.Stops(typed):
		add(c.app.line(verb, c.entry, "--liveness"+out), "the default constants")
	default:
		add(c.app.line("simulate", c.entry, search.Flags(c.entry, typed), "--walks 100"), "random runs; proves nothing")
	}
	if len(allsizes.Declared(c.entry)) > 0 && c.asked().Empty() {
		add(c.app.line("prove", c.entry, "--all-sizes"), "safety at any size (needs z3)")
	}
	return instead
}

// lowerBounds returns the constants to add to the typed ones, so that the search ends in seconds. The result is empty
// if it already does, and nil if the model knows none.
func (c *check) lowerBounds(typed map[string]int) map[string]int {
	at, err := c.entry.Constants(typed, c.bug.value)
	lower := maps.Clone(c.entry.Feasible(typed))
	if err != nil || lower == nil {
		return nil
	}
	if l := c.entry.Liveness; l != nil && (c.liveness.value || l.Stops(typed)) {
		// The bounds also apply to the search for progress, which needs its own.
		cluster := maps.Clone(typed)
		maps.DeleteFunc(cluster, func(name string, _ int) bool { return paramNamed(c.entry, name).Bound })
		for name, most := range l.For(cluster) {
			if !paramNamed(c.entry, name).Bound {
				continue
			}
			v, isLowered := lower[name]
			if typed[name] > most || isLowered && v < most { // it would not end, or could not make progress
				return nil
			}
			lower[name] = most
		}
	}
	maps.DeleteFunc(lower, func(name string, v int) bool {
		_, isTyped := typed[name]
		return isTyped || v >= at.Values[name]
	})
	return lower
}
