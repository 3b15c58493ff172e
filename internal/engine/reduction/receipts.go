package reduction

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Receipt says what the handlers do with one message in one state. Bit k stands for the k-th handler among the
// actions. A handler that is in neither set is disabled.
type Receipt struct {
	Run  uint32 // the handlers that have to be run
	Idle uint32 // those that are enabled and lead to the same reduced state
}

// mostHandlers is the number of handlers that a Receipt can describe.
const mostHandlers = 32

// receipts caches receipts, by a hash of the message and the local state of its receiver: all that a handler sees.
type receipts struct {
	handlers   []steps.Handler
	known      hashtable.Memo
	list       []Receipt
	situations []uint64

	trial   unsafe.Pointer // a node
	nodeMem *codec.Scratch
	out     steps.Outbox
}

func newReceipts(r *Messages, limit int) receipts {
	c := receipts{known: hashtable.MemoWithin(limit), trial: r.nodes.New(), nodeMem: r.nodes.NewScratch()}
	for _, act := range r.Actions {
		if act.Receives != nil {
			c.handlers = append(c.handlers, act.Handler)
		}
	}
	return c
}

// HasReceipts reports whether Receipts may be called: all handlers receive from the reduced network, and no history
// records their steps.
func (r *Messages) HasReceipts() bool {
	for _, act := range r.Actions {
		if its := act.Receives; its != nil && (its != r.net || act.History != nil) {
			return false
		}
	}
	return len(r.receipts.handlers) <= mostHandlers
}

// Receipts returns the receipt of each message of parent, the state that was loaded last. The list is valid until the
// next call. watch reports whether the model's code has done something since its previous call that the search has
// to see in every state; the handlers are then left to be run.
func (r *Messages) Receipts(parent unsafe.Pointer, watch func() bool) []Receipt {
	c := &r.receipts
	c.list = c.list[:0]
	clear(r.local[:])
	c.situations = c.situations[:0]
	for _, m := range r.loaded {
		c.situations = append(c.situations, codec.Mix(r.facts[m].key, r.node(parent, int(r.facts[m].to))))
	}
	for _, situation := range c.situations {
		c.known.Prefetch(situation)
	}
	for k, situation := range c.situations {
		word, known := c.known.Get(situation)
		if !known {
			watch()
			m := r.loaded[k]
			receipt := r.try(r.net.Local(parent, int(r.facts[m].to)), m)
			if watch() {
				receipt = runAll
			}
			word = uint64(receipt.Idle)<<32 | uint64(receipt.Run)
			c.known.Put(situation, word)
		}
		c.list = append(c.list, Receipt{Run: uint32(word), Idle: uint32(word >> 32)})
	}
	return c.list
}

var runAll = Receipt{Run: 1<<mostHandlers - 1}

// try computes a receipt. If a handler panics, the search runs it again and reports the step.
func (r *Messages) try(node unsafe.Pointer, m uint32) (receipt Receipt) {
	defer func() {
		if recover() != nil {
			receipt = runAll
		}
	}()
	c := &r.receipts
	for k, handler := range c.handlers {
		enabled := r.deliver(handler, node, m)
		switch {
		case !r.equal(r.nodes, c.trial, node), enabled && r.sends == nil && c.out.Sent.Len() > 0:
			receipt.Run |= 1 << k
		case enabled: // with confluent sends, the state has all replies already
			receipt.Idle |= 1 << k
		}
	}
	return receipt
}

// deliver runs a handler on copies of a node and a message. The results are in receipts.trial and receipts.out.
func (r *Messages) deliver(handler steps.Handler, node unsafe.Pointer, m uint32) (enabled bool) {
	c := &r.receipts
	c.nodeMem.Copy(c.trial, node)
	r.mem.Copy(r.hold, r.message(m))
	c.out.Sent.Truncate(0)
	return handler(c.trial, r.hold, &c.out)
}
