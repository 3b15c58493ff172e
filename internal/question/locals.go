package question

// This file collects the local states of each node, given one pool of all messages that any local state sends. If each
// step reads and writes one node, then every reachable state consists of such local states: by induction, the node of a
// step is in a collected state, and its message is in the pool. The cost is a sum over the nodes, not a product.

import (
	"bytes"
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/base/sorting"
	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// These limits keep a collection within about a second and 30 MB.
const (
	maxDeliveries = 10_000_000
	maxFacts      = 100_000
)

// fact is a local state or a message.
type fact struct {
	cause
	memory []byte
	node   int // whose local state it is, from 0
	serial int
	acted  bool // the actions have run in this local state
	heard  int  // how many messages of its node's inbox it has received
}

// cause is the step that first gave a fact. It is zero for those of the initial state.
type cause struct {
	from, received *fact
	step           steps.Instance
}

type nodeFacts struct {
	known         map[string]bool
	states, inbox []*fact
	idle          bool // it cannot affect the goal, so only its first state is kept
}

// locals is a growing collection of facts.
type locals struct {
	model *machine.Model
	net   *steps.Network
	nodes []nodeFacts
	sent  map[string]bool

	blocked func(message unsafe.Pointer) bool // nil without a partition

	facts, deliveries int
	nonlocal          bool // a step has changed more than one node's state

	layout       *codec.Layout
	steps        *steps.Steps
	first, state unsafe.Pointer // without messages
	out          steps.Outbox
}

// newLocals returns the facts of the initial state, or nil if the model does not suit the method.
func newLocals(m *machine.Model) *locals {
	layout, err := layoutOf(m)
	net, initial := m.Network, slices.Collect(m.Init)
	if err != nil || layout.Graph() || m.History != nil || len(initial) != 1 {
		return nil
	}
	if net == nil || !net.Inside || net.Kind != steps.GrowingSet || !net.Messages.Flat() || !net.Nodes.Flat() {
		return nil
	}
	l := &locals{
		model: m, net: net, sent: map[string]bool{},
		layout: layout, steps: steps.New(layout, m.Actions), first: copyState(m, initial[0]), state: layout.New(),
	}
	names := slices.IndexFunc(m.Domains, func(d codec.Domain) bool { return d.Type == net.Name })
	for i := range m.Domains[names].Size {
		l.nodes = append(l.nodes, nodeFacts{known: map[string]bool{}})
		l.add(i, l.local(l.first, i), cause{})
	}
	l.send(net.Sent(l.first), cause{})
	*net.In(l.first) = steps.Channel{Sealed: steps.NewSeal()} // an action that reads it panics
	return l
}

func memoryAt(p unsafe.Pointer, size uintptr) []byte { return unsafe.Slice((*byte)(p), size) }

func (l *locals) local(state unsafe.Pointer, node int) []byte {
	return memoryAt(l.net.Local(state, node+1), l.net.Node.Size())
}

// load returns a state with some local states. The other nodes are as at the start. It is valid until the next call.
func (l *locals) load(some ...*fact) unsafe.Pointer {
	l.layout.Assign(l.state, l.first)
	for _, f := range some {
		copy(l.local(l.state, f.node), f.memory)
	}
	return l.state
}

func (l *locals) newFact(node int, memory []byte, why cause) *fact {
	l.facts++
	return &fact{cause: why, memory: slices.Clone(memory), node: node, serial: l.facts}
}

func (l *locals) add(node int, memory []byte, why cause) {
	if n := &l.nodes[node]; !n.idle && !n.known[string(memory)] {
		n.known[string(memory)] = true
		n.states = append(n.states, l.newFact(node, memory, why))
	}
}

func (l *locals) send(messages *codec.Slice, why cause) {
	for k := range messages.Len() {
		m := l.net.Messages.At(messages, k)
		if l.blocked != nil && l.blocked(m) {
			continue
		}
		if memory := memoryAt(m, l.net.Message.Size()); !l.sent[string(memory)] {
			l.sent[string(memory)] = true
			to := l.net.To(m) - 1
			l.nodes[to].inbox = append(l.nodes[to].inbox, l.newFact(to, memory, why))
		}
	}
}

// grow takes the steps of all known local states. It returns false if the collection must be abandoned.
func (l *locals) grow(ctx context.Context) bool {
	for i := range l.nodes {
		for _, f := range l.nodes[i].states {
			if !f.acted {
				f.acted = true
				l.act(l.load(f), f)
			}
			l.receive(f)
			if l.nonlocal || l.facts > maxFacts || l.deliveries > maxDeliveries || ctx.Err() != nil {
				return false
			}
		}
	}
	return true
}

// act collects the results of the actions that receive no message.
func (l *locals) act(state unsafe.Pointer, from *fact) {
	l.steps.From(state)
	for k, action := range l.model.Actions {
		if action.Receives != nil {
			continue
		}
		for l.steps.Of(k); l.steps.Next(); {
			if l.steps.Refused < 0 {
				l.collect(state, l.steps.After, cause{from: from, step: l.steps.Instance})
			}
		}
	}
}

// collect takes the messages and one changed node out of the state after a step. No other change may be left.
func (l *locals) collect(before, after unsafe.Pointer, why cause) {
	l.send(l.net.Sent(after), why)
	*l.net.Sent(after) = *l.net.Sent(before)
	for i := range l.nodes {
		if was, is := l.local(before, i), l.local(after, i); !bytes.Equal(was, is) {
			l.add(i, is, why)
			copy(is, was)
			break
		}
	}
	if size := l.net.State.Size(); !bytes.Equal(memoryAt(before, size), memoryAt(after, size)) {
		l.nonlocal = true
	}
}

// receive delivers to a local state the messages that it has not yet heard.
func (l *locals) receive(f *fact) {
	n, node := &l.nodes[f.node], l.local(l.state, f.node)
	for ; f.heard < len(n.inbox); f.heard++ {
		l.deliveries++
		m := n.inbox[f.heard]
		for k, action := range l.model.Actions {
			if action.Receives == nil {
				continue
			}
			copy(node, f.memory)
			l.out.Sent.Truncate(0)
			if !action.Handler(unsafe.Pointer(&node[0]), unsafe.Pointer(&m.memory[0]), &l.out) {
				continue
			}
			why := cause{from: f, received: m, step: steps.InstanceOf(k, 0)}
			l.send(&l.out.Sent, why)
			if !bytes.Equal(node, f.memory) {
				l.add(f.node, node, why)
			}
		}
	}
}

// readsLocally tests the model's declaration on random combinations of a complete collection. A new fact shows that an
// action reads another node.
func (l *locals) readsLocally() bool {
	const trials, maxHalvings = 2000, 12
	random, before := rand.New(rand.NewPCG(1, 1)), l.facts
	mixture := make([]*fact, len(l.nodes))
	for range trials {
		for i, n := range l.nodes { // early states are few, and get more weight
			mixture[i] = n.states[random.IntN(len(n.states))>>random.IntN(maxHalvings)]
		}
		l.act(l.load(mixture...), nil)
	}
	return l.facts == before && !l.nonlocal
}

// causes returns the labels of the steps that first led to some facts, in that order.
func (l *locals) causes(of []*fact) (labels []string) {
	needed := map[*fact]bool{}
	for todo := slices.Clone(of); len(todo) > 0; todo = todo[1:] {
		if f := todo[0]; f != nil && f.from != nil && !needed[f] {
			needed[f] = true
			todo = append(todo, f.from, f.received)
		}
	}
	ordered := slices.Collect(maps.Keys(needed))
	sorting.StableFunc(ordered, func(f, g *fact) int { return f.serial - g.serial })
	for _, f := range ordered {
		labels = append(labels, l.label(f.cause))
	}
	return labels
}

func (l *locals) label(c cause) string {
	name := l.model.Actions[c.step.Action()].Name
	if c.received != nil {
		return steps.Label(name, []any{l.net.Text(unsafe.Pointer(&c.received.memory[0]))})
	}
	params := l.steps.Params(c.step.Action())
	params.Load(l.load(c.from))
	return steps.Label(name, params.Args(c.step.Value()))
}
