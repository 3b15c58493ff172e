package numbered

import (
	"slices"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// This file applies the reductions of messages, as reduction.Messages does. The reduced network is the union of the
// outcomes of the messages.

// outcome is a set: what the reductions leave of a message and, if sends are confluent, of the replies. If there are
// replies to other nodes, whose outcomes belong to it too, its lowest byte is open, and two places of lists follow.
type outcome set

const open = long + 1

// mostSends limits the messages that follow from one state. The interpreter reports a model that has more.
const mostSends = 1 << 12

// settling is the scratch space for outcomes.
type settling struct {
	found, away, replies []uint32 // of a message
	union, leaving       []uint32 // of a link
	pending, given       []uint32 // of a state
}

// situation hashes a message and the local states of its sender and receiver.
func (w *Worker) situation(m uint32, locals []uint32) uint64 {
	it := &w.messages.at[m]
	return codec.Mix(w.facts[m].key, uint64(locals[it.from])<<32|uint64(locals[it.to]))
}

// between reports whether the sender and the receiver of a message are among those of m.
func (w *Worker) between(message, m uint32) bool {
	f, g := &w.messages.at[message], &w.messages.at[m]
	return (f.from == g.from || f.from == g.to) && (f.to == g.from || f.to == g.to)
}

func (w *Worker) outcomeOf(list, away []uint32) outcome {
	if len(away) == 0 {
		return outcome(w.pack(list))
	}
	return outcome(w.listed(away))<<(8+placeBits) | outcome(w.listed(list))<<8 | open
}

// contentsOf appends the messages of an outcome, and the replies to other nodes.
func (w *Worker) contentsOf(o outcome, list []uint32, away *[]uint32) []uint32 {
	if uint8(o) != open {
		return w.unpack(list, set(o))
	}
	*away = append(*away, w.list(place(o>>(8+placeBits)))...)
	return append(list, w.list(place(o>>8&(1<<placeBits-1)))...)
}

// outcome returns that of a message.
func (w *Worker) outcome(m uint32, locals []uint32) outcome {
	key := w.situation(m, locals)
	if word, known := w.outcomes.Get(key); known {
		w.sync()
		return outcome(word)
	}
	s := &w.settling
	s.found, s.away = s.found[:0], s.away[:0]
	w.receipts.Prefetch(repliesKey(w.receiptKey(m, locals[w.facts[m].to])))
	w.reduce(m, locals)
	for k := 0; w.Confluent && k < len(s.found); k++ {
		require(w.between(s.found[k], m) && k < mostSends)
		s.replies = w.unpack(s.replies[:0], w.replies(s.found[k], locals[w.facts[s.found[k]].to]))
		for _, reply := range s.replies {
			if w.between(reply, m) {
				w.reduce(reply, locals)
			} else {
				s.away = append(s.away, reply)
			}
		}
	}
	o := w.outcomeOf(s.found, s.away)
	w.outcomes.Put(key, uint64(o))
	return o
}

// reduce adds to found what the reductions leave of a message.
func (w *Worker) reduce(m uint32, locals []uint32) {
	s, it := &w.settling, w.messages.at[m]
	from, to := w.parts.at[locals[it.from]].memory, w.parts.at[locals[it.to]].memory
	w.ofMessages.Assign(w.held, it.memory)
	ends, kept := w.delivery.ends, true
	w.ofNodes.Assign(ends[0], from)
	w.ofNodes.Assign(ends[1], to)
	require(w.try(func() {
		for k := 0; kept && k < len(w.Active); k++ {
			kept = !w.Active[k] || w.Net.Reductions[k].Apply(w.held, ends[0], ends[1])
		}
	}))
	require(w.Net.Nodes.SameMemory(ends[0], from) && w.Net.Nodes.SameMemory(ends[1], to))
	if !kept {
		return
	}
	if !w.Net.Messages.SameMemory(w.held, it.memory) {
		m = w.message(w.held)
	}
	if !slices.Contains(s.found, m) {
		s.found = append(s.found, m)
	}
}

// linkKey hashes the messages on a link, of whose hashes the sum is given, and the local states of its nodes.
func linkKey(link uint8, sum uint64, locals []uint32) uint64 {
	return codec.Mix(sum, uint64(locals[link/codec.MaxIndex])<<32|uint64(locals[link%codec.MaxIndex]))
}

// findLink returns the union of the outcomes of those messages that are on a link.
func (w *Worker) findLink(link uint8, locals []uint32, lists ...[]uint32) outcome {
	s := &w.settling
	s.given, s.union, s.leaving = s.given[:0], s.union[:0], s.leaving[:0]
	for _, list := range lists {
		for _, m := range list {
			if w.facts[m].link == link {
				s.given = append(s.given, m)
				w.outcomes.Prefetch(w.situation(m, locals))
			}
		}
	}
	for _, m := range w.distinct(s.given) {
		s.union = w.contentsOf(w.outcome(m, locals), s.union, &s.leaving)
	}
	if s.union = w.distinct(s.union); len(s.union) > short {
		slices.Sort(s.union) // so that equal lists are stored once
	}
	return w.outcomeOf(s.union, s.leaving)
}

// close appends the outcomes of the pending messages, and of those that follow from them, perhaps more than once.
func (w *Worker) close(to, locals []uint32) []uint32 {
	s := &w.settling
	for k := 0; k < len(s.pending); k++ {
		require(k < mostSends)
		if !slices.Contains(s.pending[:k], s.pending[k]) {
			to = w.contentsOf(w.outcome(s.pending[k], locals), to, &s.pending)
		}
	}
	s.pending = s.pending[:0]
	return to
}
