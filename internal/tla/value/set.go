package value

import (
	"math/bits"
	"slices"
	"sync/atomic"
	"unsafe"
)

var (
	emptySet = Value{&header{kind: KindSet}, setSeed}
	booleans = SortedSet([]Value{Bool(false), Bool(true)})
)

// Booleans returns BOOLEAN.
func Booleans() Value { return booleans }

// sealSet completes a set whose elements are enumerated, sorted and distinct.
func sealSet(h *header, elems []Value) Value {
	hash, flags := uint64(setSeed), uint8(0)
	for _, e := range elems {
		hash += elemTerm(e.n)
		flags |= e.p.flags
	}
	h.flags = flags & hasModel
	return Value{h, hash}
}

// SortedSet returns the set of some of the Elems of another set, which must be in their original order.
func SortedSet(elems []Value) Value {
	if len(elems) == 0 {
		return emptySet
	}
	h, items := alloc(KindSet, len(elems))
	copy(items, elems)
	return sealSet(h, items)
}

// Set returns the set of the given elements. If they cannot be compared, enumerating the set fails.
func Set(elems ...Value) Value {
	if len(elems) == 0 {
		return emptySet
	}
	h, items := alloc(KindSet, len(elems))
	for i, e := range elems {
		if e.n == unhashed {
			if e = e.asElement(); !e.IsNorm() {
				return newLazy(opList, float64(len(elems)), elems...)
			}
		}
		items[i] = e
	}
	n, a, _ := sortDistinct(items)
	switch {
	case !a.IsZero():
		return newLazy(opList, float64(len(elems)), elems...)
	case n < len(items)/2:
		return SortedSet(items[:n])
	}
	h.len = uint32(n)
	return sealSet(h, items[:n])
}

// sortDistinct moves the distinct values to the first n positions, in order. If two values cannot be compared, it
// returns them.
func sortDistinct(items []Value) (n int, a, b Value) {
	for i, e := range items {
		at, c := n, 1
		for at > 0 {
			if c = order(e, items[at-1]); c >= 0 {
				break
			}
			if at--; n-at > 8 {
				copy(items[n:], items[i:])
				return sortLarge(items[:n+len(items)-i])
			}
		}
		if c == unordered {
			return 0, items[at-1], e
		}
		if c != 0 {
			for j := n; j > at; j-- {
				items[j] = items[j-1]
			}
			items[at] = e
			n++
		}
	}
	return n, a, b
}

func sortLarge(items []Value) (n int, a, b Value) {
	slices.SortFunc(items, func(x, y Value) int {
		c := order(x, y)
		if c == unordered {
			a, b = x, y
		}
		return c
	})
	return len(slices.CompactFunc(items, Same)), a, b
}

// mustSort returns the distinct values in order, enumerated. It reorders elems.
func mustSort(elems []Value) []Value {
	for i, e := range elems {
		elems[i] = e.Norm()
	}
	n, a, b := sortDistinct(elems)
	if !a.IsZero() {
		failCompare(a, b)
	}
	return elems[:n]
}

func (v Value) mustBeSet() {
	if v.p == nil || v.p.kind != KindSet {
		v.expected("a set")
	}
}

// Elems returns the elements of a set in TLC's order. The caller must not modify them.
func (v Value) Elems() []Value {
	v.mustBeSet()
	return v.Norm().p.items()
}

// Each calls yield for the elements of a set in the order of Elems, until it returns false. It does not keep the
// elements of a lazy set in memory, so MaxSize does not apply.
func (v Value) Each(yield func(Value) bool) { v.each(yield) }

func (v Value) each(yield func(Value) bool) bool {
	if v.mustBeSet(); v.n == unhashed {
		return v.lazy().each(yield)
	}
	for _, e := range v.p.items() {
		if !yield(e) {
			return false
		}
	}
	return true
}

// IsEmpty reports whether a set has no elements.
func (v Value) IsEmpty() bool {
	if v.mustBeSet(); v.n == unhashed {
		return v.lazy().isEmpty()
	}
	return v.p.len == 0
}

// Card returns the number of elements of a set.
func (v Value) Card() int64 {
	if v.mustBeSet(); v.n == unhashed {
		return v.lazy().card()
	}
	return int64(v.p.len)
}

// Has returns x \in v. It fails if x cannot be compared with the elements.
func (v Value) Has(x Value) bool { return Lenient.Has(v, x) }

// outside is the result of has for an x that is not of the kind of the elements of set.
func outside(x, set Value) (bool, *clash) {
	if x.Kind() == KindModel && x.atom().class == 0 {
		return false, nil
	}
	return false, &clash{elem: x, set: set}
}

