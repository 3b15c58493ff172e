package numbered

import (
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file converts between control states and rows of numbers. A row has the local states of the nodes, and then
// the rest.

// part is a node's local state, or a state without its nodes and its network.
type part struct {
	memory unsafe.Pointer
	marks  colors // by node: a hash of where the part mentions it, which renamings do not change
	// color orders the nodes as in most representatives, so that few renamings occur.
	color uint32
	at    uint8 // its position in a row
}

// region is some of the bytes of a state.
type region struct{ from, to uintptr }

func (r region) in(s unsafe.Pointer) []byte { return unsafe.Slice((*byte)(s), r.to)[r.from:] }

// shape says where a state has its parts.
type shape struct {
	nodes, rest []region
	owners      [][]uint8 // by action and value: the first parameter that is a node, or noNode
}

// shapeOf returns false unless the nodes have places of their own in the state.
func shapeOf(m *Model) (h shape, ok bool) {
	defer func() { ok = recover() == nil }()
	s := m.Layout.New()
	for node := range m.Nodes {
		at := uintptr(m.Net.Local(s, node+1)) - uintptr(s)
		require(at < m.Layout.Type.Size())
		h.nodes = append(h.nodes, region{at, at + m.Net.Node.Size()})
	}
	taken := append(slices.Clone(h.nodes), region{m.Net.At, m.Net.At + unsafe.Sizeof(steps.Channel{})})
	slices.SortFunc(taken, func(a, b region) int { return int(a.from) - int(b.from) })
	end := uintptr(0)
	for _, r := range append(taken, region{from: m.Layout.Type.Size()}) {
		require(end <= r.from)
		if end < r.from {
			h.rest = append(h.rest, region{end, r.from})
		}
		end = r.to
	}
	for _, act := range m.Actions {
		h.owners = append(h.owners, ownersOf(act, m.Net.Name))
	}
	return h, true
}

func ownersOf(act *steps.Action, name reflect.Type) (owners []uint8) {
	k := slices.Index(act.Types(), name)
	if k < 0 || !act.Fixed || act.Receives != nil {
		return nil
	}
	params := act.Params()
	for value := range params.Load(nil) {
		node := reflect.New(name)
		node.Elem().Set(reflect.ValueOf(params.Args(value)[k]))
		owners = append(owners, min(*(*uint8)(node.UnsafePointer())-1, noNode))
	}
	return owners
}

// owner returns the node in whose entry a step belongs, or noNode.
func (h *shape) owner(step steps.Instance) uint8 {
	if owners := h.owners[step.Action()]; step.Value() < len(owners) {
		return owners[step.Value()]
	}
	return noNode
}

func (h *shape) node(s unsafe.Pointer, node int) unsafe.Pointer {
	return unsafe.Add(s, h.nodes[node].from)
}

// samePart reports whether two states have the same memory at a position.
func (h *shape) samePart(p, q unsafe.Pointer, at int) bool {
	if at < len(h.nodes) {
		return string(h.nodes[at].in(p)) == string(h.nodes[at].in(q))
	}
	for _, r := range h.rest {
		if string(r.in(p)) != string(r.in(q)) {
			return false
		}
	}
	return true
}

// local returns the number of a node's state.
func (w *Worker) local(node int, state unsafe.Pointer) uint32 {
	key := w.ofNodes.Hash(state, &w.buffer) + uint64(node)
	if n, known := w.parts.numbers.Find(key); known {
		return n
	}
	require(w.ofNodes.Within(state) == nil)
	own := w.ofNodes.New()
	w.ofNodes.NewScratch().Decode(own, w.ofNodes.Append(nil, state))
	return w.addPart(key, part{memory: own, at: uint8(node)})
}

// rest returns the number of what a state has besides its nodes and its network.
func (w *Worker) rest(s unsafe.Pointer) uint32 {
	if int(w.lastRest) < len(w.parts.at) && w.samePart(s, w.parts.at[w.lastRest].memory, w.Nodes) {
		return w.lastRest
	}
	w.Layout.Assign(w.alone, w.blank)
	for _, r := range w.shape.rest {
		copy(r.in(w.alone), r.in(s))
	}
	key := w.Parts.Rest(w.alone)
	n, known := w.parts.numbers.Find(key)
	if !known {
		require(w.Layout.Within(w.alone) == nil)
		own := w.Layout.New()
		w.Layout.NewScratch().Decode(own, w.Layout.Append(nil, w.alone))
		n = w.addPart(key, part{memory: own, at: uint8(w.Nodes)})
	}
	w.lastRest = n
	return n
}

func (w *Worker) addPart(key uint64, p part) uint32 {
	p.marks = w.marksOf(w.isolate(&p))
	if w.FirstNode >= 0 && int(p.at) < w.Nodes {
		p.color = uint32(w.marker.Colors(w.alone)[w.FirstNode+int(p.at)] >> 32)
	}
	return add(w, &w.all.parts, mostValues, key, p)
}

// isolate returns a state that is zero but for a part. It is valid until the next call.
func (w *Worker) isolate(p *part) unsafe.Pointer {
	if int(p.at) == w.Nodes {
		w.Layout.Assign(w.alone, p.memory)
		return w.alone
	}
	w.Layout.Assign(w.alone, w.blank)
	w.ofNodes.Assign(w.node(w.alone, int(p.at)), p.memory)
	return w.alone
}

// number writes the row of a control state. Unless like is nil, it is a state whose row is there already.
func (w *Worker) number(row []uint32, s, like unsafe.Pointer) {
	for at := range row {
		switch {
		case like != nil && w.samePart(s, like, at):
		case at == w.Nodes:
			row[at] = w.rest(s)
		default:
			row[at] = w.local(at, w.node(s, at))
		}
	}
}

// assemble makes s the control state with a row.
func (w *Worker) assemble(s unsafe.Pointer, row []uint32) {
	w.Layout.Assign(s, w.parts.at[row[w.Nodes]].memory)
	for node, local := range row[:w.Nodes] {
		w.ofNodes.Assign(w.node(s, node), w.parts.at[local].memory)
	}
}

// sameControl reports whether two states differ in their messages at most.
func (w *Worker) sameControl(p, q unsafe.Pointer) bool {
	before, after := region{0, w.Net.At}, region{w.Net.At + unsafe.Sizeof(steps.Channel{}), w.Layout.Type.Size()}
	return string(before.in(p)) == string(before.in(q)) && string(after.in(p)) == string(after.in(q)) ||
		w.Parts.Rest(p) == w.Parts.Rest(q)
}

// untouched reports whether s is still a copy of a sealed control state.
func (w *Worker) untouched(s, control unsafe.Pointer) bool {
	channel := w.Net.In(s)
	return channel.Sealed == w.seal && channel.Messages.Len() == 0 && w.sameControl(s, control)
}

// sealed makes to a copy of the control state of from, with an empty network that is sealed.
func (w *Worker) sealed(to, from unsafe.Pointer) unsafe.Pointer {
	w.Layout.Assign(to, from)
	*w.Net.In(to) = steps.Channel{Sealed: w.seal}
	return to
}

const noNode = codec.MaxIndex
