package play

// This file lets a story have wrong timeouts, in a model in which one node can take a running one for crashed. Such a
// model lists that action among Stories.Implicit, and names the constant that limits it in Stories.Needs. The action's
// arguments are the two nodes.

import (
	"errors"
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/partition"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/spec"
)

// waiter is a state that says whether one node waits for another. Only then can a timeout change anything.
type waiter interface{ StoryWaits(node, other string) bool }

// doubt says which wrong timeouts a search for missing steps may assume.
type doubt int

const (
	noDoubt     doubt = iota
	hintedDoubt       // the first one is that of a node which the story lets time out
	anyDoubt
)

// suspicionOf returns the action by which a node wrongly suspects another, or "".
func suspicionOf(declared catalog.Stories) string {
	for _, action := range declared.Implicit {
		if declared.Needs[action] != "" {
			return action
		}
	}
	return ""
}

// allowsSuspicions reports whether the constants allow a wrong timeout.
func (p *player) allowsSuspicions() bool {
	action := suspicionOf(p.declared)
	return action != "" && p.stage.constants.Int(p.declared.Needs[action]) > 0
}

// suspicions counts the wrong timeouts of a way.
func suspicions(way story.Way, action string) (n int) {
	for k := 1; k < len(way); k++ {
		if q := way[k].After.(*position); action != "" && q != way[k-1].After && q.action() == action {
			n++
		}
	}
	return n
}

func isIdleTimeout(e story.Event) bool { return e.Idle != "" && e.Kind == spec.Timeout }

// maySuspect reports whether a wrong timeout may be assumed before a cue. During a partition, nodes miss only those on
// another side.
func (p *player) maySuspect(r run, q *position, next cue, level doubt) bool {
	nodes := argumentsOf(q.Label())
	if state, ok := r.at().state().(waiter); level == noDoubt || !ok || !state.StoryWaits(nodes[0], nodes[1]) {
		return false
	}
	switch {
	case p.needsSuspicion(next) && p.script.ToModel(next.nodes[0]) == nodes[0]:
		return true
	case !r.cut.Whole():
		return r.cut.Blocks(spec.Envelope{From: nodes[1], To: nodes[0]})
	}
	timesOut := func(e story.Event) bool { return isIdleTimeout(e) && e.Idle == nodes[0] }
	return level == anyDoubt || slices.ContainsFunc(r.way, timesOut) || suspicions(r.way, q.action()) > 0
}

// needsSuspicion reports whether a cue names a wrong timeout, or a step that follows from one, such as a takeover.
func (p *player) needsSuspicion(c cue) bool {
	return len(c.nodes) > 0 && slices.Contains(p.declared.Implicit, c.action)
}

// hintsAtSuspicion reports whether a story that fails at a cue has a partition, or a timeout that no crash explains.
func (p *player) hintsAtSuspicion(r run, failed cue) bool {
	return p.changes != nil || p.needsSuspicion(failed) || slices.ContainsFunc(r.way, isIdleTimeout)
}

// networkFor returns what the partition of a question cuts. A model with wrong timeouts declares no network, because
// only a replay knows to turn them on.
func (s *stage) networkFor(e *catalog.Entry, q asking.Question) (*partition.Network, error) {
	if suspicionOf(declaredFor(e, s.constants, q)) != "" && q.Replays() {
		return &partition.Network{Nodes: s.nodes()}, nil
	}
	return partition.NetworkOf(e, s.constants, s.model)
}

// suspicionError means that a story names more wrong timeouts than the constants allow.
type suspicionError struct{ error }

// isSuspicious reports whether a result of a replay may change with more wrong timeouts.
func isSuspicious(err error) bool { return errors.As(err, new(*suspicionError)) }

// withSuspicions returns the constants with as many wrong timeouts as a story needs. It is given those that fit it
// without any. The user's own limit stays: 0 rules the story out, and another that is too low is an error.
func (f fitter) withSuspicions(
	e *catalog.Entry, q asking.Question, c catalog.Constants, given map[string]int,
) (map[string]int, error) {
	declared := declaredFor(e, c, q)
	action := suspicionOf(declared)
	name := declared.Needs[action]
	replay := func(c catalog.Constants) (*Account, error) {
		model, err := f.build(c)
		if err != nil {
			return nil, err
		}
		return Replay(e, c, model, q)
	}
	limit, isGiven := given[name]
	plain, err := replay(c)
	fails := err == nil && plain.Outcome.Impossible != "" && (plain.doubtful || isGiven)
	if isGiven && limit == 0 || !fails && !isSuspicious(err) {
		return c.With(name, limit).Values, err
	}
	// In a partition, the coordinator of each side suspects all nodes on the other, and there is one beside the nodes.
	most := e.Params[slices.IndexFunc(e.Params, func(p catalog.Param) bool { return p.Name == name })].Max
	roomy := c.With(name, max(limit, min(c.Int(f.nodes)+1, most)))
	a, failure := replay(roomy)
	if failure != nil {
		return nil, failure
	}
	if fails && a.Outcome.Impossible != "" && a.Outcome.Done <= plain.Outcome.Done {
		return c.With(name, limit).Values, nil
	}
	needed := roomy.Int(name)
	if a.Outcome.Impossible == "" {
		needed = suspicions(a.Outcome.Ways[0], action)
	}
	if isGiven && limit < needed {
		return nil, fmt.Errorf("mcheck plays this story with %d wrong timeouts, but --%s is %d; leave that flag out, or "+
			"set it to %[1]d", needed, name, limit)
	}
	return c.With(name, max(limit, needed)).Values, nil
}
