package follow

import (
	"errors"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/spec"
)

// Step is a step of a behaviour that explains a log.
type Step struct {
	Label string
	Line  *Line // that tells it; nil if none does

	bound string // the action, if a bound refuses the step otherwise
	idle  *move  // this is no step: the line tells of a message that has no effect
}

// steps lists the steps to a place.
func (f *follower) steps(p *place) []Step {
	all, _, _ := f.way(p, math.MaxInt, map[int]bool{})
	return slices.DeleteFunc(all, func(s Step) bool { return s.idle != nil })
}

// way returns the last steps to a place, at most so many or a few more. Steps that only send are left out if nobody
// receives the message and it is not wanted. It also returns the place where the steps begin, and the messages that
// must have been sent before.
func (f *follower) way(p *place, most int, wanted map[int]bool) (steps []Step, from *place, sent []int) {
	var add func(*move, *Line)
	add = func(m *move, line *Line) {
		for _, part := range slices.Backward(m.parts) {
			add(part, line)
		}
		s := Step{Label: f.name(m), Line: line}
		if m.bound {
			s.bound = f.m.Actions[m.action].Name
		}
		if m.idle {
			s.idle = m
		}
		steps = append(steps, s)
		for _, sent := range m.sent {
			delete(wanted, sent)
		}
		if m.received >= 0 {
			wanted[m.received] = true
		}
	}
	for ; ; p = p.before {
		for _, m := range slices.Backward(p.sends) {
			if slices.ContainsFunc(m.sent, func(sent int) bool { return wanted[sent] }) {
				add(m, nil)
			}
		}
		if s := p.step; s != nil && (!s.ignored || s.received >= 0) { // or else it is told again
			add(s.move, s.line)
		}
		if p.before == nil || len(steps) >= most {
			break
		}
	}
	slices.Reverse(steps)
	if p.before != nil {
		p = p.before
	}
	return steps, p, slices.Sorted(maps.Keys(wanted))
}

// Drawable reports whether the result has a behaviour for Last to show.
func (r *Result) Drawable() bool { return !r.Stopped && r.at != nil }

// Last shows the last steps of the behaviour, at most so many or a few more, and the one that is refused, if one is, each with
// the line that tells it. The trace begins with the state before them.
func (r *Result) Last(most int) (trace []explorer.Step, lines []*Line, err error) {
	if !r.Drawable() {
		return nil, nil, errors.New("no steps to show: the search did not produce any")
	}
	wanted, refused := map[int]bool{}, r.Refusal
	if refused != nil && r.at.sent.has(refused.received) {
		wanted[refused.received] = true
	}
	steps, from, sent := r.f.way(r.at, most, wanted)
	var states, labels []string
	for _, l := range from.at {
		states = append(states, l.state)
	}
	for _, s := range steps {
		if s.idle == nil {
			labels = append(labels, s.Label)
		}
	}
	n := explorer.NewNavigator(r.f.m)
	found, err := n.After(r.f.s.Whole(states, sent), labels)
	if err != nil {
		return nil, nil, err
	}
	all, err := n.Trace(found.Path(), nil)
	if err != nil {
		return nil, nil, err
	}
	trace, lines, all = all[:1:1], []*Line{nil}, all[1:]
	for _, s := range steps {
		if lines = append(lines, s.Line); s.idle != nil {
			action := r.f.m.Actions[s.idle.action].Name + " (no effect)"
			trace = append(trace, r.f.still(trace, action, s.Label, s.idle.node, s.idle.received))
			continue
		}
		trace, all = append(trace, all[0]), all[1:]
	}
	if refused != nil {
		action, _, _ := strings.Cut(refused.Step, "(")
		trace, lines = append(trace, r.f.still(trace, action, refused.Step, refused.Node, refused.received)), append(lines, refused.Line)
	}
	return trace, lines, nil
}

// still returns a step that the model does not have: it changes nothing. It follows the steps in after.
func (f *follower) still(after []explorer.Step, action, label, node string, received int) explorer.Step {
	before := after[len(after)-1]
	s := explorer.Step{Action: action, Label: label, Node: node, State: before.State, InFlight: before.InFlight}
	s.Picture = before.Picture
	if received >= 0 {
		s.Received = []spec.Envelope{f.s.Messages[received].Envelope}
	}
	return s
}
