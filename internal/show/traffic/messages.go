package traffic

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/spec"
)

// message is an element of a collection, from the step that adds it to the step that removes its last copy.
type message struct {
	place
	item
	from     string   // the sender's lane; empty if it is not known
	toKey    string   // the receiver, as the element or its place names it
	to       string   // the receiver's lane; empty if it is not known
	parties  []string // the keys of other nodes that it names, which may be the receiver
	copies   int
	sent     int
	left     int // the step that removes its last copy; 0 if there is none
	received []int
	lost     bool
	relayed  bool // it needs no arrow: it is there initially, or is another stage of a message, as in an outbox
}

// tracker follows the elements of collections through a trace, and finds the node that takes each step.
type tracker struct {
	*nodes
	messages []*message
	present  []*message // those that the current state has
	readings []reading
	follow   bool // the model does not declare its messages
}

// event is a step with its effects.
type event struct {
	*explorer.Step
	number  int
	verb    verb
	changes []change
	changed []string // the nodes whose variables change, not counting their collections of messages
	named   string   // the node that the model declares, or that the arguments name
}

func (t *tracker) newEvent(number int, step *explorer.Step, before, after []part) *event {
	e := &event{Step: step, number: number, verb: verbOf(step.Action), changes: changes(before, after)}
	if step.Event == spec.Loss || step.Event == spec.Crash || step.Event == spec.Restart {
		e.verb = loses
	}
	for _, c := range e.changes {
		if owner := t.owner(c.place); owner != "" && !c.network() && !slices.Contains(e.changed, owner) && number > 0 {
			e.changed = append(e.changed, owner)
		}
	}
	e.named = cmp.Or(step.Node, t.lane(processOf(step), e.changed...), t.named(step.Args, e.changed))
	if e.named == "" && len(e.changed) == 1 && t.isRecord(e.changed[0]) {
		e.named = e.changed[0]
	}
	return e
}

func (t *tracker) isRecord(lane string) bool {
	for _, l := range t.records {
		if l == lane {
			return true
		}
	}
	return false
}

// step follows the messages through a step, and returns the node that takes it, or "".
func (t *tracker) step(e *event) string {
	if !t.follow {
		if e.Event != "" && e.Event != spec.Crash && e.Event != spec.Restart {
			return e.Node
		}
		return e.named
	}
	node, removed := t.receive(e)
	if node == "" && (!removed || e.verb != receives && e.verb != loses || e.Node != "" || len(e.changed) > 0) {
		node = e.named
	}
	if e.verb == copies && len(e.changed) == 0 {
		node = e.Node
	}
	for _, c := range e.changes {
		for _, it := range c.added {
			node = cmp.Or(node, t.send(e, c.place, it, node))
		}
	}
	return node
}

func (t *tracker) find(p place, it item) int {
	return slices.IndexFunc(t.present, func(m *message) bool { return m.path == p.path && m.id == it.id })
}

// receive handles the elements that a step removes or has as an argument. It returns the node that receives
// them, if one does, and whether the step removes a message.
func (t *tracker) receive(e *event) (node string, removed bool) {
	var taken []*message
	for _, c := range e.changes {
		for _, it := range c.removed {
			if k := t.find(c.place, it); k >= 0 {
				m := t.present[k]
				if m.copies--; m.copies == 0 {
					m.left, t.present = e.number, slices.Delete(t.present, k, k+1)
				}
				m.lost = m.lost || e.verb == loses && (!m.inSet || len(e.changed) == 0)
				taken = append(taken, m)
			}
		}
	}
	if removed = len(taken) > 0; !removed {
		if k := slices.IndexFunc(t.present, func(m *message) bool {
			return m.network() && m.value.Kind == machine.RecordValue &&
				slices.ContainsFunc(e.Args, func(arg string) bool {
					return strings.TrimPrefix(arg, "&") == printed(m.value) || arg == m.value.String()
				})
		}); k >= 0 {
			taken = append(taken, t.present[k])
		}
	}
	// A step that takes a message from the network and clears, say, its list of outstanding calls receives the first.
	if slices.ContainsFunc(taken, func(m *message) bool { return mentions(m.name, networkWords) }) {
		taken = slices.DeleteFunc(taken, func(m *message) bool { return !mentions(m.name, networkWords) })
	}
	if e.verb != receives && (e.verb != unspecified || len(taken) > 1) {
		return "", removed
	}
	for k, m := range taken {
		to := t.receiver(e, m)
		if to == "" || k > 0 && to != node {
			return "", removed
		}
		node = to
	}
	for _, m := range taken {
		if m.to == "" || m.to == node {
			m.to, m.received = node, append(m.received, e.number)
		}
	}
	return node, removed
}

