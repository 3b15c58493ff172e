package drive

import (
	"slices"
	"time"
)

// Limits of shrinking.
const (
	minShrinkSteps = 5_000
	confirmations  = 4   // runs that must all fail for a failure to count as repeatable
	flakyTries     = 10  // of each shorter behaviour, if the failure is not repeatable
	maxHangs       = 12  // since each takes time and leaves a goroutine behind
	shortcuts      = 200 // shortest routes that are tried
)

// shrinker looks for a shorter behaviour with the same kind of fault.
type shrinker struct {
	*tester
	best    *run
	tries   int
	timeout time.Duration
	end     int // the number of steps at which to stop
	hangs   int
}

// shrink returns a short failure of the same kind as that of a run.
func (d *tester) shrink(failed *run) *Failure {
	s := &shrinker{tester: d, best: failed, tries: 1, timeout: d.Timeout, end: d.steps + max(d.Budget, minShrinkSteps)}
	hung := failed.fault.Kind == Hung
	if hung {
		s.timeout = d.brief()
	} else if !s.repeatable() {
		s.tries = flakyTries
	}
	s.shortcut()
	for s.remove() {
	}
	if hung && s.best != failed && (d.late() || s.replay(s.best.calls, d.Timeout, true) == nil) {
		s.best = failed // the shorter behaviour may only be slow
	}
	flaky := !hung && !s.repeatable()
	f := s.best.failure()
	f.Found, f.Flaky = len(failed.calls)-1, flaky
	return f
}

func (s *shrinker) repeatable() bool {
	for k := 0; k < confirmations && !s.late(); k++ {
		if s.replay(s.best.calls, s.timeout, false) == nil {
			return false
		}
	}
	return true
}

// replay makes those of the calls that the model allows. It returns the run if that has the same kind of fault, and
// makes it the best if it is shorter, or if always is set.
func (s *shrinker) replay(calls []*call, timeout time.Duration, always bool) *run {
	r := s.start(timeout)
	for _, c := range calls {
		if r.allows(c) && !r.step(c) {
			break
		}
	}
	r.finish()
	if r.fault != nil && r.fault.Kind == Hung {
		s.hangs++
	}
	if r.fault == nil || r.fault.Kind != s.best.fault.Kind {
		return nil
	}
	if always || len(r.calls) < len(s.best.calls) {
		s.best = r
	}
	return r
}

func (s *shrinker) spent() bool { return s.steps >= s.end || s.hangs >= maxHangs || s.late() }

// try reports whether some calls, fewer than those of the best run, fail.
func (s *shrinker) try(calls []*call) bool {
	for k := 0; k < s.tries && !s.spent(); k++ {
		if s.replay(calls, s.timeout, false) != nil {
			return true
		}
	}
	return false
}

// shortcut tries the function that failed in the states that are nearest to the start, and then a shortest route to the
// state in which it failed.
func (s *shrinker) shortcut() {
	g, last := s.graph, s.best.calls[len(s.best.calls)-1]
	along := func(m *move) bool {
		var calls []*call
		for _, e := range g.route(m.edges[0]) {
			calls = append(calls, e.move.call)
		}
		return calls != nil && len(calls) < len(s.best.calls) && s.try(calls)
	}
	left := shortcuts / s.tries
	for _, n := range g.routes(usable) {
		for _, m := range n.moves {
			if m.call.handler != last.handler || m.excluded || left == 0 {
				continue
			}
			left--
			if along(m) {
				return
			}
		}
	}
	if m := g.move(s.best.states[0], last); m != nil {
		along(m)
	}
}

// remove drops runs of calls, long ones first, or else two calls. It reports whether the behaviour got shorter.
func (s *shrinker) remove() bool {
	before := len(s.best.calls)
	without := func(from, to int) []*call { return slices.Delete(slices.Clone(s.best.calls), from, to) }
	for size := before / 2; size > 0; size = max(size/2, min(size-1, 3)) {
		for at := 1; at+size <= len(s.best.calls) && !s.spent(); {
			if !s.try(without(at, at+size)) {
				at += max(1, size/4)
			}
		}
	}
	for i := 1; len(s.best.calls) == before && i < before && !s.spent(); i++ {
		for j := i + 2; j < before-1; j++ {
			if s.try(slices.Delete(without(j, j+1), i, i+1)) {
				break
			}
		}
	}
	return len(s.best.calls) < before
}
