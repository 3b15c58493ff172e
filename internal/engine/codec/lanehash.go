package codec

// This file hashes and encodes the copies in lanes. The results are those of Layout.Hash and Layout.Append.

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"unsafe"
)

// Hashes has a fingerprint for each lane, or for each lane of a list.
type Hashes = [MaxLanes]uint64

// Every lists the lanes that are in use.
func (x *Lanes) Every() []uint8 { return everyLane[:x.N] }

var everyLane = func() (all [MaxLanes]uint8) {
	for i := range all {
		all[i] = uint8(i)
	}
	return all
}()

// HashLoaded is Hash for all values, right after they were loaded from these encodings.
func (x *Lanes) HashLoaded(encoded [][]byte, out *Hashes) (large bool) {
	if x.l.words != nil {
		return x.hashWords(x.Every(), out)
	}
	for i, b := range encoded {
		out[i] = Hash(b)
	}
	return true
}

// Hash hashes the copies in some lanes. Unless this and HashLoaded both return false, an
// integer may have overflown: see Counters.
func (x *Lanes) Hash(lanes []uint8, out *Hashes) (large bool) {
	if x.l.words != nil {
		return x.hashWords(lanes, out)
	}
	// To read what was just written, in stretches of another size, would stall the processor. So all are encoded first.
	var ends [MaxLanes]int
	buf := x.encoded[:0]
	for k, i := range lanes {
		buf = x.append(buf, x.At(x.Now, i))
		ends[k] = len(buf)
	}
	from := 0
	for k, end := range ends[:len(lanes)] {
		out[k], from = Hash(buf[from:end]), end
	}
	x.encoded = buf
	return true
}

func (x *Lanes) append(buf []byte, p unsafe.Pointer) []byte {
	for k := range x.stretches {
		it := &x.stretches[k]
		if buf = appendGroups(buf, it.groups, p); it.network != nil {
			buf = it.network.append(buf, &(*guarded)(unsafe.Add(p, it.off)).messages)
		}
	}
	return buf
}

// hashWords is Hash for values that are hashed in place.
func (x *Lanes) hashWords(lanes []uint8, out *Hashes) (large bool) {
	l, tops := x.l, uint64(0)
	if len(l.words) == 1 && len(l.lists) == 0 {
		return l.words[0].hashAll(x.Now, x.Size, lanes, out) != 0
	}
	start := uint64(0)
	if len(l.words) == 0 {
		start = k0
	}
	for k := range lanes {
		out[k] = start
	}
	for g := range l.words {
		tops |= l.words[g].foldAll(x.Now, x.Size, lanes, out)
	}
	for g := range l.lists {
		x.addSums(&l.lists[g], x.ofLists[g], lanes, out)
	}
	for k := 0; l.encoded != nil && k < len(lanes); k++ {
		out[k] = l.withEncoded(out[k], x.At(x.Now, lanes[k]), &x.encoded)
	}
	for k := range lanes {
		out[k] = last(out[k])
	}
	return tops != 0
}

// addSums adds a list to the hashes of some lanes. t has its numbers, or is nil.
func (x *Lanes) addSums(l *list, t *Numbered, lanes []uint8, out *Hashes) {
	for k, i := range lanes {
		p, sum := x.At(x.Now, i), uint64(0)
		numbers, hasNumbers := t.Of(sliceAt(unsafe.Add(p, l.at)))
		switch {
		case !hasNumbers:
			sum = l.sum(p, &x.encoded)
		case l.sorted:
			for _, n := range numbers {
				sum += t.known[n].hash
			}
		default:
			for at, n := range numbers {
				sum += Mix(t.known[n].hash, uint64(at))
			}
		}
		out[k] = withList(out[k], sum)
	}
}

// hashAll hashes some values that have no other words. It returns the highest bits of their integers.
func (w *words) hashAll(p unsafe.Pointer, size uintptr, lanes []uint8, out *Hashes) (tops uint64) {
	for k, i := range lanes {
		q := unsafe.Add(p, uintptr(i)*size)
		a, b, c, d := w.at(q, 0), w.at(q, 1), w.at(q, 2), w.at(q, 3)
		tops |= a&w.tops[0] | b&w.tops[1] | c&w.tops[2] | d&w.tops[3]
		out[k%MaxLanes] = last(mix(a^k0, b^k1) ^ mix(c^k2, d^k3))
	}
	return tops
}

// foldAll adds the words to the hashes of some values. It returns at least the highest bits of their integers.
func (w *words) foldAll(p unsafe.Pointer, size uintptr, lanes []uint8, out *Hashes) (tops uint64) {
	at := w.off[0]
	areAdjacent := w.off == [4]uintptr{at, at + wordSize, at + 2*wordSize, at + 3*wordSize}
	if areWhole := w.mask[0]&w.mask[1]&w.mask[2]&w.mask[3] == ^uint64(0); areAdjacent && areWhole {
		for k, i := range lanes {
			q := unsafe.Add(p, at+uintptr(i)*size)
			a, b, c, d := load8(q, 0), load8(q, wordSize), load8(q, 2*wordSize), load8(q, 3*wordSize)
			tops |= a | b | c | d
			out[k%MaxLanes] = folded(out[k%MaxLanes], a, b, c, d)
		}
		return tops & (w.tops[0] | w.tops[1] | w.tops[2] | w.tops[3])
	}
	for k, i := range lanes {
		q := unsafe.Add(p, uintptr(i)*size)
		a, b, c, d := w.at(q, 0), w.at(q, 1), w.at(q, 2), w.at(q, 3)
		tops |= a&w.tops[0] | b&w.tops[1] | c&w.tops[2] | d&w.tops[3]
		out[k%MaxLanes] = folded(out[k%MaxLanes], a, b, c, d)
	}
	return tops
}

func folded(h, a, b, c, d uint64) uint64 {
	return bits.RotateLeft64(h, 29)*k1 + (mix(a^k0, b^k1) ^ mix(c^k2, d^k3))
}

// Append appends the encodings of all copies to buf, and hashes them. ends gets where each one ends.
func (x *Lanes) Append(buf []byte, ends []int, out *Hashes) []byte {
	l, start := x.l, len(buf)
	if l.coded != nil {
		buf = x.appendWords(buf)
	}
	for i := range x.N {
		if ends[i] = start + (i+1)*l.fixed; l.coded == nil {
			buf = x.append(buf, x.At(x.Now, uint8(i)))
			ends[i] = len(buf)
		}
	}
	if l.words != nil {
		x.hashWords(x.Every(), out)
		return buf
	}
	for i, end := range ends[:x.N] {
		out[i], start = Hash(buf[start:end]), end
	}
	return buf
}

// appendWords appends the encodings of all copies, if they consist of words.
func (x *Lanes) appendWords(buf []byte) []byte {
	l, start := x.l, len(buf)
	buf = slices.Grow(buf, x.N*l.fixed)[:start+x.N*l.fixed]
	isMemory := uintptr(l.fixed) == x.Size && x.Size%wordSize == 0 // but for the masks
	if isMemory {
		copy(buf[start:], x.all(x.Now))
	}
	for k, w := range l.coded {
		for i := 0; i < x.N && (!isMemory || w.mask != ^uint64(0)); i++ {
			binary.LittleEndian.PutUint64(buf[start+i*l.fixed+k*wordSize:], load8(x.Now, uintptr(i)*x.Size+w.off)&w.mask)
		}
	}
	return buf
}
