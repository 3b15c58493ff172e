package numbered

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// This file predicts the steps of the actions from the local states, and checks the predictions.

// entry lists the steps that a node has taken in the first control state in which it had some local state. Only steps
// that change nothing else are listed, and those that a bound refuses.
type entry struct {
	moves []move   // in order
	pure  []uint32 // the messages of those that only send, if sends are confluent
	peers uint32   // the nodes at the other ends of their links
}

// facts describe a control state and its images.
type facts uint64

const (
	hidden  facts = 1 << iota // the tables cannot describe it
	quiet                     // the properties of states have nothing to report, whatever the messages
	large                     // see codec.Large
	history                   // its history variables are not all zero
	rerun                     // of a step to it: that has to be taken each time
	// The other bits are set for actions that the entries do not predict.
	factBits = iota
)

// unpredicted returns the bit of an action. The last actions share one.
func unpredicted(action int) facts { return 1 << min(factBits+action, 63) }

// checking is the scratch space for running the actions in a control state.
type checking struct {
	steps *steps.Steps
	copy  unsafe.Pointer
	sent  []uint32
	left  [][]move // by node: the predicted steps that have not been seen yet
	count int      // of the control states
}

// watched is how many control states a worker watches for impure code before it watches only some.
const watched = 1 << 13

// learn gives entries to the local states of s, a reachable control state that is sealed.
func (w *Worker) learn(s unsafe.Pointer, row []uint32) {
	for node, local := range row[:w.Nodes] {
		if w.notes[local].entry != nil {
			continue
		}
		n, known := w.entries.numbers.Find(uint64(local))
		if !known {
			var e entry
			require(w.try(func() { e = w.observe(s, node, local) }))
			n = add(w, &w.all.entries, mostValues, uint64(local), &e)
		}
		w.notes[local].entry, w.notes[local].peers = w.entries.at[n], w.entries.at[n].peers
	}
}

// observe runs the actions of a node.
func (w *Worker) observe(s unsafe.Pointer, node int, local uint32) (e entry) {
	st := w.checking.steps
	st.From(s)
	for a, owners := range w.owners {
		for value, owner := range owners {
			if int(owner) != node {
				continue
			}
			st.Of(a)
			if st.Try(value); st.Enabled {
				w.enter(&e, st, node, local)
			}
			require(st.Enabled || w.untouched(st.After, s))
			st.Restore()
		}
	}
	return e
}

// enter adds the step that a node has just taken to its entry, if it is local.
func (w *Worker) enter(e *entry, st *steps.Steps, node int, local uint32) {
	m := move{step: st.Instance, local: local, node: uint8(node), bound: uint16(1 + st.Refused)}
	if st.Refused >= 0 {
		e.moves = append(e.moves, m)
		return
	}
	for at := range w.Nodes + 1 {
		if at != node && !w.samePart(st.After, st.Before, at) {
			return
		}
	}
	sent := w.sentIn(st.After)
	m.local, m.sent = w.local(node, w.node(st.After, node)), w.pack(sent)
	if m.stays = m.local == local; m.stays && w.Confluent {
		peers := uint32(0)
		for _, n := range sent {
			it := &w.messages.at[n]
			if it.from != m.node && it.to != m.node {
				return
			}
			peers |= 1 << (it.from + it.to - m.node)
		}
		e.pure, e.peers = append(e.pure, sent...), e.peers|peers
	}
	e.moves = append(e.moves, m)
}

// sentIn returns the messages that a step has sent to a sealed network. They are valid until the next call.
func (w *Worker) sentIn(after unsafe.Pointer) []uint32 {
	k, channel := &w.checking, w.Net.In(after)
	require(channel.Sealed == w.seal) // else it was replaced
	k.sent = k.sent[:0]
	for i := range channel.Messages.Len() {
		k.sent = append(k.sent, w.message(w.Net.Messages.At(&channel.Messages, i)))
	}
	return k.sent
}

// control returns the facts about s, a reachable control state that is sealed, whose key is given.
func (w *Worker) control(key uint64, s unsafe.Pointer, row []uint32) facts {
	word, known := w.controls.Get(key)
	if !known {
		word = uint64(w.examine(s, row))
		w.controls.Put(key, word)
	}
	return facts(word)
}

