package variant

// This file tabulates the steps of a copy and its original, if their network is a growing set that only handlers read.
// What an action does then depends only on the state without its messages, and what a handler does on one node and one
// message. So each runs once on both sides.

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// maxEntries bounds the memory of tables to about 20 MB.
const maxEntries = 50_000

// move is a step in a table.
type move struct {
	id   steps.Instance
	to   string // the next control state, or for a handler the next local state; empty if that stays
	sent []*message
}

// entry has the moves of the copy, and those that only one side has.
type entry struct {
	moves       []move
	differences []difference
}

type difference struct {
	move
	kind Kind
}

// control is a state without its messages.
type control struct {
	entry
	encoding string
	locals   []*local // by node
}

// local is the state of one node.
type local struct {
	memory     string
	deliveries []*entry // by the number of a message
}

type message struct {
	at         unsafe.Pointer
	number, to int
	present    bool // in the state of the current walk
}

type tables struct {
	models [2]*machine.Model // the copy and the original
	steps  [2]*steps.Steps
	net    *steps.Network
	nodes  int
	layout *codec.Layout

	controls map[string]*control
	locals   map[string]*local
	messages map[string]*message
	entries  int
	invalid  bool // the models have done something that tables cannot express

	seal        steps.Seal
	memory      *codec.Scratch
	state, node unsafe.Pointer
	out         steps.Outbox
	buf         []byte
}

// newTables returns nil unless both models suit them.
func newTables(edited, original *side) *tables {
	alike := func(a, b *steps.Action) bool { return a.Name == b.Name && (a.Receives == nil) == (b.Receives == nil) }
	if edited.sharing != nil || !slices.EqualFunc(edited.model.Actions, original.model.Actions, alike) {
		return nil
	}
	t := &tables{net: edited.model.Network, seal: steps.NewSeal()}
	for k, s := range []*side{edited, original} {
		layout, err := layoutOf(s.model)
		if err != nil || layout.Graph() || !s.suitsTables() {
			return nil
		}
		t.models[k], t.steps[k] = s.model, steps.New(layout, s.model.Actions)
		if s == edited {
			t.layout = layout
		}
	}
	t.memory, t.state, t.node = t.layout.NewScratch(), t.layout.New(), t.layout.Part(t.net.Node).New()
	for _, d := range edited.model.Domains {
		if d.Type == t.net.Name {
			t.nodes = d.Size
		}
	}
	t.forget()
	return t
}

func (s *side) suitsTables() bool {
	m, net := s.model, s.model.Network
	plain := m.History == nil && len(m.Constraints) == 0 && len(s.machine.Counters) == 0
	growing := s.machine.Networks == 1 && net != nil && net.Inside && net.Kind == steps.GrowingSet
	return plain && growing && net.Nodes.Flat() && net.Messages.Flat()
}

func (t *tables) forget() {
	t.controls, t.locals, t.messages = map[string]*control{}, map[string]*local{}, map[string]*message{}
	t.entries = 0
}

func (t *tables) nodeAt(p unsafe.Pointer) []byte { return unsafe.Slice((*byte)(p), t.net.Node.Size()) }

// drain empties a list of messages, and returns them.
func (t *tables) drain(list *codec.Slice) (all []*message) {
	for k := range list.Len() {
		memory := unsafe.Slice((*byte)(t.net.Messages.At(list, k)), t.net.Message.Size())
		m := t.messages[string(memory)]
		if m == nil {
			at := unsafe.Pointer(&slices.Clone(memory)[0])
			m = &message{at: at, number: len(t.messages), to: t.net.To(at) - 1}
			t.messages[string(memory)] = m
			t.invalid = t.invalid || t.net.To(at) != t.models[1].Network.To(at)
		}
		all = append(all, m)
	}
	list.Truncate(0)
	return all
}

func (t *tables) newEntry(ours, theirs []move) entry {
	t.entries++
	e := entry{moves: ours}
	note := func(kind Kind, moves, others []move) {
		for _, m := range moves {
			if !slices.ContainsFunc(others, func(o move) bool { return m.to == o.to && slices.Equal(m.sent, o.sent) }) {
				e.differences = append(e.differences, difference{m, kind})
			}
		}
	}
	note(Adds, ours, theirs)
	note(Removes, theirs, ours)
	return e
}

// control returns the entry of an encoded state without messages.
func (t *tables) control(encoding string) *control {
	if c := t.controls[encoding]; c != nil {
		return c
	}
	t.memory.Decode(t.state, []byte(encoding))
	t.net.In(t.state).Sealed = t.seal
	c := &control{encoding: encoding, locals: make([]*local, t.nodes)}
	c.entry = t.newEntry(t.act(0, encoding), t.act(1, encoding))
	for i := range c.locals {
		at := t.net.Local(t.state, i+1)
		t.invalid = t.invalid || at != t.models[1].Network.Local(t.state, i+1)
		l := t.locals[string(t.nodeAt(at))]
		if l == nil {
			l = &local{memory: string(t.nodeAt(at))}
			t.locals[l.memory] = l
		}
		c.locals[i] = l
	}
	t.controls[encoding] = c
	return c
}

// act runs the actions of one side in t.state, which has the given encoding.
func (t *tables) act(side int, encoding string) (moves []move) {
	s := t.steps[side]
	s.From(t.state)
	for k, action := range t.models[side].Actions {
		if action.Receives != nil {
			continue
		}
		for s.Of(k); s.Next(); {
			if s.Refused >= 0 {
				continue
			}
			replacesNetwork := t.net.In(s.After).Sealed != t.seal
			t.invalid = t.invalid || replacesNetwork
			m := move{id: s.Instance, sent: t.drain(t.net.Sent(s.After))}
			t.buf = t.layout.Append(t.buf[:0], s.After)
			if string(t.buf) != encoding {
				m.to = string(t.buf)
			}
			moves = append(moves, m)
		}
	}
	return moves
}

// ignored is the entry of all deliveries that no handler accepts.
var ignored entry

// delivery returns the entry of a message in a local state.
func (t *tables) delivery(l *local, m *message) *entry {
	if more := m.number + 1 - len(l.deliveries); more > 0 {
		const pointersPerEntry = 32 // take about as much memory
		l.deliveries = append(l.deliveries, make([]*entry, more)...)
		t.entries += more / pointersPerEntry
	}
	if l.deliveries[m.number] == nil {
		l.deliveries[m.number] = &ignored
		if ours, theirs := t.handle(0, l, m), t.handle(1, l, m); ours != nil || theirs != nil {
			l.deliveries[m.number] = new(t.newEntry(ours, theirs))
		}
	}
	return l.deliveries[m.number]
}

// handle runs the handlers of one side.
func (t *tables) handle(side int, l *local, m *message) (moves []move) {
	node := t.nodeAt(t.node)
	for k, action := range t.models[side].Actions {
		if action.Receives == nil {
			continue
		}
		copy(node, l.memory)
		t.out.Sent.Truncate(0)
		enabled := action.Handler(t.node, m.at, &t.out)
		changed := string(node) != l.memory
		if !enabled {
			t.invalid = t.invalid || changed
			continue
		}
		step := move{id: steps.InstanceOf(k, 0), sent: t.drain(&t.out.Sent)}
		if changed {
			step.to = string(node)
		}
		moves = append(moves, step)
	}
	return moves
}

// changes reports whether a move changes the state of the current walk.
func (m *move) changes() bool {
	return m.to != "" || slices.ContainsFunc(m.sent, func(m *message) bool { return !m.present })
}