// receiver returns the node that receives a message in a step, or "" unless the step's effects confirm one.
func (t *tracker) receiver(e *event, m *message) string {
	changed, owner := e.changed, t.owner(m.place)
	var repliers []string
	for _, c := range e.changes {
		for _, it := range c.added {
			switch holder := t.owner(c.place); {
			case it.id != m.id:
				if from, _, _ := endsOf(it.value); c.network() {
					repliers = append(repliers, t.lane(from, changed...))
				}
			case owner == m.from && c.network() && holder == "":
				m.relayed = true // from the sender's outbox into the network
				return ""
			case holder != "" && holder != m.from && !slices.Contains(changed, holder) && m.to == holder:
				changed = append(slices.Clone(changed), holder) // from the network into the receiver's inbox
			}
		}
	}
	explicit, effects := e.verb == receives, len(e.changes) > 1 || len(e.changes) == 1 && e.changes[0].path != m.path
	if !explicit && m.from != "" && m.from != m.to && slices.Contains(changed, m.from) {
		return "" // the sender may be withdrawing it
	}
	if !explicit && len(e.Args) == 0 && owner != "" && !t.isRecord(owner) {
		return "" // a step of no node in particular, such as a failover, that empties the node's inbox
	}
	if m.toKey != "" {
		to := cmp.Or(m.to, t.lane(m.toKey, changed...))
		switch {
		case to == "" || slices.Contains(changed, to) || slices.Contains(repliers, to):
			return to
		case len(changed) > 0 && (t.stateful[to] || owner != "" || !explicit):
			return ""
		case numeric(m.toKey) && !t.resolved[m.toKey] && owner != to && e.named != to && effects:
			return "" // an unset field looks like node 0
		case explicit, e.named == to && effects, e.named == "" && effects && !t.stateful[to]:
			return to
		}
		return ""
	}
	others := slices.DeleteFunc(slices.Clone(changed), func(lane string) bool { return lane == m.from })
	switch {
	case len(others) == 1 && (explicit || m.network()):
		return others[0]
	case len(changed) > 0:
		return ""
	case e.named != "" && e.named != m.from && explicit:
		return e.named
	case len(m.parties) > 0 || owner != "" || m.from == behaviour.Elsewhere:
		return ""
	case slices.ContainsFunc(m.keys, func(key string) bool { return t.unclear[key] }):
		return "" // other steps show that a node, not the environment, reads this queue
	case explicit, effects && e.named == "" && m.network():
		return behaviour.Elsewhere
	}
	return ""
}

