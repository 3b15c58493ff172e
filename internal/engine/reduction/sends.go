package reduction

import (
	"fmt"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// ConfluentSends is the name of the reduction that every growing set of messages has.
const ConfluentSends = "confluent sends"

// mostSends limits how many messages are added to a state. A protocol that counts the hops of a message could
// send new ones without end.
const mostSends = 1 << 12

// EndlessSends is the value with which a search panics if more than mostSends messages can be sent from a state.
type EndlessSends struct{}

func (*EndlessSends) Error() string {
	return fmt.Sprintf("more than %d messages can be sent from one state", mostSends)
}

// sends adds to a state, for one goroutine, the messages that can be sent from it without any other
// change.
type sends struct {
	*Messages
	steps  *steps.Steps
	others []int // the actions that are no handlers
	acting bool  // one of them is running
	sent   []uint32
}

func newSends(r *Messages) *sends {
	e := &sends{Messages: r, steps: steps.New(r.Layout, r.Actions)}
	for a, act := range r.Actions {
		if act.Receives == nil {
			e.others = append(e.others, a)
		}
	}
	return e
}

// receive returns the messages that handlers send when they receive m in s without changing the receiver. They depend on
// m and the receiver only, and are cached.
func (e *sends) receive(s unsafe.Pointer, m uint32) []uint32 {
	to := int(e.facts[m].to)
	situation := codec.Mix(e.facts[m].key, e.node(s, to))
	word, known := e.known.Get(situation)
	if !known {
		node := e.net.Local(s, to)
		e.sent = e.sent[:0]
		c := &e.receipts
		for _, handler := range c.handlers {
			if e.deliver(handler, node, m) && c.out.Sent.Len() > 0 && e.equal(e.nodes, c.trial, node) {
				e.note(&c.out.Sent)
			}
		}
		word = e.word(e.sent)
		e.known.Put(situation, word)
	}
	if uint32(word) == 1 {
		return append(e.sent[:0], uint32(word>>32))
	}
	return e.list(word)
}

// note adds messages to sent.
func (e *sends) note(messages *codec.Slice) {
	for i := range messages.Len() {
		e.sent = append(e.sent, e.number(e.order.At(messages, i)))
	}
}

// spontaneous returns, as a word, the messages that can be sent from s without receiving one. s must have no messages;
// situation is its hash.
func (e *sends) spontaneous(s unsafe.Pointer, situation uint64) (word uint64) {
	word, known := e.controls.Get(situation)
	if !known {
		e.act(s)
		word = e.word(e.sent)
		e.controls.Put(situation, word)
	}
	return word
}

// act runs the actions that are no handlers on s, which has no messages, and notes what those steps send that only send.
func (e *sends) act(s unsafe.Pointer) {
	e.steps.From(s)
	e.acting, e.sent = true, e.sent[:0]
	for _, action := range e.others {
		for e.steps.Of(action); e.steps.Next(); {
			if e.steps.Refused < 0 && e.OnlySends(e.steps.After, s) {
				e.note(e.net.Sent(e.steps.After))
			}
		}
	}
	e.acting = false
}
