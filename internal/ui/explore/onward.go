package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/display"
)

// onward searches the states after the end of a path for a violation, and takes the steps that lead to it.
func (w *walk) onward(ctx context.Context, r Request, memory uint64) (finding, error) {
	if err := w.follow(ctx, r.Path); err != nil {
		return finding{}, err
	}
	states := r.Onward
	if faults := r.at(len(w.path) - 1); faults.any() && w.last() != nil {
		return w.onwardUnder(ctx, &seeker{faults: faults, states: states, memory: memory})
	}
	trace, err := w.trace()
	if err != nil {
		return finding{}, err
	}
	// Certifying Raft's reductions takes much longer than a search that a user will wait for.
	opts := explorer.CheckOptions{Options: explorer.Options{Memory: memory, MaxStates: states}, NoReduction: true}
	for k, step := range trace {
		state, err := step.State.MarshalJSON() // labels alone may fit several behaviours
		if err != nil {
			return finding{}, err
		}
		if opts.States = append(opts.States, state); k > 0 {
			opts.From = append(opts.From, step.Label)
		}
	}
	result, err := search.Once(ctx, w.entry, w.constants, opts)
	if err != nil {
		return finding{}, err
	}
	found := result.Violation()
	if found == nil || len(found.Trace) == 0 {
		return w.safe(result, states), nil
	}
	whole, err := behaviour.NewGuide(w.machine).Along(found.Trace)
	if err != nil {
		return finding{}, err
	}
	taken := len(w.path)
	if taken > 0 && len(whole) >= taken && whole[taken-1].Key() != w.last().Key() {
		return finding{}, errors.New("cannot search from this state: another state has the same steps and variables")
	}
	return w.goWrong(whole[min(taken, len(whole)):], found)
}

// onwardUnder is onward for a state with faults.
func (w *walk) onwardUnder(ctx context.Context, s *seeker) (out finding, err error) {
	s.goal, s.deadlocks = func(p *explorer.Place) bool { return len(p.Violated) > 0 }, true
	if err := s.run(ctx, w.walks, []*explorer.Place{w.last()}); err != nil {
		return out, err
	}
	if s.found == nil {
		out.answer, out.incomplete = w.ofSafety(s.missed("violation of a safety property")), s.stopped != ""
	} else {
		found := &explorer.Behaviour{Kind: explorer.Deadlock, Message: "no step is enabled"}
		if violated := outline(explorer.Step{}, s.found).Violated; violated != nil {
			found.Kind, found.Property, found.Message = explorer.Safety, violated[0].Property, violated[0].Message
		}
		out, err = w.goWrong(s.found.Path()[len(w.path):], found)
	}
	out.answer += s.faults.assumed()
	return out, err
}

// ofSafety keeps an answer about safety from being taken for one about progress, if that is what the bug breaks.
func (w *walk) ofSafety(answer string) string {
	if !w.properties(machine.Kind.Temporal)[w.violates()] {
		return answer
	}
	return "Undecided: the bug breaks progress, which this search does not check. Can a safety property fail? " + answer
}

// goWrong takes the remaining steps of a violation.
func (w *walk) goWrong(rest behaviour.Path, found *explorer.Behaviour) (finding, error) {
	out := finding{answer: "Yes, it already has. " + Found(found), refuted: true}
	if len(rest) > 0 {
		out.answer = fmt.Sprintf("Yes, in %s. %s", display.Count(uint64(len(rest)), "step"), Found(found))
	}
	if found.Kind == explorer.Safety {
		out.violates = found.Property
	}
	return out, w.along(rest)
}

// safe reports how far a search from the end of the walk has looked without finding a violation.
func (w *walk) safe(r *explorer.Result, limit uint64) finding {
	states := display.Count(r.Distinct, "distinct state")
	exhausted := r.Onward.Exhausted
	var out finding
	switch {
	case exhausted && len(w.machine.Counters) > 0:
		out.answer = "Undecided. The checker found no violation in " + states +
			", but they stand for all others only if the model's counters can be renamed, which a full check tests."
	case exhausted || r.Verdict == explorer.Holds:
		out.answer = "No, not within the model's bounds. The checker searched all that can follow: " + states + "."
	default:
		states = display.Count(min(r.Distinct, limit), "distinct state") // the checker tests its limit only now and then
		ahead := display.Count(uint64(max(0, r.Depth-len(w.path))), "step")
		reason := cmp.Or(r.Onward.Reason, r.Reason)
		out.answer = fmt.Sprintf("Undecided. The checker found no violation in %s, up to %s ahead, and stopped: %s.",
			states, ahead, reason)
		out.incomplete = true
	}
	out.answer = w.ofSafety(out.answer)
	for _, warning := range r.Warnings {
		out.answer += " Warning: " + warning + "."
	}
	if names := unchecked(r); len(names) > 0 {
		out.answer += " Not checked: " + strings.Join(names, ", ") + "."
	}
	return out
}
