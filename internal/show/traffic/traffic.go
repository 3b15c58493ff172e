// Package traffic infers the nodes and messages of a trace whose model does not declare them, for diagrams.
//
// Nodes are the keys of tables, such as a map of clients, that the arguments of steps or the fields of messages name.
// A message is an element of a collection: the step that adds it sends it, and the step that removes it, or has it as
// an argument, receives it. So does a step of a TLA+ module that reads it. Names only suggest a sender and a receiver.
// The variables that the two steps change must agree with them, or the message is left out: a wrong arrow is worse
// than none.
//
// Nothing but diagrams may depend on the result.
package traffic

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// Infer returns a copy of a trace with the nodes and messages that it can find. Collections that are shown
// entirely as messages are blank in its states. The hints say which declarations would give what is missing.
func Infer(trace []explorer.Step) (steps []explorer.Step, hints []string) {
	if len(trace) < 2 {
		return trace, nil
	}
	trace = byDefinition(trace)
	s := newSurvey(trace)
	states := make([][]part, len(trace))
	for k, step := range trace {
		states[k] = s.split(nil, place{}, step.State)
	}
	t := &tracker{nodes: findNodes(trace, s, states), follow: !declaresMessages(trace)}
	if t.follow {
		t.resolveAddresses(trace, states)
	}
	steps = slices.Clone(trace)
	var before []part
	for k := range steps {
		e := t.newEvent(k, &trace[k], before, states[k])
		read := t.read(e)
		t.readings = append(t.readings, reading{k, read})
		node := t.reader(e, t.step(e), read)
		if k > 0 && node != "" {
			steps[k].Node = node
		}
		if steps[k].Node == behaviour.Elsewhere && (trace[k].Node == "" || trace[k].Origin != nil) {
			steps[k].Node = ""
		}
		before = states[k]
	}
	if !t.follow {
		giveToSenders(steps)
	}
	collections := t.collections()
	blank := map[string]bool{}
	for _, c := range collections {
		blank[c.field] = c.post(steps)
	}
	read := t.postReadings(steps)
	collections = slices.DeleteFunc(collections, func(c *collection) bool { return read[c.field] && c.missing == 0 })
	t.constants = t.nameConstants(steps)
	for k := range steps {
		steps[k].State = t.shown(place{}, steps[k].State, blank)
	}
	if t.follow && !illustrated(trace) {
		hints = hintsFor(steps, collections, isTLA(trace[0].State))
	}
	return steps, hints
}

// giveToSenders gives each step of the protocol that has no node to the sender of its messages, if they have only one.
// A step that loses or duplicates a message is not that of its sender.
func giveToSenders(steps []explorer.Step) {
	senders := make([][]string, len(steps))
	for _, m := range behaviour.Messages(steps) {
		if !m.Unsent {
			senders[m.Sent] = append(senders[m.Sent], m.From)
		}
	}
	for k := 1; k < len(steps); k++ {
		from, verb := slices.Compact(senders[k]), verbOf(steps[k].Action)
		ofProtocol := steps[k].Event == "" && verb != loses && verb != copies
		if ofProtocol && len(from) == 1 && from[0] != behaviour.Elsewhere {
			steps[k].Node = cmp.Or(steps[k].Node, from[0])
		}
	}
}

func declaresMessages(trace []explorer.Step) bool {
	return slices.ContainsFunc(trace, func(s explorer.Step) bool { return len(s.InFlight)+len(s.Received) > 0 })
}

// illustrated reports whether the model has sentences or pictures. Its author has then seen its diagrams, and
// their readers cannot act on a hint.
func illustrated(trace []explorer.Step) bool {
	return slices.ContainsFunc(trace, func(s explorer.Step) bool {
		return s.Sentence != "" && s.Origin == nil || s.Picture != nil || s.Learned != nil
	})
}

// isTLA reports whether a state is that of a TLA+ module, where every value has a text.
func isTLA(state machine.Value) bool {
	return !slices.ContainsFunc(state.Fields, func(f machine.Field) bool { return f.Value.Text == "" })
}

// collection is a field of the state with the elements that it holds in a trace, for all nodes.
type collection struct {
	place
	messages []*message
	received bool // an element goes from one node to another, so the collection is no log or local queue
	missing  int  // the elements that were removed, but are not drawn
}