func (v Value) has(x Value, by Comparison) (bool, *clash) {
	if v.n == unhashed {
		return v.lazy().has(x, by)
	}
	h := v.p
	if h.len == 0 {
		return false, nil
	}
	if h.find(x.Norm()) >= 0 {
		return true, nil
	}
	// Model values sort first, so the last element has the kind of all others.
	if last := h.item(int(h.len) - 1); last.p != x.p && !compatible(last, x) {
		return false, &clash{elem: x, set: v}
	}
	if by == Strict && x.p.kind >= KindSet {
		return false, h.mixedWith(x.Norm())
	}
	return false, nil
}

// scanLimit is the size up to which a set is searched without an index.
const scanLimit = 32

// index is an open-addressing table of the positions in a set, plus one.
type index []uint32

// find returns the position of an enumerated value in a set, or -1.
func (h *header) find(x Value) int {
	n := int(h.len)
	if x.p == &intHeader && n > 0 {
		if i := x.n - h.item(0).n; i < uint64(n) && h.item(int(i)) == x {
			return int(i)
		}
	}
	if n > scanLimit {
		return h.findIndexed(x)
	}
	for i := range n {
		if e := h.item(i); e.n == x.n && (e.p == x.p || identical(e, x)) {
			return i
		}
	}
	return -1
}

func (h *header) findIndexed(x Value) int {
	p := (*index)(atomic.LoadPointer(&h.aux))
	if p == nil {
		slots := make(index, 1<<bits.Len32(h.len+h.len/2))
		for i, e := range h.items() {
			at := slots.home(e)
			for slots[at] != 0 {
				at = (at + 1) & (len(slots) - 1)
			}
			slots[at] = uint32(i + 1)
		}
		p = &slots
		atomic.StorePointer(&h.aux, unsafe.Pointer(p))
	}
	slots := *p
	for at := slots.home(x); slots[at] != 0; at = (at + 1) & (len(slots) - 1) {
		if i := int(slots[at] - 1); Same(h.item(i), x) {
			return i
		}
	}
	return -1
}

func (s index) home(x Value) int { return int(x.n*keyFactor>>33) & (len(s) - 1) }

// place returns the position at which x, which is not an element, belongs in a set. If x cannot be compared with
// the element at some position, it returns the complement of that, which is negative.
func (h *header) place(x Value) int {
	lo, hi := 0, int(h.len)
	for lo < hi {
		mid := (lo + hi) / 2
		switch order(h.item(mid), x) {
		case unordered:
			return ^mid
		case -1:
			lo = mid + 1
		default:
			hi = mid
		}
	}
	return lo
}

// With returns v \cup {x}.
func (v Value) With(x Value) Value {
	v.mustBeSet()
	if v.n == unhashed || x.n == unhashed {
		if v, x = v.asOperand(), x.asElement(); !v.IsNorm() || !x.IsNorm() {
			return Lenient.lazyUnion(v, Set(x))
		}
	}
	if v.p.len <= scanLimit && v.p.find(x) >= 0 {
		return v
	}
	at := v.p.place(x)
	switch {
	case at < 0:
		return Lenient.lazyUnion(v, Set(x))
	case at > 0 && Same(v.p.item(at-1), x), at < int(v.p.len) && Same(v.p.item(at), x):
		return v
	}
	return v.insert(at, x)
}

func (v Value) insert(at int, x Value) Value {
	old := v.p.items()
	h, items := alloc(KindSet, len(old)+1)
	copy(items, old[:at])
	items[at] = x
	copy(items[at+1:], old[at:])
	h.flags = (v.p.flags | x.p.flags) & hasModel
	return Value{h, v.n + elemTerm(x.n)}
}

// Without returns v \ {x}.
func (v Value) Without(x Value) Value { return Lenient.Without(v, x) }

// Without returns v \ {x}.
func (c Comparison) Without(v, x Value) Value {
	v.mustBeSet()
	if v = v.asOperand(); v.n == unhashed || !x.IsNorm() {
		return c.Minus(v, Set(x))
	}
	at := v.p.find(x)
	if at < 0 {
		if _, m := v.has(x, c); m == nil {
			return v
		} else if c == Lenient {
			m.fail()
		}
		return c.combine(opMinus, v, Set(x))
	}
	old := v.p.items()
	if len(old) == 1 {
		return emptySet
	}
	h, items := alloc(KindSet, len(old)-1)
	copy(items, old[:at])
	copy(items[at:], old[at+1:])
	h.flags = v.p.flags & hasModel
	return Value{h, v.n - elemTerm(x.n)}
}
