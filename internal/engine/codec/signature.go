package codec

import (
	"encoding/binary"
	"math/bits"
	"unsafe"
)

const self = 0x9e3779b97f4a7c15

// signatures adds to next[g], for every element g, a summary of where and how
// the given parts of the value mention g: equal for values that differ by a renaming.
func (r *Renamer) signatures(ops []symOp, p unsafe.Pointer) {
	for i := range ops {
		o := &ops[i]
		at := unsafe.Add(p, o.off)
		switch o.kind {
		case kIndex, kSubset:
			r.spread(ops[i:i+1], p, o.id, -1)
		case kArray:
			for k := range o.count {
				g, e := o.first+k, unsafe.Add(at, uintptr(k)*o.node.stride)
				if o.hasZero && allZero(e, o.node.stride) {
					r.next[g] += o.zero
					continue
				}
				h := r.hash(o.elem, e, g)
				r.next[g] += Mix(h, o.id)
				if o.moves {
					r.spread(o.moving, e, h^o.id, g)
				}
			}
		case kPrefix, kSlice:
			if !o.moves {
				continue
			}
			data, n := o.elements(at)
			for k := range n {
				e := unsafe.Add(data, uintptr(k)*o.node.stride)
				h := r.hash(o.elem, e, -1) ^ o.id
				if o.order == nil {
					h = Mix(h, uint64(k))
				}
				r.spread(o.moving, e, h, -1)
			}
		}
	}
}

// hash summarises the value at p, owned by element owner or by none (-1).
func (r *Renamer) hash(ops []symOp, p unsafe.Pointer, owner int) uint64 {
	h := uint64(len(ops))
	for i := range ops {
		o := &ops[i]
		at := unsafe.Add(p, o.off)
		switch o.kind {
		case kBytes:
			h = Mix(h, load(at, o.n))
		case kString:
			h = Mix(h, Hash([]byte(*(*string)(at))))
		case kIndex:
			h = Mix(h, r.seen(o.first+int(*(*byte)(at))-1, owner, *(*byte)(at) == 0))
		case kSubset:
			var sum uint64
			for b := *(*uint16)(at); b != 0; b &= b - 1 {
				sum += Mix(r.seen(o.first+bits.TrailingZeros16(b), owner, false), o.id)
			}
			h = Mix(h, sum)
		case kArray:
			if o.blank(at) {
				continue
			}
			var sum uint64
			for k := range o.count {
				sum += Mix(r.hash(o.elem, unsafe.Add(at, uintptr(k)*o.node.stride), owner), r.seen(o.first+k, owner, false))
			}
			h = Mix(h, sum)
		case kPrefix, kSlice:
			data, n := o.elements(at)
			sum := uint64(n)
			for k := range n {
				e := r.hash(o.elem, unsafe.Add(data, uintptr(k)*o.node.stride), owner)
				if o.order != nil {
					sum += Mix(e, o.id)
				} else {
					sum = Mix(sum, e)
				}
			}
			h = Mix(h, sum)
		}
	}
	return h
}

// blank reports whether the function at p, if its values are small and fill their
// memory, is zero everywhere: so common that it is worth telling.
func (o *symOp) blank(p unsafe.Pointer) bool {
	return o.small() && allZero(p, uintptr(o.count)*o.node.stride)
}

func (o *symOp) small() bool { return o.tight && uintptr(o.count)*o.node.stride <= wordSize }

// allZero reports whether the n bytes at p are zero.
func allZero(p unsafe.Pointer, n uintptr) bool {
	switch b := bytesAt(p, n); {
	case n >= wordSize:
		for at := uintptr(0); at < n-wordSize; at += wordSize {
			if load8(p, at) != 0 {
				return false
			}
		}
		return load8(p, n-wordSize) == 0
	case n >= 4:
		return binary.LittleEndian.Uint32(b)|binary.LittleEndian.Uint32(b[n-4:]) == 0
	case n > 0:
		return b[0]|b[n/2]|b[n-1] == 0
	}
	return true
}

// prepareZero computes what a zero element of a function adds to a signature, unless that depends on colors.
func (o *symOp) prepareZero() {
	for i := range o.elem {
		if inner := &o.elem[i]; inner.kind == kArray && !inner.small() {
			return
		}
	}
	zero := make([]uint64, o.node.stride/wordSize+2)
	o.zero, o.hasZero = Mix(new(Renamer).hash(o.elem, unsafe.Pointer(&zero[0]), -1), o.id), true
}

// seen is how an owner sees element g: as itself, or by its color.
func (r *Renamer) seen(g, owner int, none bool) uint64 {
	switch {
	case none:
		return k2
	case g == owner:
		return self
	}
	return r.color[g] ^ k1
}

// spread adds h, the hash of the value at p, to the signature of every element that the
// value mentions, together with where it mentions it.
func (r *Renamer) spread(ops []symOp, p unsafe.Pointer, h uint64, owner int) {
	for i := range ops {
		o := &ops[i]
		at := unsafe.Add(p, o.off)
		switch o.kind {
		case kIndex:
			if v := int(*(*byte)(at)); v != 0 {
				r.next[o.first+v-1] += Mix(h, o.id+self)
			}
		case kSubset:
			for b := *(*uint16)(at); b != 0; b &= b - 1 {
				r.next[o.first+bits.TrailingZeros16(b)] += Mix(h, o.id+self)
			}
		case kArray:
			if o.blank(at) {
				continue
			}
			for k := range o.count {
				e := unsafe.Add(at, uintptr(k)*o.node.stride)
				eh := Mix(h^o.id, r.hash(o.elem, e, owner))
				r.next[o.first+k] += eh
				if o.moves {
					r.spread(o.moving, e, eh, owner)
				}
			}
		case kPrefix, kSlice:
			if !o.moves {
				continue
			}
			data, n := o.elements(at)
			for k := range n {
				e := unsafe.Add(data, uintptr(k)*o.node.stride)
				eh := Mix(h^o.id, r.hash(o.elem, e, owner))
				if o.order == nil {
					eh = Mix(eh, uint64(k))
				}
				r.spread(o.moving, e, eh, owner)
			}
		}
	}
}

// load returns up to eight bytes as a number, more as their hash.
func load(p unsafe.Pointer, n uintptr) uint64 {
	b := bytesAt(p, n)
	switch {
	case n == 1:
		return uint64(b[0])
	case n == 2:
		return uint64(binary.LittleEndian.Uint16(b))
	}
	return Hash(b)
}
