package traffic

// This file uses what a step of a TLA+ module records about itself: see machine.Origin.

import (
	"cmp"
	"slices"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// byDefinition returns a trace in which each step has the verb and the arguments of the operator that describes it.
func byDefinition(trace []explorer.Step) []explorer.Step {
	trace = slices.Clone(trace)
	for k := range trace {
		if s, o := &trace[k], trace[k].Origin; o != nil && o.Via != "" {
			s.Args, s.Node = slices.Concat(o.Args, s.Args), cmp.Or(s.Node, o.Node)
			if verbOf(o.Definition) != unspecified {
				s.Action = o.Definition
			}
		}
		if s := &trace[k]; k > 0 && s.Origin != nil && s.Node == "" {
			s.Node = atLabel(trace[k-1].State, s.Origin.Definition)
		}
	}
	return trace
}

// atLabel returns the only process whose pc is at a label, or "". The steps of a single process have no argument.
func atLabel(state machine.Value, label string) string {
	pc, _ := state.At("pc")
	there := slices.DeleteFunc(slices.Clone(pc.ByNode), func(process machine.Field) bool {
		at, _ := process.Value.At("pc")
		return text(at) != label
	})
	if len(there) != 1 {
		return ""
	}
	return there[0].Name
}

// reading is a step that depends on messages, whether or not it removes them.
type reading struct {
	step     int
	messages []*message
}

// read returns the messages in the current state that a step has chosen or tested for, alone or in a set.
func (t *tracker) read(e *event) (all []*message) {
	if e.Origin == nil || e.verb != receives && e.verb != unspecified {
		return nil
	}
	ids := map[string]bool{}
	for _, v := range e.Origin.Read {
		ids[v.Key()] = true
		for k := 0; k < len(v.Elems) && v.Kind == machine.SetValue; k++ {
			ids[v.Elems[k].Key()] = true
		}
	}
	for _, m := range t.present {
		if ids[m.id] && m.network() && m.value.Kind != machine.AtomValue {
			all = append(all, m)
		}
	}
	return all
}

// reader corrects the node that takes a step, given the messages that it reads.
func (t *tracker) reader(e *event, node string, read []*message) string {
	if len(read) == 0 {
		return node
	}
	m := read[0]
	switch {
	case slices.ContainsFunc(read, func(other *message) bool { return other.to != m.to }):
	case node == "" && m.to != "" && slices.Equal(e.changed, []string{m.to}):
		return m.to
	case node == m.from && m.to != node && e.verb == receives && len(e.changed) == 0 && t.stateful[node]:
		return cmp.Or(m.to, behaviour.Elsewhere) // the argument is the sender, as in TMRcvPrepared(rm)
	}
	return node
}

// postReadings adds an arrow to each step from each message that it reads, unless the message is addressed to another
// node. The steps have their nodes. It returns the fields that have such a message.
func (t *tracker) postReadings(steps []explorer.Step) (fields map[string]bool) {
	fields = map[string]bool{}
	lane := func(k int) string { return cmp.Or(steps[k].Node, behaviour.Elsewhere) }
	for _, r := range t.readings {
		for _, m := range r.messages {
			envelope := spec.Envelope{From: m.from, To: lane(r.step), Text: m.label()}
			if from, _, _ := endsOf(m.value); m.from == "" && from == "" && m.sent > 0 {
				envelope.From = lane(m.sent)
			}
			if envelope.From == "" || envelope.From == envelope.To || m.to != envelope.To && m.toKey != "" ||
				slices.Contains(steps[r.step].Received, envelope) {
				continue
			}
			fields[m.field] = true
			steps[r.step].Received = append(steps[r.step].Received, envelope)
			for k := m.sent; k < len(steps) && (k < m.left || m.left == 0); k++ {
				if !slices.Contains(steps[k].InFlight, envelope) {
					steps[k].InFlight = append(steps[k].InFlight, envelope)
				}
			}
		}
	}
	return fields
}