// send begins to follow an element that a step of the given node adds, if it may be a message. It returns the sender.
func (t *tracker) send(e *event, p place, it item, node string) string {
	fromKey, toKey, parties := endsOf(it.value)
	owner := t.owner(p)
	if fromKey == "" && toKey == "" && len(parties) == 0 && !p.network() {
		return ""
	}
	if k := t.find(p, it); k >= 0 && e.verb == copies {
		t.present[k].copies++
		return ""
	}
	if fromKey == "" && node == "" && t.resolved[p.linkFrom] {
		fromKey = p.linkFrom
	}
	m := &message{place: p, item: it, toKey: toKey, copies: 1, sent: e.number}
	t.messages, t.present = append(t.messages, m), append(t.present, m)

	switch from := t.lane(fromKey, append([]string{node}, e.changed...)...); {
	case fromKey == "" && e.number == 0:
		m.relayed = true
	case fromKey == "" && node == "" && len(e.changed) == 0 && !slices.ContainsFunc(e.Args, numeric):
		m.from = behaviour.Elsewhere
	case fromKey == "":
		m.from = node
	case node == from, node == "" && (len(e.changed) == 0 || slices.Equal(e.changed, []string{from})):
		m.from = from
	case node == behaviour.Elsewhere && !numeric(fromKey) && !t.stateful[from]:
		m.from = node
	default:
		m.relayed = slices.ContainsFunc(e.changes, func(c change) bool {
			return slices.ContainsFunc(c.removed, func(old item) bool { return old.id == it.id })
		})
	}

	isOther := func(key string) bool { return t.byKey[key] != nil && !slices.Contains(t.byKey[key], m.from) }
	for _, key := range parties {
		if isOther(key) || len(t.byKey[key]) > 1 && t.lane(key, m.from) == "" {
			m.parties = append(m.parties, key)
		}
	}
	// The keys of an inbox or a link name the receiver, beside the sender.
	onPath := slices.DeleteFunc(slices.Clone(p.keys), func(key string) bool { return !isOther(key) })
	switch {
	case toKey != "":
		if m.to = t.lane(toKey); m.to == "" && owner != m.from {
			m.to = t.lane(toKey, owner)
		}
	case owner != "" && owner != m.from && len(onPath) <= 1:
		m.toKey, m.to = owner, owner
	case len(onPath) == 1 && p.network():
		m.toKey, m.to = onPath[0], t.lane(onPath[0])
	}
	if !p.network() && fromKey == "" && toKey == "" && owner != "" {
		m.from = "" // more likely an entry of a log, which records the client that it came from
	}
	if m.from == behaviour.Elsewhere {
		return ""
	}
	return m.from
}

// printed formats a value as fmt.Sprint formats the Go value, which is how the arguments of steps are recorded.
func printed(v machine.Value) string {
	if v.Text != "" || v.Kind == machine.AtomValue {
		return cmp.Or(v.Text, text(v))
	}
	var parts []string
	for _, e := range entries(v) {
		switch name := typeOf(e.value); {
		case e.key == typeField:
		case strings.HasPrefix(name, "*"):
			parts = append(parts, "&"+name[1:]+printed(e.value))
		default:
			parts = append(parts, name+printed(e.value))
		}
	}
	if v.Kind == machine.RecordValue {
		return "{" + strings.Join(parts, " ") + "}"
	}
	return "[" + strings.Join(parts, " ") + "]"
}

// typeField holds the type of a struct that is the value of an interface.
const typeField = "@type"

// typeOf returns the dynamic type of a struct in an interface, and "" for any other value.
func typeOf(v machine.Value) string {
	if v.Kind != machine.RecordValue || v.Text != "" || len(v.Fields) == 0 || v.Fields[0].Name != typeField {
		return ""
	}
	return text(v.Fields[0].Value)
}

// unwrapped returns the fields of a message, with those of a payload in an interface in place of the payload.
func unwrapped(v machine.Value) (all []machine.Field) {
	for _, f := range v.Fields {
		if typeOf(f.Value) != "" {
			all = append(all, f.Value.Fields...)
		} else {
			all = append(all, f)
		}
	}
	return all
}

// label returns the text on the message's arrow: its kind, and the fields that the arrow does not show already.
func (m *message) label() string {
	v := m.value
	if v.Kind == machine.AtomValue {
		return cmp.Or(v.Constant, text(v))
	}
	if v.Kind != machine.RecordValue || v.Text != "" && !strings.HasPrefix(v.Text, "[") {
		return v.String()
	}
	var kind string
	var fields []string
	for _, f := range unwrapped(v) {
		value := cmp.Or(f.Value.Constant, text(f.Value), f.Value.String())
		switch empty := text(f.Value) == "" && len(entries(f.Value)) == 0; {
		case empty, is(f.Name, senderFields), is(f.Name, receiverFields):
		case kind == "" && is(f.Name, kindFields) && !numeric(value):
			kind = strings.TrimPrefix(value, "*")
		default:
			fields = append(fields, f.Name+": "+value)
		}
	}
	if kind == "" && (!mentions(m.name, networkWords) || len(fields) == 0) {
		kind = singular(m.name)
	}
	if kind == "" || len(fields) == 0 {
		return kind + strings.Join(fields, ", ")
	}
	return kind + " (" + strings.Join(fields, ", ") + ")"
}
