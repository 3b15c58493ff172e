package follow

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/machine"
)

// Refusal says why no behaviour explains a line.
type Refusal struct {
	Line     *Line
	Node     string          // the node of the line, in the model's words; empty if the line names none
	Step     string          // the step of the model that is closest to the line
	Why      string          // the guard that is false, or the value that differs
	Rule     string          // the rule of the paper that the action cites
	Before   []machine.Field // the variables of the node before the line
	Possible []string        // the steps that the node could have taken instead

	received int // the message that the step receives, or -1
	distance int // of the step from what the line says
}

// refuse says why a line is not possible in any of some states of its node: the reason that is closest to what
// the line says.
func (f *follower) refuse(in []*local, sent func(int) bool, line *Line) *Refusal {
	const notEnabled = "the action is not enabled for this node"
	best := &Refusal{Line: line, Step: line.Kinds[0].Action, Why: notEnabled, received: -1, distance: 1 << 20}
	where := in[0]
	for _, l := range in {
		for _, kind := range line.Kinds {
			for _, r := range f.reasons(l, kind, sent, line) {
				if r.distance < best.distance {
					best, where = r, l
				}
			}
		}
	}
	node := f.names.in(line.Node)
	best.Node = node
	for _, m := range where.moves {
		if (m.node == node || slices.Contains(f.unowned(m), line.Node)) && !m.bound &&
			!isCrash(f.m.Actions[m.action]) && (m.received < 0 || sent(m.received)) {
			best.Possible = append(best.Possible, f.name(m))
		}
	}
	f.s.Load(where.state)
	best.Before = f.s.Variables(node)
	return best
}

// reasons lists why a node in this state has no step of this kind that matches the line.
func (f *follower) reasons(l *local, kind *Kind, sent func(int) bool, line *Line) (all []*Refusal) {
	a, node, facts := f.action(kind), f.names.in(line.Node), slices.Concat(kind.Facts, line.Facts)
	if f.names.cast.is(line.Node, anyNode) {
		node = ""
	}
	add := func(step, why string, received, distance int) {
		all = append(all, &Refusal{Line: line, Step: step, Why: why, Rule: f.m.Actions[a].Rule, received: received, distance: distance})
	}
	if kind.After {
		m := &move{action: a, node: node, received: -1, from: l, to: l}
		if not := f.misfits(m, facts); len(not) > 0 && f.follows(line, kind) {
			add(kind.Action, f.difference(m, not), -1, 2*f.distance(m, not, facts)-1)
		}
		return all
	}
	for _, m := range slices.Concat(l.moves, l.sends) {
		if m.action == a && f.mayTake(line, m) && (m.received < 0 || sent(m.received)) {
			switch not := f.misfits(m, facts); {
			case len(not) > 0:
				add(f.name(m), f.difference(m, not), m.received, 2*f.distance(m, not, facts)+1)
			case f.isBatch(line):
				why := fmt.Sprintf("no matching message with %d %s was sent", line.count(f.batch.Count), f.batch.Count)
				add(f.name(m), why, m.received, 1)
			}
		}
	}
	f.s.Load(l.state)
	if !slices.Contains(f.handlers, a) {
		still := &move{action: a, node: node, received: -1, from: l, to: l}
		of := node
		if len(f.names.nodes) == 0 && f.m.Interpreted == nil { // nodes are strings
			of = ""
		}
		f.s.Disabled(a, of, func(label string, why machine.WhyNot) {
			args := arguments(label)
			if why.Guard != "" && (of == node || len(args) == 0 || slices.Contains(args, node)) {
				add(label, why.Guard, -1, 2*f.distance(still, f.open(still, facts), facts))
				f.s.Load(l.state)
			}
		})
		return all
	}
	for _, received := range f.messagesTo(l.node) {
		if !sent(received) || l.takes.has(received) || !f.handles(a, received) {
			continue
		}
		m := &move{action: a, node: node, received: received, from: l, to: l}
		distance := 2 * f.distance(m, f.open(m, facts), facts)
		f.s.Load(l.state)
		if why := f.s.Guard(a, received); why != "" {
			add(f.name(m), why, received, distance)
		}
	}
	if len(all) == 0 {
		add(kind.Action, "no matching message was sent", -1, 1000)
	}
	return all
}

// follows reports whether the last line of the same node tells of a step of the kind's action.
func (f *follower) follows(line *Line, kind *Kind) bool {
	for _, g := range slices.Backward(f.lanes[f.part(line)].gaps) {
		if g.line.Number < line.Number {
			return slices.ContainsFunc(g.line.Kinds, func(k *Kind) bool { return k.Action == kind.Action })
		}
	}
	return false
}

// distance measures how far a step is from a line: a field of the received message that differs counts more than all
// other values.
func (f *follower) distance(m *move, not []misfit, facts []Fact) int {
	distance := len(not)
	if f.batch != nil && slices.ContainsFunc(not, func(m misfit) bool { return m.Name == f.batch.Index }) {
		distance++
	}
	for _, fact := range facts {
		if value, ok := f.received(m)[fact.Name]; ok && !f.same(fact.Value, value) {
			distance += 100
		}
	}
	return distance
}

// difference says what a step has instead of the values of a line, and why, if the node declines a request.
func (f *follower) difference(m *move, not []misfit) string {
	name, told := not[0].Name, not[0].Value
	if not[0].has == nil {
		return fmt.Sprintf("the step does not have %s = %s", name, told)
	}
	is, another := f.received(m)[name]
	if !another {
		is = not[0].has[len(not[0].has)-1]
	}
	if slices.Contains(f.names.nodes, is) {
		told = f.names.in(told)
	}
	text := fmt.Sprintf("%s is %s in the model but %s in the log", name, is, told)
	if m.received >= 0 && !another {
		f.s.Load(m.from.state)
		if why := f.s.Guard(m.action, m.received); why != "" {
			text += ": " + why
		}
	}
	return text
}
