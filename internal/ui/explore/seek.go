package explore

// This file searches the runs that the faults on the page allow. The checker cannot do so for every model, since a
// fault depends on how a step is described: who takes it, and what it receives or learns.

import (
	"context"
	"fmt"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/limit"
	"github.com/mcheck/mcheck/internal/show/display"
)

// seeker is a breadth-first search without reductions.
type seeker struct {
	faults         withheld
	states, memory uint64 // its limits
	goal           func(*explorer.Place) bool
	deadlocks      bool // a deadlock of the model ends it too

	found   *explorer.Place
	seen    uint64
	stopped string // why it has left states unexamined
}

// bytesPerPlace estimates the memory of a visited state besides its encoding, with the garbage that it causes.
const bytesPerPlace = 1000

// run searches from some places of the model.
func (s *seeker) run(ctx context.Context, in *walks, queue []*explorer.Place) (err error) {
	if failure := limit.Call(func() { err = s.visit(ctx, in, queue) }); failure != nil {
		return fmt.Errorf("model %s panicked while it described a step", in.entry.Name)
	}
	return err
}

func (s *seeker) visit(ctx context.Context, in *walks, queue []*explorer.Place) error {
	seen := map[string]bool{}
	for _, p := range queue {
		if seen[p.Key()] = true; s.goal(p) {
			s.found = p
			return nil
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		here := queue[0]
		ahead, err := in.nav.Ahead(here)
		if err != nil {
			return err
		}
		if ahead.Stuck && s.deadlocks {
			s.found = here
			return nil
		}
		quick := in.previewsAt(here, ahead)
		for k, p := range ahead.Places {
			isGoal := s.goal(p) // a step may be one, although its state is known
			if !isGoal && seen[p.Key()] {
				continue
			}
			var step explorer.Step
			if quick != nil {
				step = quick.needs(k, p)
			} else if step, err = in.nav.Show(p, nil); err != nil {
				return err
			}
			switch s.seen = uint64(len(seen)); {
			case s.faults.forbids(step):
				continue
			case isGoal:
				s.found = p
			case ctx.Err() != nil:
				s.stopped = limit.Reason(ctx)
			case s.seen >= s.states:
				s.stopped = "it has reached its limit of states"
			case s.seen*uint64(2*len(p.Key())+bytesPerPlace) > s.memory:
				s.stopped = "it has reached its limit of memory"
			default:
				seen[p.Key()], queue = true, append(queue, p)
				continue
			}
			return nil
		}
	}
	s.seen = uint64(len(seen))
	return nil
}

// missed answers a question for which the search has found no run.
func (s *seeker) missed(sought string) string {
	states := display.Count(s.seen, "distinct state")
	if s.stopped != "" {
		return fmt.Sprintf("Undecided. The search found no %s in %s, and stopped: %s.", sought, states, s.stopped)
	}
	return fmt.Sprintf("No, not within the model's bounds. There is no %s in all that can follow: %s.", sought, states)
}
