package codec

import (
	"encoding/binary"
	"slices"
	"sort"
	"unsafe"
)

// Parts divides the encodings of a type that has a single slice, which is kept sorted. The parts are
// the slice's elements, which are encoded as they are in memory, and the rest of the value. The
// fingerprint is made of the hashes of both.
type Parts struct {
	l      *Layout
	list   *list
	before []group // what is encoded before the slice
	order  *Order  // of the elements
}

// Parts returns the division of the type's encodings, or nil if they cannot be divided, or if the type's
// only slice is not at the given offset.
func (l *Layout) Parts(at uintptr) *Parts {
	if l.words == nil || len(l.lists) != 1 || l.lists[0].at != at || !l.lists[0].sorted || !l.lists[0].dense {
		return nil
	}
	k := slices.IndexFunc(l.groups, func(g group) bool { return g.dyn != nil && g.dyn.dyn.kind == kSlice })
	return &Parts{l: l, list: &l.lists[0], before: l.groups[:k], order: orderOf(l.groups[k].dyn.dyn.elem)}
}

// Stride returns the length of an element.
func (p *Parts) Stride() int { return int(p.list.stride) }

// Split divides an encoding. What is before the elements ends before their number.
func (p *Parts) Split(b []byte) (before, elements, after []byte) {
	rest := skip(p.before, b)
	n, w := binary.Uvarint(rest)
	end := w + int(n)*p.Stride()
	return b[:len(b)-len(rest)], rest[w:end], rest[end:]
}

// Join appends the encoding of what Split divides.
func (p *Parts) Join(buf, before, elements, after []byte) []byte {
	buf = binary.AppendUvarint(append(buf, before...), uint64(len(elements)/p.Stride()))
	return append(append(buf, elements...), after...)
}

// skip returns what follows the value encoded at the front of b.
func skip(groups []group, b []byte) []byte {
	for i := range groups {
		g := &groups[i]
		if g.dyn == nil {
			b = b[g.n:]
			continue
		}
		n := g.dyn.dyn // a prefix: there are no strings, and no slices yet
		count := n.length(b[0])
		if b = b[1:]; n.dense {
			b = b[n.stride*uintptr(count):]
			continue
		}
		for range count {
			b = skip(n.groups, b)
		}
	}
	return b
}

// Element hashes an element. The fingerprint depends on the sum over all.
func (p *Parts) Element(e []byte) uint64 { return p.list.term(unsafe.Pointer(&e[0]), 0) }

// Elements appends the hashes of elements, and returns their sum too.
func (p *Parts) Elements(to []uint64, elements []byte) (hashes []uint64, sum uint64) {
	n, from := len(elements)/p.Stride(), len(to)
	to = slices.Grow(to, n)[:from+n]
	data := unsafe.Pointer(unsafe.SliceData(elements))
	for k := range n {
		h := p.list.term(data, k)
		to[from+k] = h
		sum += h
	}
	return to, sum
}

// Sum adds up the hashes of elements.
func (p *Parts) Sum(elements []byte) uint64 {
	return p.list.sumOf(unsafe.Pointer(unsafe.SliceData(elements)), len(elements)/p.Stride())
}

// Rest hashes the value at v but for the slice.
func (p *Parts) Rest(v unsafe.Pointer) uint64 { return hashWords(p.l.words, v) }

// Fingerprint returns the fingerprint that Layout.Hash would return, from the hash of the rest and the sum
// of the elements' hashes.
func (p *Parts) Fingerprint(rest, sum uint64) uint64 { return last(withList(rest, sum)) }

// Put sets the slice of the value at v to the elements. It stores them in the given memory, or in new memory if that is
// too small, and returns the memory used.
func (p *Parts) Put(v unsafe.Pointer, elements []byte, memory []uint64) []uint64 {
	if n := (len(elements) + wordSize - 1) / wordSize; n > len(memory) {
		memory = make([]uint64, 2*n)
	}
	h := sliceAt(unsafe.Add(v, p.list.at))
	*h = Slice{data: unsafe.Pointer(unsafe.SliceData(memory)), len: len(elements) / p.Stride(), cap: len(elements) / p.Stride()}
	copy(bytesAt(h.data, uintptr(len(elements))), elements)
	return memory
}

// Search returns where an element is among sorted ones, or should be, in bytes.
func (p *Parts) Search(elements, e []byte) (at int, found bool) {
	n := p.Stride()
	k, found := sort.Find(len(elements)/n, func(k int) int {
		return p.order.Compare(unsafe.Pointer(&e[0]), unsafe.Pointer(&elements[k*n]))
	})
	return k * n, found
}