func (t *tracker) collections() (all []*collection) {
	for _, m := range t.messages {
		k := slices.IndexFunc(all, func(c *collection) bool { return c.field == m.field })
		if k < 0 {
			k, all = len(all), append(all, &collection{place: m.place})
		}
		c := all[k]
		c.messages = append(c.messages, m)
		c.received = c.received || m.from != "" && m.from != m.to && len(m.received) > 0
	}
	return all
}

// post records the collection's messages in the steps, and reports whether that shows all of its elements.
func (c *collection) post(steps []explorer.Step) (complete bool) {
	complete = c.received
	for _, m := range c.messages {
		to := m.to
		if to == "" && m.toKey == "" && len(m.parties) == 0 && c.allGoElsewhere() {
			to = behaviour.Elsewhere
		}
		explained := len(m.received) > 0 || m.lost || m.left == 0 && !m.inSet
		if !c.received || m.from == "" || to == "" || !explained {
			if complete = complete && m.relayed; m.left > 0 && !m.relayed {
				c.missing++
			}
			continue
		}
		envelope := spec.Envelope{From: m.from, To: to, Text: m.label()}
		for k := m.sent; k < len(steps) && (k < m.left || m.left == 0); k++ {
			steps[k].InFlight = append(steps[k].InFlight, envelope)
		}
		for _, k := range m.received {
			steps[k].Received = append(steps[k].Received, envelope)
		}
	}
	return complete
}

func (c *collection) allGoElsewhere() bool {
	return !slices.ContainsFunc(c.messages, func(m *message) bool { return m.to != "" && m.to != behaviour.Elsewhere })
}

// shown returns a state as diagrams show it: without the blank fields, and with numbered nodes named as their lanes.
func (t *tracker) shown(p place, v machine.Value, blank map[string]bool) machine.Value {
	if blank[p.shape] {
		return machine.Value{Kind: machine.SetValue, Messages: true}
	}
	rows := entries(v)
	v.Fields, v.Elems = slices.Clone(v.Fields), slices.Clone(v.Elems)
	var byNode []machine.Field
	for k, e := range rows {
		inner := p.at(e)
		if !indexed(v) {
			inner = p.dot(e.key)
		}
		value := t.shown(inner, e.value, blank)
		if k < len(v.Fields) {
			v.Fields[k].Value = value
		} else {
			v.Elems[k] = value
		}
		if prefix := t.prefixes[p.shape]; prefix != "" {
			byNode = append(byNode, machine.Field{Name: cmp.Or(t.constants[prefix+e.key], prefix+e.key), Value: value})
		}
	}
	if v.ByNode == nil {
		v.ByNode = byNode
	}
	return v
}

func hintsFor(steps []explorer.Step, collections []*collection, tla bool) (hints []string) {
	nodes := slices.DeleteFunc(behaviour.Lanes(steps), func(lane string) bool { return lane == behaviour.Elsewhere })
	if len(nodes) == 0 {
		if tla {
			return nil
		}
		return []string{"No step names a node. For lanes, give actions a parameter that is a key of a map of nodes, " +
			"or name the node with the action's By method."}
	}
	remedy := "give them From and To fields, or declare Model.InFlight and the action's Receives."
	if tla {
		remedy = "give them from and to fields, and choose the message with \\E in the action that receives it."
	}
	for _, c := range collections {
		name := strings.TrimPrefix(strings.ReplaceAll(c.field, "[]", ""), ".")
		relayed := slices.ContainsFunc(c.messages, func(m *message) bool { return m.relayed })
		switch {
		case c.missing > 0 && (c.received || c.network()):
			hints = append(hints, fmt.Sprintf("Some elements of %s have no arrow, because their sender or receiver "+
				"is unclear. For arrows, %s", name, remedy))
		case !c.received && !relayed && mentions(c.name, networkWords):
			hints = append(hints, fmt.Sprintf("The elements of %s have no arrows, because no step here is known to "+
				"receive one. If one does, %s", name, remedy))
		case c.received && c.allGoElsewhere():
			hints = append(hints, fmt.Sprintf("The elements of %s do not name their receiver. To give it a lane of "+
				"its own, add a To field.", name))
		}
	}
	if len(hints) == 0 && len(nodes) > 1 && !tla && !declaresMessages(steps) {
		hints = append(hints, "No messages were found. For arrows, keep messages in a collection and "+remedy)
	}
	return hints
}