func (w *Worker) examine(s unsafe.Pointer, row []uint32) (f facts) {
	k := &w.checking
	k.count++
	if w.Integers.Any(codec.Large, s) {
		f |= large
	}
	for _, field := range w.History {
		if !field.IsZero(s) {
			f |= history
		}
	}
	w.Layout.Assign(k.copy, s)
	if w.Reduces && w.try(func() { require(w.judge.State(k.copy) && w.untouched(k.copy, s)) }) {
		f |= quiet
	} else {
		w.Layout.Assign(k.copy, s)
	}
	if !w.try(func() { f |= w.compare(s, row) }) {
		f |= hidden
	}
	w.judge.From()
	return f
}

// compare runs the actions on a copy of s, and returns those that the entries do not predict. It judges the steps that
// leave the control state as it is: those of the actions, and a receipt by each handler, whether or not there is one.
func (w *Worker) compare(s unsafe.Pointer, row []uint32) (f facts) {
	k := &w.checking
	st := k.steps
	st.From(k.copy)
	w.judge.From()
	st.All, k.left = k.count < watched || k.count%16 == 0, k.left[:0]
	for node, local := range row[:w.Nodes] {
		require(k.count%16 != 1 || w.Net.Local(s, node+1) == w.node(s, node))
		k.left = append(k.left, w.notes[local].entry.moves)
	}
	for a, act := range w.Actions {
		switch {
		case act.Receives == nil:
			if !w.predicts(a, s) {
				f |= unpredicted(a)
			}
			continue
		case act.History != nil:
			st.Of(a) // which tries the recorder
		}
		require(w.judge.Step(a, k.copy, k.copy, steps.Receipt(act.Name, w.seal), true))
	}
	require(w.untouched(st.After, s) && w.untouched(k.copy, s))
	return f
}

// predicts runs an action, and reports whether its steps are those of the entries. What can be sent without any other
// change has to be predicted if sends are confluent, since it is part of the state.
func (w *Worker) predicts(action int, s unsafe.Pointer) bool {
	k := &w.checking
	st, all := k.steps, true
	pure := func(m *move) bool { return w.Confluent && m.stays && m.sent != 0 }
	for st.Of(action); st.Next(); {
		if !st.Enabled {
			require(w.untouched(st.After, s))
			continue
		}
		stays := st.Refused < 0 && w.sameControl(st.After, s)
		if stays {
			require(w.judge.Step(action, k.copy, st.After, st.Step(), true))
		}
		if node := w.owner(st.Instance); node != noNode && len(k.left[node]) > 0 && w.is(&k.left[node][0], st, stays) {
			k.left[node] = k.left[node][1:]
			continue
		}
		all = false
		require(!stays || !w.Confluent || w.Net.In(st.After).Messages.Len() == 0)
	}
	for node := range k.left {
		for ; len(k.left[node]) > 0 && k.left[node][0].step.Action() == action; k.left[node] = k.left[node][1:] {
			all = false
			require(!pure(&k.left[node][0]))
		}
	}
	return all
}

// is reports whether a move is the step that has just been taken.
func (w *Worker) is(m *move, st *steps.Steps, stays bool) bool {
	if m.step != st.Instance || int(m.bound) != 1+st.Refused || m.stays != stays {
		return false
	}
	if m.bound != 0 {
		return true
	}
	k, channel := &w.checking, w.Net.In(st.After)
	k.sent = w.unpack(k.sent[:0], m.sent)
	if channel.Sealed != w.seal || channel.Messages.Len() != len(k.sent) {
		return false
	}
	for i, n := range k.sent {
		if sent := w.Net.Messages.At(&channel.Messages, i); !w.Net.Messages.SameMemory(sent, w.messages.at[n].memory) &&
			w.message(sent) != n {
			return false
		}
	}
	if stays {
		return true
	}
	node := w.node(st.After, int(m.node))
	if !w.Net.Nodes.SameMemory(node, w.parts.at[m.local].memory) && w.local(int(m.node), node) != m.local {
		return false
	}
	for at := range w.Nodes + 1 {
		if at != int(m.node) && !w.samePart(st.After, st.Before, at) {
			return false
		}
	}
	return true
}
