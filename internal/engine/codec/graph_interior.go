package codec

import (
	"cmp"
	"encoding/binary"
	"slices"
)

// This file handles pointers to fields and elements, which point into an object instead of at one.

// block is memory that pointers can point into.
type block struct {
	extent
	pointer *node // through which it was reached; nil for the root and for the elements of a slice
}

// interior is a field or an element that a pointer points to.
type interior struct {
	outer   block // the largest that contains it
	pointer *node
	ordinal int // among all values that were visited, or -1
	open    bool
}

// findInteriors finds the objects that are part of another block.
func (e *encoder) findInteriors() {
	hasPointers := slices.ContainsFunc(e.blocks, func(b block) bool { return b.pointer != nil })
	if !hasPointers || len(e.blocks) <= fewBlocks && disjoint(e.blocks) {
		return
	}
	slices.SortFunc(e.blocks, func(a, b block) int {
		switch {
		case a.at != b.at:
			return cmp.Compare(uintptr(a.at), uintptr(b.at))
		case a.size != b.size:
			return cmp.Compare(b.size, a.size)
		case a.pointer == nil && b.pointer != nil:
			return -1
		case a.pointer != nil && b.pointer == nil:
			return 1
		}
		return 0
	})
	var outer block
	for _, b := range e.blocks {
		switch {
		case b.end() > outer.end():
			outer = b
		case b.pointer != nil:
			if e.interiors == nil {
				e.interiors = map[extent]*interior{}
			}
			e.interiors[b.extent] = &interior{outer: outer, pointer: b.pointer, ordinal: -1}
		}
	}
}

// fewBlocks is the number of blocks up to which comparing all pairs is faster than sorting.
const fewBlocks = 24

// disjoint reports whether no two blocks overlap.
func disjoint(blocks []block) bool {
	for i := range blocks {
		from, to := uintptr(blocks[i].at), blocks[i].end()
		for j := range blocks[:i] {
			if max(from, uintptr(blocks[j].at)) < min(to, blocks[j].end()) {
				return false
			}
		}
	}
	return true
}

// resolveInteriors appends the objects that can be reached only through a pointer into them, each after its type, and
// then the targets of all pointers to fields and elements.
func (e *encoder) resolveInteriors() {
	for k := 0; k < len(e.pending); k++ {
		outer := e.pending[k].outer
		if _, seen := e.objects.find(outer.extent); !seen && outer.pointer != nil {
			e.buf = binary.LittleEndian.AppendUint64(e.buf, e.g.dynamicOf(outer.pointer.typ, outer.pointer.at).id)
			e.pointer(outer.pointer, outer.at)
		}
	}
	e.buf = binary.LittleEndian.AppendUint64(e.buf, 0)
	for _, in := range e.pending {
		if in.ordinal < 0 {
			fail(in.pointer, "it points to memory that is not a field or an element of the state; "+
				"store an index or a copy instead")
		}
		e.number(uint64(in.ordinal))
	}
}
