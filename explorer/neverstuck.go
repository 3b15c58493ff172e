package explorer

// This file notices that the check for deadlock could not have failed. A clock that can always tick gives every state a
// successor, and its bound excuses the states in which it stops, even if the protocol beside it hangs.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// statesForAlibis is the most states in which an alibi is tested. One that is wrongly kept only weakens the verdict.
const statesForAlibis = 1000

// alibi is a set of actions of which one may be possible, or refused only by a bound, in every state.
type alibi struct {
	actions []int
	// mayEnd allows it to be impossible in a terminal state, as a clock is that stops when the work is done.
	mayEnd bool
	// rare reports that the actions have fewer steps than there are states, which only terminal states can explain.
	rare bool
}

// deadlockHiders names the actions because of which no state could count as a deadlock. It returns nil if the check
// could have failed, or was not made.
func (s *search) deadlockHiders(r *Result) (names []string) {
	m := s.machine
	if m.AllowDeadlock || m.Interpreted != nil || r.Verdict != Holds {
		return nil
	}
	standing := testAlibis(m, s.alibis())
	if len(standing) == 0 {
		return nil
	}
	for _, a := range standing[0].actions {
		names = append(names, m.Actions[a].Name)
	}
	return names
}

// alibis lists the candidates, with the smallest first. A set of all actions is none, since it would hide nothing.
func (s *search) alibis() (all []alibi) {
	m, states := s.machine, s.totals.expanded
	var clocks []int // the timeouts and the requests
	for a, info := range m.Actions {
		steps := s.attempts(a)
		if steps == 0 || info.Environment.IsFault() { // for faults, see reserveRest
			continue
		}
		if info.Environment == machine.Timeout && machine.IsOwn(m) && machine.HasTerminal(m) {
			continue // the model must be able to end from every state, whatever its timers do
		}
		isClock := info.Environment == machine.Timeout || info.Environment == machine.Request
		if isClock {
			clocks = append(clocks, a)
		}
		if isClock || slices.ContainsFunc(s.totals.barred[a], func(excused uint64) bool { return excused > 0 }) {
			all = append(all, alibi{actions: []int{a}, mayEnd: true, rare: steps < states})
		} else if info.Environment == "" && states > 0 && steps%states == 0 {
			// A clock that is not declared as one has the same number of steps in every state.
			all = append(all, alibi{actions: []int{a}})
		}
	}
	if len(clocks) > 1 {
		all = append(all, alibi{actions: clocks, mayEnd: true, rare: s.attempts(clocks...) < states})
	}
	return slices.DeleteFunc(all, func(a alibi) bool { return len(a.actions) == len(m.Actions) })
}

// attempts counts the steps of some actions that the search has taken, or that a bound has refused.
func (s *search) attempts(actions ...int) (steps uint64) {
	for _, a := range actions {
		steps += s.totals.enabled[a]
		for _, refused := range s.totals.refused[a] {
			steps += refused
		}
	}
	return steps
}

// testAlibis returns the alibis that no state of a limited search refutes. That search is depth-first, because clocks
// and requests usually run out late. It is separate from the main search, so that its answer does not depend on
// workers, ranks or checkpoints.
func testAlibis(m *machine.Machine, alibis []alibi) []alibi {
	if len(alibis) == 0 {
		return nil
	}
	n := NewNavigator(m)
	stack, _ := n.Initial() // the search has reported any error of the model
	visited, ends := map[string]bool{}, false
	for len(stack) > 0 && len(alibis) > 0 && len(visited) < statesForAlibis {
		at := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if visited[at.Key()] || at.Excluded != "" {
			continue
		}
		visited[at.Key()] = true
		ahead, err := n.Ahead(at)
		if err != nil {
			continue
		}
		terminal, err := n.isTerminal(at)
		if err != nil {
			continue
		}
		ends = ends || terminal
		alibis = slices.DeleteFunc(alibis, func(a alibi) bool { return !a.appliesTo(ahead) && (!terminal || !a.mayEnd) })
		stack = append(stack, ahead.Places...)
	}
	return slices.DeleteFunc(alibis, func(a alibi) bool { return a.rare && !ends })
}

// appliesTo reports whether one of the steps, taken or refused, is of the alibi's actions.
func (a alibi) appliesTo(ahead *Ahead) bool {
	return slices.ContainsFunc(ahead.Places, func(p *Place) bool { return slices.Contains(a.actions, p.Action) }) ||
		slices.ContainsFunc(ahead.Refused, func(r Refusal) bool { return slices.Contains(a.actions, r.Action) })
}

// isTerminal reports whether the model may end at a place.
func (n *Navigator) isTerminal(at *Place) (terminal bool, err error) {
	defer n.caught(&err)
	n.w.LoadRaw(at.raw)
	return n.w.Terminal(false), nil
}
