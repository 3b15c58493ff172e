package stateset

import (
	"encoding/binary"
	"math/bits"

	"github.com/mcheck/mcheck/internal/engine/hashtable"
)

// treeStore holds what encoded states are made of, each part once: recursive indexing
// (Blom, Lisser, van de Pol and Weber, A database approach to distributed state-space
// generation, 2009; Laarman, van de Pol and Weber, Parallel recursive state
// compression for free, 2011). A state's encoding, in words of 32 bits, is the row of
// leaves of a binary tree. A node stands for the pair of its children, which are words
// at the bottom and numbers of nodes above it; at each place of the tree equal pairs
// have one number. So a state is known by the pair at its root, and its height.
//
// 0 stands for zeros, be they words or what is behind the last of them: the trees of
// two states of one height are equal if and only if their encodings are, up to zeros at
// the end. Then they are equal, because a decoder needs no length.
type treeStore struct {
	levels [][]hashtable.Numbers // of pairs, from the bottom, and from the left; roots are kept elsewhere
}

// heightOf returns the height of the tree of an encoding of so many bytes. A root has
// two children, so that it is at least 1.
func heightOf(size int) int { return max(1, bits.Len(uint(max(0, size-1)>>2))) }

// leaf returns a word of an encoding, or 0 behind its end.
func leaf(state []byte, k int) uint32 {
	if at := 4 * k; at+4 <= len(state) {
		return binary.LittleEndian.Uint32(state[at:])
	} else if at < len(state) {
		var last [4]byte
		copy(last[:], state[at:])
		return binary.LittleEndian.Uint32(last[:])
	}
	return 0
}

func pair(left, right uint32) uint64 { return uint64(left) | uint64(right)<<32 }

// is reports whether the tree with a root is that of a state.
func (f *treeStore) is(root uint64, height int, state []byte) bool {
	return height == heightOf(len(state)) && f.spells(root, height, 0, state)
}

// spells reports whether the leaves under a pair, the k-th from the left at its height,
// are a state's.
func (f *treeStore) spells(of uint64, height, k int, state []byte) bool {
	if at := 8 * k; height == 1 && at+8 <= len(state) {
		return binary.LittleEndian.Uint64(state[at:]) == of
	}
	switch {
	case height == 1:
		return of == pair(leaf(state, 2*k), leaf(state, 2*k+1))
	case of == 0 && k<<(height+2) >= len(state):
		return true
	}
	return f.spells(f.children(height-1, 2*k, uint32(of)), height-1, 2*k, state) &&
		f.spells(f.children(height-1, 2*k+1, uint32(of>>32)), height-1, 2*k+1, state)
}

// children returns the pair that a number stands for at a place.
func (f *treeStore) children(height, k int, number uint32) uint64 {
	if number == 0 {
		return 0
	}
	return f.levels[height-1][k].Key(number - 1)
}

// row is a state that is being inserted into the tree store. First it has the leaves. Then, level by
// level, the number of each node replaces the first cell of the node's leaves.
type row []uint32

func (r row) cell(k int) uint32 {
	if k < len(r) {
		return r[k]
	}
	return 0
}

// root returns the pair at the root of a tree whose nodes below are numbered.
func (r row) root(height int) uint64 { return pair(r.cell(0), r.cell(1<<(height-1))) }

// insert numbers the nodes of the rows' trees. Each place is one worker's, which takes the
// rows in order, so that numbers do not depend on how many workers there are.
func (f *treeStore) insert(rows []row, parallel Parallel) bool {
	longest := 0
	for _, r := range rows {
		longest = max(longest, len(r))
	}
	for height := 1; height < heightOf(4*longest); height++ {
		width := 1 << height // in words
		if len(f.levels) < height {
			f.levels = append(f.levels, nil)
		}
		places := (longest + width - 1) / width
		for len(f.levels[height-1]) < places {
			f.levels[height-1] = append(f.levels[height-1], hashtable.LargeNumbers(nil))
		}
		if !parallel(places, func(k int) { number(rows, k*width, width/2, &f.levels[height-1][k]) }) {
			return false
		}
	}
	return true
}

// number numbers the nodes at one place of the rows' trees. The children of such a node are in
// the cells at and at+behind of its row. Its number goes into the former.
func number(rows []row, at, behind int, nodes *hashtable.Numbers) {
	for _, r := range rows {
		if at >= len(r) || len(r) <= 2*behind { // this is the root
			continue
		}
		if children := pair(r[at], r.cell(at+behind)); children != 0 {
			n, _ := nodes.Of(children)
			r[at] = n + 1
		}
	}
}
