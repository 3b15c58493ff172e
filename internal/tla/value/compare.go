package value

import "cmp"

// Equal returns a = b. It fails if TLC refuses to compare values of their kinds, such as an integer and a string.
// Two sets, or two functions, whose hashes differ are unequal whatever the kinds of their elements.
func Equal(a, b Value) bool { return a == b || equal(a, b) }

// Apart is a quick test that implies that Equal is false and does not fail. Neither value may be the zero Value.
func Apart(a, b Value) bool {
	k := a.p.kind
	return a.n != b.n && k == b.p.kind && (k-KindBool <= KindString-KindBool || k == KindModel && a.atom().class == 0)
}

func equal(a, b Value) bool {
	if a.p == b.p && a.p.kind <= KindInt {
		return false
	}
	if !compatible(a, b) {
		failCompare(a, b)
	}
	if a.n != unhashed && b.n != unhashed {
		return a.n == b.n && identical(a, b)
	}
	if a.p.kind != b.p.kind {
		return false
	}
	if a.p.kind == KindSet {
		if a.isRange() && b.isRange() {
			return a.lazy().lo == b.lazy().lo && a.lazy().hi == b.lazy().hi
		}
		if a.n == setSeed || b.n == setSeed {
			return a.IsEmpty() && b.IsEmpty()
		}
		if comparedUnenumerated(a, b) {
			return compareMembers(a, b) == 0
		}
	}
	return Same(a.Norm(), b.Norm())
}

// compatible reports whether TLC compares values of the kinds of a and b.
func compatible(a, b Value) bool {
	ka, kb := a.Kind(), b.Kind()
	switch {
	case ka == KindNone || kb == KindNone:
		return false
	case ka == KindModel && kb == KindModel:
		x, y := a.atom().class, b.atom().class
		return x == y || x == 0 || y == 0
	case ka == KindModel:
		return a.atom().class == 0
	case kb == KindModel:
		return b.atom().class == 0
	}
	return ka == kb
}

// Same reports whether two values are the same, and never fails. A lazy value is the same only as itself.
func Same(a, b Value) bool { return a.n == b.n && (a.p == b.p || identical(a, b)) }

// identical compares the contents of two values that have the same hash.
func identical(a, b Value) bool {
	x, y := a.p, b.p
	if x == nil || y == nil || x.kind != y.kind || (x.flags|y.flags)&isLazy != 0 {
		return x == y
	}
	switch x.kind {
	case KindString, KindModel:
		return a.atom().text == b.atom().text
	case KindFunc:
		if x.aux != y.aux && (x.aux == nil || y.aux == nil || !sameItems(x.domain(), y.domain())) {
			return false
		}
	}
	return sameItems(x, y)
}

func sameItems(x, y *header) bool {
	if x.len != y.len {
		return false
	}
	for i := range int(x.len) {
		if a, b := x.item(i), y.item(i); a.n != b.n || a.p != b.p && !identical(a, b) {
			return false
		}
	}
	return true
}

// Compare returns -1, 0 or 1 by TLC's order, and fails if TLC cannot order a and b.
//
// Model values come first. Sets are ordered by size and then by their elements; functions by size, then by their
// domains, then by their values.
func Compare(a, b Value) int {
	a, b = a.Norm(), b.Norm()
	c := order(a, b)
	if c == unordered {
		failCompare(a, b)
	}
	return c
}

// unordered is the result of order for values that cannot be compared.
const unordered = 2

// order is Compare for enumerated values.
func order(a, b Value) int {
	x, y := a.p, b.p
	if x == y {
		if a.n == b.n {
			return 0
		} else if int64(a.n) < int64(b.n) {
			return -1
		}
		return 1
	}
	if (x.kind != y.kind || x.kind == KindModel) && !compatible(a, b) {
		return unordered
	}
	switch {
	case x.kind != y.kind:
		return cmp.Compare(x.kind, y.kind)
	case x.kind < KindSet:
		return a.atom().compare(b.atom())
	case x.len != y.len:
		return cmp.Compare(x.len, y.len)
	case x.kind == KindFunc && x.aux != y.aux:
		for i := range int(x.len) {
			if k, l := x.key(i), y.key(i); k != l {
				if c := order(k, l); c != 0 {
					return c
				}
			}
		}
	}
	for i := range int(x.len) {
		if k, l := x.item(i), y.item(i); k != l {
			if c := order(k, l); c != 0 {
				return c
			}
		}
	}
	return 0
}

func failCompare(a, b Value) {
	if a.Kind() == b.Kind() && a.Kind() >= KindSet {
		Fail("cannot compare %v with %v: they contain values of different types", a, b)
	}
	Fail("cannot compare %s %v with %s %v", a.noun(), a, b.noun(), b)
}

// noun names the type of v for a message.
func (v Value) noun() string {
	switch {
	case v.Kind() == KindModel && v.atom().class != 0:
		return "the typed model value"
	case !v.IsLazy() && v.IsSeq():
		return "the sequence"
	case !v.IsLazy() && v.IsRecord():
		return "the record"
	}
	nouns := [...]string{"missing value", "model value", "Boolean", "integer", "string", "set", "function"}
	return "the " + nouns[v.Kind()]
}
