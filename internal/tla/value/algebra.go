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
		return lazyUnion(a, b)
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
			return lazyUnion(a, b)
		}
	}
	if out = append(append(out, x...), y...); len(out) == int(a.p.len) {
		return a
	}
	return SortedSet(out)
}

// lazyUnion returns the union of sets without looking at their elements.
func lazyUnion(sets ...Value) Value {
	var parts []Value
	bound := 0.0
	for _, s := range sets {
		if s.IsLazy() && s.lazy().op == opUnion {
			parts = append(parts, s.lazy().args...)
		} else if s.bound() > 0 {
			parts = append(parts, s)
		}
		bound = grow(bound, s.bound(), bound+s.bound())
	}
	if len(parts) == 1 {
		return parts[0]
	}
	return newLazy(opUnion, bound, parts...)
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
			return lazyUnion(sets...)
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
		return lazyUnion(sets...)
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
	if b.n != unhashed && (a.n == unhashed || b.p.len < a.p.len) {
		if both, mixed := b.sift(a, true, c); mixed == nil {
			return both
		} else if a.n == unhashed {
			mixed.fail()
		}
	}
	if a.n != unhashed { // TLC's direction decides whether it is an error
		return a.mustSift(b, true, c)
	}
	if b.bound() < a.bound() {
		a, b = b, a
	}
	return newLazy(opIntersect, a.bound(), a, b)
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
		return newLazy(opMinus, a.bound(), a, b)
	case b.n != unhashed && b.p.len == 1:
		return c.Without(a, b.p.item(0))
	}
	return a.mustSift(b, false, c)
}

func (v Value) isDifference() bool { return v.IsLazy() && v.lazy().op == opMinus }

// sift returns the elements of an enumerated set whose membership in other is as given, or a clash that only
// Strict has.
func (v Value) sift(other Value, member bool, by Comparison) (Value, *clash) {
	var scratch [scratchSize]Value
	out := scratch[:0]
	for _, e := range v.p.items() {
		found, c := other.has(e, by)
		if c != nil && c.other.IsZero() {
			c.fail()
		} else if c != nil {
			return Value{}, c
		}
		if found == member {
			out = append(out, e)
		}
	}
	if len(out) == int(v.p.len) {
		return v, nil
	}
	return SortedSet(out), nil
}

func (v Value) mustSift(other Value, member bool, by Comparison) Value {
	kept, c := v.sift(other, member, by)
	if c != nil {
		c.fail()
	}
	return kept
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
