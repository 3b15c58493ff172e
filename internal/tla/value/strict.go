package value

import "slices"

// Comparison says what happens when values of different types meet inside sets or functions, as in <<1>> = <<"a">>.
// The functions Equal, SubsetEq, Minus and Intersect, and the methods of Value, are Lenient.
type Comparison bool

const (
	// Lenient takes such values to be unequal.
	Lenient Comparison = false
	// Strict fails where TLC does: if they are the first difference that a comparison meets. Where that depends on
	// whether TLC has sorted a set yet, or on how it holds a function, Strict does not fail.
	Strict Comparison = true
)

// clash is a test that TLC refuses: whether elem is in set, or whether it equals other.
type clash struct {
	elem, set, other Value
	strict           bool // Lenient accepts the test of set, as it does every test of other
}

// Equal returns a = b.
func (c Comparison) Equal(a, b Value) bool {
	if a == b || equal(a, b) {
		return true
	}
	if c == Strict && a.p.kind >= KindSet {
		mixedPair(a, b).fail()
	}
	return false
}

// mixedPair returns the clash of two unequal values, or nil.
func mixedPair(a, b Value) *clash {
	if a.Kind() < KindSet || a.Kind() != b.Kind() {
		return nil
	}
	if a.n == unhashed || b.n == unhashed {
		switch { // equal has not enumerated these
		case a.n == setSeed:
			return b.unsortable()
		case b.n == setSeed:
			return a.unsortable()
		case a.isRange() && b.isRange(), comparedUnenumerated(a, b):
			return nil
		}
		a, b = a.Norm(), b.Norm()
	}
	if l, m := a.p.origin(), b.p.origin(); l != nil && m != nil && l.op == opProduct && m.op == l.op &&
		Same(l.dom, m.dom) {
		for i, s := range l.args { // TLC compares products by their factors
			if !Equal(s, m.args[i]) {
				return mixedPair(s, m.args[i])
			}
		}
	}
	if x, _ := culprits(a, b); x.IsZero() {
		return nil
	}
	return &clash{elem: a, other: b}
}

// culprits returns the first parts in which two enumerated values differ, if TLC refuses to compare them.
func culprits(a, b Value) (x, y Value) {
	p, q := a.p, b.p
	switch {
	case p.kind != q.kind || p.kind < KindSet:
		if p == q || compatible(a, b) {
			return x, y
		}
		return a, b
	case p.len != q.len:
		return x, y
	}
	for i := 0; p.kind == KindFunc && p.aux != q.aux && i < int(p.len); i++ {
		if k, l := p.key(i), q.key(i); !compatible(k, l) {
			return a, b
		} else if k.n != l.n {
			return culprits(k, l)
		}
	}
	for i := range int(p.len) {
		if k, l := p.item(i), q.item(i); k.n != l.n {
			return culprits(k, l)
		}
	}
	return x, y
}

// hasKeys reports whether all keys of a function are of one kind. Model values sort first.
func (h *header) hasKeys(kind Kind) bool { return h.len == 0 || h.key(0).p.kind == kind }

// origin returns the lazy set of which h is the enumeration, if TLC tests membership in it part by part, or nil.
func (h *header) origin() *lazy {
	if h.flags&hasOrigin == 0 {
		return nil
	}
	return h.item(int(h.len)).lazy()
}

// withOrigin returns the set of the sorted elements of l, which follows them in the object.
func (l *lazy) withOrigin(elems []Value) Value {
	if len(elems) == 0 || l.op != opPowerSet && l.op != opFuncSet && l.op != opProduct && !l.isOrdered() {
		return SortedSet(elems)
	}
	h, items := alloc(KindSet, len(elems)+1)
	items[copy(items, elems)] = l.value()
	h.len--
	v := sealSet(h, elems)
	h.flags |= hasOrigin
	return v
}

// mixedWith returns the clash that the search for an enumerated value meets in a set that lacks it, or nil.
func (h *header) mixedWith(x Value) *clash {
	if l := h.origin(); l != nil {
		_, m := l.has(x, Strict)
		return m.onlyStrict()
	}
	if at := h.place(x); at < 0 {
		return &clash{elem: x, other: h.item(^at)}
	}
	return nil
}

// Has returns x \in set.
func (c Comparison) Has(set, x Value) bool {
	set.mustBeSet()
	found, m := set.has(x, c)
	m.fail()
	return found
}

