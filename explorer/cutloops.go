package explorer

// This file decides whether a bound or a constraint may hide a livelock.

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// isAssumedToEnd reports whether an action is a request or a fault of a user's own model, and no fairness condition
// names it as a step that must go on. See Cut.AssumedToEnd.
func isAssumedToEnd(m *machine.Machine, action int) bool {
	kind := m.Actions[action].Environment
	mayStop := kind == machine.Request || kind.IsFault() || m.Stops(m.Actions[action].Name)
	return mayStop && machine.IsOwn(m) && !isDemanded(m, action)
}

// isDemanded reports whether a fairness condition names an action.
func isDemanded(m *machine.Machine, action int) bool {
	return slices.ContainsFunc(m.Fairness, func(f machine.FairnessInfo) bool {
		return f.Named && slices.Contains(f.Actions, action)
	})
}

// mayHideLoops reports whether a bound or a constraint can cut off steps of an action that could go on forever. The
// bounds of a built-in model are its constants, which its verdict states.
func mayHideLoops(m *machine.Machine, action int) bool {
	isLimited := len(m.Constraints) > 0 || len(m.Actions[action].Bounds) > 0
	return isLimited && (machine.IsOwn(m) || m.Interpreted != nil) && !isAssumedToEnd(m, action)
}

// withCutLoops completes the answer for a property that holds.
func (t *temporal) withCutLoops(p *machine.PropertyInfo, a answer) answer {
	if a.verdict != Holds || !t.truncated {
		return a
	}
	s := t.search
	for action, info := range s.machine.Actions {
		id, isLimited := s.recording.events.ids[event{ofAction, uint32(action)}]
		if !isLimited {
			continue
		}
		isCut, err := t.query(p.Formula, nil, false).CutsLoop(id)
		if err != nil {
			return answer{verdict: Incomplete, why: err.Error()}
		}
		// A module cannot declare its requests, which are assumed to end.
		if isCut && (s.machine.Interpreted == nil || t.query(p.Formula, t.conditions, true).Interferes(id)) {
			a.cutLoops = append(a.cutLoops, info.Name)
		}
	}
	return a
}
