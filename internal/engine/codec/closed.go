package codec

import "unsafe"

// This file caches the first signatures that a function over an index type gives. Arrange colors only the types that
// the value has functions over. A function is closed if its values mention none of these types. Then the first colors
// of its arguments, and what the first round of refine adds, depend on its memory alone.

// closedSize is the size of a renamer's cache for closed functions, in words, at most.
const closedSize = 1 << 14

// mentioned returns the set of the index types that ops rename, in the form of symOp.own.
func mentioned(ops []symOp) (types uint64) {
	for i := range ops {
		types |= ops[i].own | ops[i].inner
	}
	return types
}

// divide sorts the ops into closed functions and others.
func (r *Renamer) divide() {
	colored := uint64(0)
	for _, o := range r.ops {
		if o.kind == kArray {
			colored |= o.own
		}
	}
	for _, o := range r.ops {
		if o.kind == kArray && !o.points && o.inner&colored == 0 {
			r.closed = append(r.closed, o)
		} else {
			r.open = append(r.open, o)
		}
	}
	if len(r.closed) == 0 {
		return
	}
	r.entries = 1
	for 2*r.entries*(1+r.l.symTot) <= closedSize {
		r.entries *= 2
	}
	r.cache = make([]uint64, r.entries*(1+r.l.symTot))
	r.uncolored = make([]bool, r.l.symTot)
	for g := range r.uncolored {
		r.uncolored[g] = true
	}
	for _, o := range r.ops {
		if o.kind == kArray {
			clear(r.uncolored[o.first:][:o.count])
		}
	}
}

// sumClosed sets base to the signatures that the closed functions at p give, and next to the first colors that they
// give. All colors must be zero. As in alone, the key of the cache is a hash.
func (r *Renamer) sumClosed(p unsafe.Pointer) {
	base := r.base
	clear(base)
	for i := range r.closed {
		o := &r.closed[i]
		key := nonzero(Mix(keyOfMemory(unsafe.Add(p, o.off), uintptr(o.count)*o.node.stride), uint64(i)))
		entry := r.cache[int(key&uint64(r.entries-1))*(1+len(base)):][:1+len(base)]
		if entry[0] != key {
			clear(r.next)
			r.signatures(r.closed[i:i+1], p)
			entry[0] = key
			copy(entry[1:], r.next)
		}
		for g, signature := range entry[1:] {
			base[g] += signature
		}
	}
	copy(r.next, base)
	for g, uncolored := range r.uncolored {
		if uncolored {
			r.next[g] = 0
		}
	}
}

// keyOfMemory returns up to eight bytes as a number, and more as a hash. It is for comparing values of one size.
func keyOfMemory(p unsafe.Pointer, n uintptr) uint64 {
	switch {
	case n > 4*wordSize:
		return Hash(bytesAt(p, n))
	case n > 2*wordSize:
		return Mix(load8(p, 0)^k0, load8(p, wordSize)) + Mix(load8(p, n-2*wordSize)^k2, load8(p, n-wordSize)^k0)
	case n >= wordSize:
		return hashShort(p, n)
	case n >= 4:
		return uint64(*(*uint32)(p))<<32 | uint64(*(*uint32)(unsafe.Add(p, n-4)))
	case n > 0:
		b := bytesAt(p, n)
		return uint64(b[0]) | uint64(b[n/2])<<8 | uint64(b[n-1])<<16
	}
	return 0
}
