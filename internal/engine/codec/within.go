package codec

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"
	"unsafe"
)

// limit is a part of a value that has to do with the declared domains: an element of an index type, a subset, or the slots of
// a function that belong to no element; or a sequence whose elements have such parts.
type limit struct {
	kind  kind // kIndex, kSubset, kArray, kPrefix or kSlice
	off   uintptr
	n     uintptr // kArray: the bytes of the slots; kIndex: the number of elements
	d     *Domain // kIndex, kSubset
	node  *node   // kPrefix, kSlice
	elems limits  // likewise, of an element
}

// limitsOf lists the limits of the node n of a value, which is in the value at an offset.
func (l *Layout) limitsOf(n *node, base uintptr) (all []limit) {
	at := base + n.off
	switch n.kind {
	case kIndex, kSubset:
		d := &l.domains[n.dom]
		all = append(all, limit{kind: n.kind, off: at, n: uintptr(d.Size), d: d})
	case kStruct:
		for _, f := range n.fields {
			all = append(all, l.limitsOf(f, at)...)
		}
	case kArray:
		for i := range n.count {
			all = append(all, l.limitsOf(n.elem, at+uintptr(i)*n.stride)...)
		}
		if slots := n.typ.Len(); slots > n.count && n.stride > 0 {
			all = append(all, limit{kind: kArray, off: at + uintptr(n.count)*n.stride, n: uintptr(slots-n.count) * n.stride})
		}
	case kPrefix, kSlice:
		if elems := l.newLimits(n.elem); elems.all != nil {
			all = append(all, limit{kind: n.kind, off: at, node: n, elems: elems})
		}
	}
	return all
}

// limits are those of a type, prepared so that a value within them takes a few instructions for each word.
type limits struct {
	all      []limit
	ceilings []ceiling
	others   []limit // those that no ceiling stands for
}

// ceiling has the greatest values of the bytes in a word. Added to a byte, slack carries into the highest bit exactly if the byte is
// too great; tops has that bit of the bytes that are limited.
type ceiling struct {
	off         uintptr
	slack, tops uint64
}

// newLimits returns the limits of the values that a node describes.
func (l *Layout) newLimits(n *node) limits {
	out, size := limits{all: l.limitsOf(n, 0)}, n.typ.Size()
	slack, tops := make([]byte, size), make([]byte, size)
	for _, limit := range out.all {
		greatest := limit.greatest()
		if greatest == nil || size < wordSize || !littleEndian {
			out.others = append(out.others, limit)
			continue
		}
		for k, most := range greatest {
			if at := limit.off + uintptr(k); most != 0xff {
				slack[at], tops[at] = 0x7f-most, 0x80
			}
		}
	}
	for off := uintptr(0); off < size && size >= wordSize; off += wordSize {
		at := min(off, size-wordSize)
		if c := (ceiling{at, binary.LittleEndian.Uint64(slack[at:]), binary.LittleEndian.Uint64(tops[at:])}); c.tops != 0 {
			out.ceilings = append(out.ceilings, c)
		}
	}
	return out
}

// greatest returns the greatest value of each byte of the part, 0xff or at most 0x7f; or nil if the part is a sequence.
func (l *limit) greatest() []byte {
	switch l.kind {
	case kIndex:
		return []byte{byte(l.n)}
	case kSubset:
		return binary.LittleEndian.AppendUint16(nil, 1<<l.n-1)
	case kArray:
		return make([]byte, l.n)
	}
	return nil
}

// Within returns an error if the value at p mentions an element of an index type that is outside of the declared domain, as a
// value does that came from elsewhere, where the domain is larger; or if a function has a value there, which is no part of the
// identity of the value at p.
func (l *Layout) Within(p unsafe.Pointer) error { return l.limits.within(p, 1, 0) }

// within checks n values that are stride bytes apart.
func (l *limits) within(first unsafe.Pointer, n int, stride uintptr) error {
	const lowBits = 0x7f7f7f7f7f7f7f7f
	for k := range uintptr(n) {
		p, beyond, suspects := unsafe.Add(first, k*stride), uint64(0), l.others
		for _, c := range l.ceilings {
			word := load8(p, c.off)
			beyond |= (word&lowBits + c.slack | word) & c.tops
		}
		if beyond != 0 {
			suspects = l.all
		}
		for i := range suspects {
			if err := suspects[i].kept(unsafe.Add(p, suspects[i].off)); err != nil {
				return err
			}
		}
	}
	return nil
}

var errBeyond = errors.New("a spec.Fn has a value beyond the declared domain")

func (l *limit) kept(at unsafe.Pointer) error {
	switch l.kind {
	case kIndex:
		if ord := int(*(*byte)(at)); ord > l.d.Size {
			return l.unknown(ord)
		}
	case kSubset:
		if beyond := *(*uint16)(at) >> l.d.Size; beyond != 0 {
			return l.unknown(l.d.Size + 1 + bits.TrailingZeros16(beyond))
		}
	case kArray:
		if slots := bytesAt(at, l.n); slots[0] != 0 || !bytes.Equal(slots[1:], slots[:l.n-1]) { // each is like the one before
			return errBeyond
		}
	case kGraph:
		return l.node.graph.within(at)
	default:
		if l.kind == kPrefix && int(*(*byte)(at)) > l.node.count {
			return nil // the slots hold something else than elements: see length
		}
		data, n := l.node.elements(at)
		return l.elems.within(data, n, l.node.stride)
	}
	return nil
}

func (l *limit) unknown(ord int) error {
	return fmt.Errorf("element %d of %s, whose domain has size %d", ord, l.d.Type.Name(), l.d.Size)
}
