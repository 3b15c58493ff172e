package codec

import (
	"slices"
	"unsafe"
)

// This file encodes a renamed value without renaming it, if all encodings have the same size. Each byte of the encoding
// is then a function of one byte of the value. A table lists these bytes and functions for one renaming.

// Limits of the tables of one renamer.
const (
	mostTables       = 1 << 10 // renamings
	mostTableEntries = 1 << 18 // of all tables together
)

// The functions of a table: after these, there are two for each symmetric type, for its indices and its subsets.
const (
	keepByte = iota
	typeFunctions
)

// source is the offset of a byte in a value, and the number of the function that is applied to it.
type source struct {
	off      uint16
	function uint8
}

// table describes the encoding of a value under one renaming.
type table struct {
	sources   []source // by byte of the encoding
	functions [][256]byte
}

// newTables returns room for a table for each renaming, or nil if the layout cannot have them or has too many.
func (l *Layout) newTables() []*table {
	if l.fixed == 0 || l.coded != nil || l.Type.Size() > 1<<16 {
		return nil
	}
	n := 1
	for d, first := range l.symOff {
		if first < 0 {
			continue
		}
		for k := range l.domains[d].Size {
			if n *= k + 1; n > mostTables { // so a type has at most 6 elements, and its subsets fit into a byte
				return nil
			}
		}
	}
	if n*l.fixed > mostTableEntries || typeFunctions+2*len(l.symOff) > 1<<8 || !littleEndian {
		return nil
	}
	return make([]*table, n)
}

// table returns the table of perm.
func (r *Renamer) table() *table {
	number := 0 // the rank of perm in lexicographic order
	for d, first := range r.l.symOff {
		if first < 0 {
			continue
		}
		perm := r.perm[first:][:r.l.domains[d].Size]
		for k, to := range perm {
			number *= len(perm) - k
			for _, later := range perm[k+1:] {
				if later < to {
					number++
				}
			}
		}
	}
	if r.tables[number] == nil {
		r.tables[number] = r.newTable()
	}
	return r.tables[number]
}

// newTable makes the table of perm.
func (r *Renamer) newTable() *table {
	t := r.memoryTable()
	renamed := t.sources
	t.sources = nil
	for _, o := range r.l.ops {
		t.sources = append(t.sources, renamed[o.off:][:o.n]...)
	}
	return t
}

// memoryTable makes a table of perm that gives the memory of the renamed value in place of its encoding.
func (r *Renamer) memoryTable() *table {
	t := &table{functions: make([][256]byte, typeFunctions)}
	for b := range t.functions[keepByte] {
		t.functions[keepByte][b] = byte(b)
	}
	ofType := map[int]uint8{} // by the global ordinal of a type's first element: the function for its indices
	r.Types(func(first, size int) {
		ofType[first] = uint8(len(t.functions))
		index, subset := t.functions[keepByte], [256]byte{}
		copy(index[1:], r.perm[first:][:size])
		for b := range subset {
			subset[b] = byte(b >> size << size)
			for k, to := range r.perm[first:][:size] {
				subset[b] |= byte(b >> k & 1 << (to - 1))
			}
		}
		t.functions = append(t.functions, index, subset)
	})
	t.sources = make([]source, r.l.Type.Size())
	for off := range t.sources {
		t.sources[off].off = uint16(off)
	}
	r.trace(r.moving, t.sources, ofType)
	return t
}

// trace does to the sources of a value's bytes what rename does to the bytes.
func (r *Renamer) trace(ops []symOp, value []source, ofType map[int]uint8) {
	for i := range ops {
		o := &ops[i]
		switch at := value[o.off:]; o.kind {
		case kIndex:
			at[0].function = ofType[o.first]
		case kSubset:
			at[0].function = ofType[o.first] + 1
		case kPrefix:
			for k := range uintptr(o.node.count) {
				r.trace(o.moving, at[o.node.data-o.node.off+k*o.node.stride:], ofType)
			}
		case kArray:
			stride := int(o.node.stride)
			was := slices.Clone(at[:o.count*stride])
			for k := range o.count {
				element := was[k*stride:][:stride]
				r.trace(o.moving, element, ofType)
				copy(at[int(r.perm[o.first+k]-1)*stride:], element)
			}
		}
	}
}

// append appends the encoding of the renamed value at p.
func (t *table) append(buf []byte, p unsafe.Pointer) []byte {
	sources, functions, n := t.sources, unsafe.Pointer(&t.functions[0]), len(buf)
	buf = slices.Grow(buf, len(sources))[:n+len(sources)]
	out := buf[n:][:len(sources)]
	for i, from := range sources {
		out[i] = *(*byte)(unsafe.Add(functions, uintptr(from.function)<<8|uintptr(*(*byte)(unsafe.Add(p, from.off)))))
	}
	return buf
}
