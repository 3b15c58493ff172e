package value

import "slices"

// scratchSize is the number of elements that an operation collects without allocating.
const scratchSize = 32

func operands(a, b Value) (Value, Value) {
	a.mustBeSet()
	b.mustBeSet()
	return a.asOperand(), b.asOperand()
}

// Union returns a \cup b.
func Union(a, b Value) Value {
	if a, b = operands(a, b); a.n == unhashed || b.n == unhashed {
		return Lenient.lazyUnion(a, b)
	}
	if a.p.len < b.p.len {
		a, b = b, a
	}
	switch {
	case b.p.len == 0 || a.p == b.p:
		return a
	case b.p.len == 1:
		return a.With(b.p.item(0))
	}
	var scratch [scratchSize]Value
	out, x, y := scratch[:0], a.p.items(), b.p.items()
	if len(x)+len(y) > scratchSize {
		out = make([]Value, 0, len(x)+len(y))
	}
	for len(x) > 0 && len(y) > 0 {
		switch order(x[0], y[0]) {
		case -1:
			out, x = append(out, x[0]), x[1:]
		case 0:
			out, x, y = append(out, x[0]), x[1:], y[1:]
		case 1:
			out, y = append(out, y[0]), y[1:]
		default:
			return Lenient.lazyUnion(a, b)
		}
	}
	if out = append(append(out, x...), y...); len(out) == int(a.p.len) {
		return a
	}
	return SortedSet(out)
}

// Either returns a \cup b as a lazy set. Strict searches a first, and fails at a clash even if b has the value.
func Either(a, b Value) Value { return Strict.lazyUnion(a, b) }

// isOrdered reports whether l is a result of Either.
func (l *lazy) isOrdered() bool { return l.op == opUnion && l.by == Strict }

// lazyUnion returns the union of sets without looking at their elements.
func (c Comparison) lazyUnion(sets ...Value) Value {
	var parts []Value
	bound := 0.0
	for _, s := range sets {
		if s.IsLazy() && s.lazy().op == opUnion && (c == Lenient || s.lazy().isOrdered()) {
			parts = append(parts, s.lazy().args...)
		} else if s.bound() > 0 {
			parts = append(parts, s)
		}
		bound = grow(bound, s.bound(), bound+s.bound())
	}
	if len(parts) == 1 {
		return parts[0]
	}
	return newLazy(opUnion, bound, parts...).comparing(c)
}

// combine returns a lazy intersection or difference, which fails only when the elements that clash are needed.
func (c Comparison) combine(op lazyOp, a, b Value) Value {
	return newLazy(op, a.bound(), a, b).comparing(c)
}

// comparing completes a result of newLazy.
func (v Value) comparing(by Comparison) Value {
	if v.IsLazy() {
		v.lazy().by = by
	}
	return v
}

// UnionOf returns the union of any number of sets. It does not enumerate those that are lazy.
func UnionOf(sets ...Value) Value {
	if len(sets) == 2 {
		return Union(sets[0], sets[1])
	}
	var scratch [scratchSize]Value
	all, largest := scratch[:0], emptySet
	for _, s := range sets {
		s.mustBeSet()
		if s = s.asOperand(); s.n == unhashed {
			return Lenient.lazyUnion(sets...)
		}
		if all = append(all, s.p.items()...); s.p.len > largest.p.len {
			largest = s
		}
	}
	if len(all) == int(largest.p.len) {
		return largest
	}
	n, a, _ := sortDistinct(all)
	if !a.IsZero() {
		return Lenient.lazyUnion(sets...)
	}
	return SortedSet(all[:n])
}

// Flatten returns UNION s.
func Flatten(s Value) Value {
	if s.mustBeSet(); s.IsLazy() {
		switch l := s.lazy(); l.op {
		case opList:
			return UnionOf(l.args...)
		case opPowerSet:
			return l.args[0]
		case opUnion:
			parts := slices.Clone(l.args)
			for i, p := range parts {
				parts[i] = Flatten(p)
			}
			return UnionOf(parts...)
		}
	}
	return UnionOf(s.Elems()...)
}

// Intersect returns a \cap b.
func Intersect(a, b Value) Value { return Lenient.Intersect(a, b) }

// Intersect returns a \cap b.
func (c Comparison) Intersect(a, b Value) Value {
	a, b = operands(a, b)
	if b.n != unhashed && (a.n == unhashed || b.p.len < a.p.len && b.p.origin() == nil) {
		if both, ok := b.sift(a, true, c); ok {
			return both
		}
	} else if a.n != unhashed {
		if both, ok := a.sift(b, true, c); ok {
			return both
		}
	}
	if a.n == unhashed && b.bound() < a.bound() {
		a, b = b, a
	}
	return c.combine(opIntersect, a, b)
}

// Minus returns a \ b.
func Minus(a, b Value) Value { return Lenient.Minus(a, b) }

// Minus returns a \ b.
func (c Comparison) Minus(a, b Value) Value {
	if a.isDifference() && a.lazy().args[0].isDifference() {
		a = a.settle(reuseLimit) // A recursion that removes one element at a time must not build a chain.
	}
	switch a, b = operands(a, b); {
	case b.n == setSeed:
		return a
	case a.n == unhashed:
		return c.combine(opMinus, a, b)
	case b.n != unhashed && b.p.len == 1 && b.p.origin() == nil:
		return c.Without(a, b.p.item(0))
	}
	if rest, ok := a.sift(b, false, c); ok {
		return rest
	}
	return c.combine(opMinus, a, b)
}

func (v Value) isDifference() bool { return v.IsLazy() && v.lazy().op == opMinus }

// sift returns the elements of an enumerated set whose membership in other is as given. If there is a clash, Lenient
// fails and Strict returns false.
func (v Value) sift(other Value, member bool, by Comparison) (Value, bool) {
	var scratch [scratchSize]Value
	out := scratch[:0]
	for _, e := range v.p.items() {
		found, c := other.has(e, by)
		if c != nil && by == Strict {
			return Value{}, false
		}
		c.fail()
		if found == member {
			out = append(out, e)
		}
	}
	if len(out) == int(v.p.len) {
		return v, true
	}
	return SortedSet(out), true
}

// SubsetEq returns a \subseteq b.
func SubsetEq(a, b Value) bool { return Lenient.SubsetEq(a, b) }

// SubsetEq returns a \subseteq b.
func (c Comparison) SubsetEq(a, b Value) bool {
	a.mustBeSet()
	b.mustBeSet()
	if a == b {
		return true
	}
	if a.n != unhashed {
		for _, e := range a.p.items() {
			if !c.Has(b, e) {
				return false
			}
		}
		return true
	}
	if b.IsLazy() {
		switch x, y := a.lazy(), b.lazy(); {
		case x.op == opPowerSet && y.op == opPowerSet:
			return c.SubsetEq(x.args[0], y.args[0])
		case x.op == opRange && (y.op == opRange || y.op == opNat || y.op == opInt):
			return b.Has(Int(x.lo)) && b.Has(Int(x.hi))
		case x.op == opNat && y.op == opInt:
			return true
		}
	}
	return a.each(func(e Value) bool { return c.Has(b, e) })
}
