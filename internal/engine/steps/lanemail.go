package steps

// This file receives messages in lanes by their numbers.

import (
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
)

// byLink returns the order of messages in a FIFO, or nil if they do not tell their ends.
func byLink(message reflect.Type) func(a, b unsafe.Pointer) int {
	type addressed = interface{ Ends() (from, to any) }
	if !reflect.PointerTo(message).Implements(reflect.TypeFor[addressed]()) {
		return nil
	}
	link := func(m unsafe.Pointer) *Link { return LinkOf(reflect.NewAt(message, m).Interface().(addressed).Ends()) }
	return func(a, b unsafe.Pointer) int { return link(a).Compare(link(b)) }
}

// mailbox is the network from which the action at hand receives, in one state.
type mailbox struct {
	*Channel
	kind    ChannelKind
	table   *codec.Numbered
	numbers []codec.Number
}

// open sets m to the mailbox of a state.
func (x *Lanes) open(m *mailbox, state unsafe.Pointer) (hasNumbers bool) {
	m.Channel, m.kind = x.actions[x.action].Mailbox(state)
	m.table = m.Sealed.Numbered()
	m.numbers, hasNumbers = m.table.Of(&m.Messages)
	return hasNumbers
}

// isFirst reports whether the k-th message is the first of its link, or the first of its copies.
func (m *mailbox) isFirst(k int) bool {
	return k == 0 || m.table.Rank(m.numbers[k-1]) != m.table.Rank(m.numbers[k])
}

// receipt returns the call that receives the k-th message in a lane.
func (m *mailbox) receipt(lane uint8, k int) call {
	isAlone := k+1 == len(m.numbers) || m.isFirst(k+1)
	return call{value: m.table.At(&m.Messages, k), lane: lane, number: m.numbers[k], isAlone: isAlone}
}

// listMail adds the calls in a lane, unless its messages have no numbers.
func (x *Lanes) listMail(lane uint8) (hasNumbers bool) {
	var m mailbox
	hasNumbers, instance := x.open(&m, x.At(x.Was, lane)), 0
	for k := range m.numbers {
		if m.isFirst(k) {
			x.mail.add(instance, m.receipt(lane, k))
			instance++
		}
	}
	return hasNumbers
}

// findMail returns the call of an instance in a lane.
func (x *Lanes) findMail(lane uint8, instance int) (_ call, found bool) {
	var m mailbox
	x.open(&m, x.At(x.Was, lane))
	for k := range m.numbers {
		if !m.isFirst(k) {
			continue
		}
		if instance--; instance < 0 {
			return m.receipt(lane, k), true
		}
	}
	return call{}, false
}

// take is Steps.take for a call that was enabled.
func (x *Lanes) take(c *call) {
	var now, was mailbox
	hasNumbers := x.open(&now, x.At(x.Now, c.lane))
	if now.kind == GrowingSet {
		return
	}
	if hasNumbers && now.table.Has(c.value) { // otherwise the update has replaced the network by another one
		k := slices.Index(now.numbers, c.number)
		isDropped := k < 0 || !now.isFirst(k)
		if !isDropped && !c.isAlone {
			x.open(&was, x.At(x.Was, c.lane))
			isDropped = count(now.numbers, c.number) < count(was.numbers, c.number)
		}
		if isDropped || now.table.Delete(&now.Messages, now.numbers, k) {
			return
		}
	}
	x.open(&was, x.At(x.Was, c.lane))
	x.steps[c.lane].take(x.action, was.Messages, x.At(x.Now, c.lane), c.value)
}

func count(numbers []codec.Number, n codec.Number) (copies int) {
	for _, other := range numbers {
		if other == n {
			copies++
		}
	}
	return copies
}
