package numbered

import (
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// receipt says what the handlers do with a message in a local state. Bit k is set if the k-th handler is enabled and
// its step leads to the same state. The moves of the others follow: up to two, each plus one, or the place of a list.
type receipt uint64

const (
	idleBits      = 16
	moveBits      = 23
	manyMoves     = receipt(1) << 63
	opaqueReceipt = ^receipt(0)
)

// movesIn appends the moves of a receipt.
func (w *Worker) movesIn(to []uint32, r receipt) []uint32 {
	if r&manyMoves != 0 {
		return append(to, w.list(place(r>>idleBits))...)
	}
	for r >>= idleBits; r != 0; r >>= moveBits {
		to = append(to, uint32(r&(1<<moveBits-1))-1)
	}
	return to
}

// delivery is the scratch space for running handlers.
type delivery struct {
	node, message  unsafe.Pointer
	out            steps.Outbox
	moves, replies []uint32
	sent           []uint32
	ends           [2]unsafe.Pointer // copies of the nodes that reductions see
}

func (w *Worker) receiptKey(m, local uint32) uint64 { return codec.Mix(w.facts[m].key, uint64(local)) }

// receipt returns that of a message whose key is given.
func (w *Worker) receipt(key uint64, m, local uint32) receipt {
	word, known := w.receipts.Get(key)
	if !known {
		r := opaqueReceipt
		if !w.try(func() { r = w.deliver(m, local) }) {
			r = opaqueReceipt
		}
		word = uint64(r)
		w.receipts.Put(key, word)
	}
	require(receipt(word) != opaqueReceipt)
	w.sync()
	return receipt(word)
}

// repliesKey is in the same line of the processor's cache as that of the receipt.
func repliesKey(receipt uint64) uint64 { return receipt ^ 1<<63 }

// replies returns the messages that handlers send when they receive m without changing the receiver.
func (w *Worker) replies(m, local uint32) set {
	key := repliesKey(w.receiptKey(m, local))
	word, known := w.receipts.Get(key)
	if !known {
		require(w.try(func() { w.deliver(m, local) }))
		word = uint64(w.pack(w.delivery.replies))
		w.receipts.Put(key, word)
	}
	w.sync()
	return set(word)
}

// deliver runs the handlers on copies of a message and its receiver.
func (w *Worker) deliver(m, local uint32) (r receipt) {
	d := &w.delivery
	node, message := w.parts.at[local].memory, w.messages.at[m]
	d.moves, d.replies = d.moves[:0], d.replies[:0]
	for k, a := range w.handlers {
		w.ofNodes.Assign(d.node, node)
		w.ofMessages.Assign(d.message, message.memory)
		d.out.Sent.Truncate(0)
		enabled := w.Actions[a].Handler(d.node, d.message, &d.out)
		stays := w.Net.Nodes.SameMemory(d.node, node) || w.local(int(message.to), d.node) == local
		if !enabled {
			require(stays)
			continue
		}
		d.sent = d.sent[:0]
		for i := range d.out.Sent.Len() {
			if n := w.message(w.Net.Messages.At(&d.out.Sent, i)); !slices.Contains(d.sent, n) {
				d.sent = append(d.sent, n)
			}
		}
		step := move{step: steps.InstanceOf(a, 0), node: message.to, local: local, stays: stays}
		if stays {
			d.replies = append(d.replies, d.sent...)
		} else {
			step.local = w.local(int(message.to), d.node)
		}
		if k < idleBits && stays && (w.Confluent || len(d.sent) == 0) { // with confluent sends, the state has all replies
			r |= 1 << k
		} else {
			step.sent = w.pack(d.sent)
			d.moves = append(d.moves, w.moved(step))
		}
	}
	if len(d.moves) > 2 {
		return r | receipt(w.listed(d.moves))<<idleBits | manyMoves
	}
	for k, n := range d.moves {
		r |= receipt(1+n) << (idleBits + k*moveBits)
	}
	return r
}
