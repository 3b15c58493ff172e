package value

// Comparison says what happens when values of different types meet inside sets or functions, as in <<1>> = <<"a">>.
// The functions Equal, SubsetEq, Minus and Intersect, and the methods of Value, are Lenient.
type Comparison bool

const (
	// Lenient takes such values to be unequal.
	Lenient Comparison = false
	// Strict fails where TLC does: if they are the first difference that a comparison meets. A test of membership
	// makes the comparisons of a binary search, which are among those that TLC makes for any form of the set.
	Strict Comparison = true
)

// Equal returns a = b.
func (c Comparison) Equal(a, b Value) bool {
	if a == b || equal(a, b) {
		return true
	}
	if c == Strict && a.p.kind >= KindSet {
		if m := mixedPair(a, b); m != nil {
			m.fail()
		}
	}
	return false
}

// mixedPair returns the clash of two unequal values, or nil.
func mixedPair(a, b Value) *clash {
	if a.Kind() < KindSet || a.Kind() != b.Kind() {
		return nil
	}
	if a.n == unhashed || b.n == unhashed {
		if a.n == setSeed || b.n == setSeed || a.isRange() && b.isRange() { // equal has not enumerated these
			return nil
		}
		a, b = a.Norm(), b.Norm()
	}
	if order(a, b) != unordered {
		return nil
	}
	return &clash{elem: a, other: b}
}

// mixedWith returns the clash that the search for an enumerated value meets in a set that lacks it, or nil.
func (h *header) mixedWith(x Value) *clash {
	if at := h.place(x); at < 0 {
		return &clash{elem: x, other: h.item(^at)}
	}
	return nil
}

// Has returns x \in set.
func (c Comparison) Has(set, x Value) bool {
	set.mustBeSet()
	found, m := set.has(x, c)
	if m != nil {
		m.fail()
	}
	return found
}

// Probe is Has for a set that is only a part of the one in question. It reports, instead of failing, what only Strict
// refuses.
func (c Comparison) Probe(set, x Value) (found, mixed bool) {
	set.mustBeSet()
	found, m := set.has(x, c)
	if m != nil {
		return set.Has(x), true
	}
	return found, false
}

// Confirm fails if TLC refuses x \in set, after Probe, Mixes or Misfits has reported that of a part of the set.
func Confirm(set, x Value) {
	if _, m := set.has(x, Strict); m != nil {
		if m.other.IsZero() && !m.set.IsLazy() { // also a key of the wrong type, which Lenient accepts in DOMAIN
			m.other = m.set.p.item(int(m.set.p.len) - 1)
		}
		m.fail()
	}
}

// Mixes reports whether Strict refuses to compare two values that Equal has found to be unequal.
func (c Comparison) Mixes(a, b Value) bool { return c == Strict && mixedPair(a, b) != nil }

// Misfits reports whether Strict refuses to look for a key in the domain of an enumerated function that lacks it.
func (c Comparison) Misfits(f, key Value) bool {
	h := f.function()
	switch {
	case c == Lenient || h.len == 0:
		return false
	case key.Kind() < KindSet || h.aux == nil:
		return !compatible(h.key(int(h.len)-1), key)
	}
	return h.domain().place(key.Norm()) < 0
}

// fail reports the clash.
func (m *clash) fail() {
	if m.other.IsZero() {
		Fail("cannot test whether %s %v is in %v: its elements are of a different type", m.elem.noun(), m.elem, m.set)
	}
	a, b := culprits(m.elem, m.other)
	format, args := "cannot compare %s %v with %s %v", []any{a.noun(), a, b.noun(), b}
	if a != m.elem {
		format, args = format+", in %v and %v", append(args, m.elem, m.other)
	}
	e := newError(format, args)
	e.Mixed = true
	panic(e)
}

// culprits returns the parts of two values that make them unordered.
func culprits(a, b Value) (Value, Value) {
	x, y := a.p, b.p
	if x.kind != y.kind || x.kind < KindSet {
		return a, b
	}
	for i := 0; x.kind == KindFunc && i < int(x.len); i++ {
		if order(x.key(i), y.key(i)) != 0 {
			return culprits(x.key(i), y.key(i))
		}
	}
	i := 0
	for order(x.item(i), y.item(i)) == 0 {
		i++
	}
	return culprits(x.item(i), y.item(i))
}