// HasSubset is Strict.Has for a set that is written as SUBSET S, in which TLC refuses to look even for a model value.
func HasSubset(x, subsets Value) bool {
	found := Strict.Has(subsets, x)
	if x.Kind() != KindSet {
		(&clash{elem: x, set: subsets, strict: true}).fail()
	}
	return found
}

// Probe is Has for a set that is only a part of the one in question. Strict reports a clash instead of failing.
func (c Comparison) Probe(set, x Value) (found, mixed bool) {
	set.mustBeSet()
	found, m := set.has(x, c)
	if m == nil {
		return found, false
	}
	if c == Lenient {
		m.fail()
	}
	found, _ = set.has(x, Lenient)
	return found, true
}

// Confirm fails if TLC refuses x \in set, after Probe, Mixes or Misfits has reported that of a part of the set.
func Confirm(set, x Value) {
	x.unsortable().fail()
	_, m := set.has(x, Strict)
	m.onlyStrict().fail()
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

// MustFit fails if Strict refuses to look for a key in the domain of a function that lacks it.
func (c Comparison) MustFit(f, key Value) {
	if !f.IsLazy() && c.Misfits(f, key) {
		Confirm(f.Domain(), key)
	}
}

// MustBeRecord fails if other is a function that TLC cannot convert to a record, whatever its size. TLC does so to
// compare it with a record, but not with an equal function on strings. These two are one Value, so only the expression
// can tell them apart.
func MustBeRecord(record, other Value) {
	if other.p.kind == KindFunc && !other.IsLazy() && !other.p.hasKeys(KindString) {
		(&clash{elem: record, other: other}).fail()
	}
}

// MustSearch is MustBeRecord for the middle element of a set, with which TLC begins if it has sorted the set.
func MustSearch(set, record Value) {
	if set.p.kind == KindSet && set.p.len > 0 {
		MustBeRecord(record, set.p.item(int(set.p.len/2)))
	}
}

// MustMeet fails if TLC refuses to look for the elements of the set a in the set b. It tries at most the given number.
func MustMeet(a, b Value, most int) {
	a.mustBeSet()
	b.mustBeSet()
	if !b.IsLazy() && b.p.origin() == nil && (a.isRange() || b.p.len < a.p.len) {
		a, b = b, a
	}
	elems := a.listed()
	for _, e := range elems[max(0, len(elems)-most):] {
		Confirm(b, e)
	}
}

// MustSort fails if TLC cannot enumerate a set, because two elements that it or an operand lists cannot be compared.
func MustSort(set Value) { set.unsortable().fail() }

func (v Value) unsortable() *clash {
	if !v.IsLazy() {
		return nil
	}
	if _, a, b := sortDistinct(v.listed()); !a.IsZero() {
		return &clash{elem: a, other: b}
	}
	l := v.lazy()
	isOther := func(x Value) bool { return x.Kind() != KindSet }
	if l.op == opPowerSet || l.op == opFuncSet || l.op == opProduct ||
		l.op == opList && len(l.args) > 1 && !slices.ContainsFunc(l.args, isOther) { // comparing sets sorts them
		for _, s := range l.args {
			if m := s.unsortable(); m != nil {
				return m
			}
		}
	}
	return nil
}

// listed returns the elements of a set that are known without enumerating anything. Those of a lazy set are a copy.
func (v Value) listed() (elems []Value) {
	if !v.IsLazy() {
		return v.p.items()
	}
	for _, x := range v.lazy().args {
		if op := v.lazy().op; op == opUnion {
			elems = append(elems, x.listed()...)
		} else if op == opList && x.IsNorm() {
			elems = append(elems, x)
		}
	}
	return elems
}

// onlyStrict marks a clash, which may be nil, as one that Lenient does not meet.
func (m *clash) onlyStrict() *clash {
	if m != nil {
		m.strict = true
	}
	return m
}

// fail reports the clash, unless it is nil.
func (m *clash) fail() {
	if m != nil {
		panic(m.describe())
	}
}

func (m *clash) describe() *Error {
	format := "cannot test whether %s %v is in %v: its elements are of a different type"
	args := []any{m.elem.noun(), m.elem, m.set}
	if !m.other.IsZero() {
		a, b := culprits(m.elem, m.other)
		if a.IsZero() {
			a, b = m.elem, m.other
		}
		format, args = "cannot compare %s %v with %s %v", []any{a.noun(), a, b.noun(), b}
		if a != m.elem {
			format, args = format+", in %v and %v", append(args, m.elem, m.other)
		}
	}
	e := newError(format, args)
	e.Mixed = m.strict || !m.other.IsZero()
	return e
}
