package codec

// This file hashes values in place even if they have strings or short elements, so that a network need not be encoded.

import (
	"unsafe"
)

// Summed returns a layout that differs only in its fingerprints, in which a network counts as a sum over its
// messages. It returns nil if that is so already, or gains nothing. Lanes look after the counters.
func (l *Layout) Summed(c *Counters) *Layout {
	if l.words != nil || l.graph != nil {
		return nil
	}
	summed := *l
	summed.lists = nil
	var fixed []op
	for _, g := range l.groups {
		switch {
		case g.dyn == nil:
			fixed = append(fixed, g.runs...)
		case g.dyn.dyn.network && g.dyn.dyn.stride > 0:
			n := g.dyn.dyn
			network := list{at: g.dyn.off + n.off, stride: n.stride, text: n.groups, sorted: n.sorted}
			summed.lists = append(summed.lists, network)
		default:
			summed.encoded = append(summed.encoded, g)
		}
	}
	if summed.lists == nil {
		return nil
	}
	summed.words = wordsOf(fixed, l.Type.Size())
	c.markTops(summed.words)
	return &summed
}

// withEncoded adds the parts of a value that are hashed by their encoding. buf is room for that.
func (l *Layout) withEncoded(h uint64, p unsafe.Pointer, buf *[]byte) uint64 {
	*buf = appendGroups((*buf)[:0], l.encoded, p)
	return withList(h, Hash(*buf))
}
