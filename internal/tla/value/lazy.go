package value

import (
	"math"
	"slices"
	"sync/atomic"
	"unsafe"
)

type lazyOp uint8

// The lazy values, with their arguments.
const (
	opRange     lazyOp = iota // lo..hi
	opNat                     // Nat
	opInt                     // Int
	opString                  // STRING
	opPowerSet                // SUBSET args[0]
	opFuncSet                 // [dom -> args[0]]
	opProduct                 // the functions on dom whose i-th value is in args[i]: tuples or records
	opSeq                     // Seq(args[0])
	opFilter                  // {x \in args[0] : keep(x)}
	opUnion                   // UNION args
	opIntersect               // args[0] \cap args[1]
	opMinus                   // args[0] \ args[1]
	opList                    // {args...}, which are lazy or cannot be compared
	opFunc                    // [x \in dom |-> at(x)]
)

// lazy is the object of a value that is not enumerated.
type lazy struct {
	header
	op     lazyOp
	by     Comparison    // of a union, intersection or difference
	passes atomic.Uint32 // complete enumerations so far
	bound  float64       // at least the number of elements; infinite if they cannot be enumerated
	lo, hi int64
	dom    Value
	args   []Value
	keep   func(Value) bool
	at     func(Value) Value
	cache  atomic.Pointer[Value]
}

// The sizes up to which a lazy value is enumerated without need.
const (
	elementLimit = 1 << 10 // when it becomes part of another value
	settleLimit  = 1 << 14 // by Settle
	reuseLimit   = 1 << 20 // when Each has run to its end twice
)

func (v Value) lazy() *lazy  { return (*lazy)(unsafe.Pointer(v.p)) }
func (l *lazy) value() Value { return Value{&l.header, unhashed} }

func newLazy(op lazyOp, bound float64, args ...Value) Value {
	if bound == 0 {
		return emptySet
	}
	l := &lazy{header: header{kind: KindSet, flags: isLazy | hasModel}, op: op, bound: bound, args: slices.Clone(args)}
	return l.value()
}

// bound returns an upper bound on the size of a set.
func (v Value) bound() float64 {
	if v.mustBeSet(); v.n == unhashed {
		return v.lazy().bound
	}
	return float64(v.p.len)
}

// grow returns a bound that was computed from a and b, which is infinite only if one of them is.
func grow(a, b, result float64) float64 {
	if math.IsInf(a, 1) || math.IsInf(b, 1) {
		return math.Inf(1)
	}
	return min(result, math.MaxFloat64)
}

// IsFinite reports whether a set is known to be finite.
func (v Value) IsFinite() bool { return !math.IsInf(v.bound(), 1) }

// IsInfinite reports whether a set is known to be infinite. Nat \ Nat is neither finite nor infinite in this sense.
func (v Value) IsInfinite() bool {
	if v.IsFinite() {
		return false
	}
	switch l := v.lazy(); l.op {
	case opNat, opInt, opString:
		return true
	case opSeq:
		return !l.args[0].IsEmpty()
	case opPowerSet, opUnion, opProduct, opFuncSet:
		return slices.ContainsFunc(l.args, Value.IsInfinite) && !l.isEmpty()
	case opMinus:
		return l.args[0].IsInfinite() && l.args[1].IsFinite()
	}
	return false
}

// Settle returns v, enumerated if it is lazy and small. It suits a value that is used many times, and never fails.
func (v Value) Settle() Value {
	settled := v.settle(settleLimit)
	if v.IsLazy() && v.lazy().isOrdered() && !settled.IsLazy() {
		if _, m := v.hasAll(settled.p.items(), Strict); m != nil { // TLC refuses to look for some of the elements
			return v
		}
	}
	return settled
}

func (v Value) asElement() Value { return v.settle(elementLimit) }

func (v Value) settle(limit float64) Value {
	if v.IsLazy() && v.lazy().bound <= limit && !v.lazy().hidesLazy() {
		_ = Try(func() { v = v.lazy().enumerate() }) // The error recurs if the elements are ever needed.
	}
	return v
}

// hidesLazy reports whether enumerating l could mean enumerating a large set that is one of its elements.
func (l *lazy) hidesLazy() bool {
	return l.op == opList || slices.ContainsFunc(l.args, func(a Value) bool { return a.IsLazy() && a.lazy().hidesLazy() })
}

// asOperand enumerates a small range, for which a lazy result would cost more than it saves.
func (v Value) asOperand() Value {
	if v.n == unhashed && v.isRange() && v.lazy().bound <= elementLimit {
		return v.lazy().enumerate()
	}
	return v
}

func (v Value) isRange() bool { return v.IsLazy() && v.lazy().op == opRange }

// smallRanges[lo][n] is the range of n integers from lo.
var smallRanges [2][33]Value

func init() {
	for lo := range smallRanges {
		for n := range smallRanges[lo] {
			smallRanges[lo][n] = fullRange(int64(lo), n)
		}
	}
}

func fullRange(lo int64, n int) Value {
	h, items := alloc(KindSet, n)
	for i := range items {
		items[i] = Int(lo + int64(i))
	}
	return sealSet(h, items)
}

// Range returns lo..hi.
func Range(lo, hi int64) Value {
	switch span := uint64(hi - lo); {
	case hi < lo:
		return emptySet
	case uint64(lo) < 2 && span < uint64(len(smallRanges[0])-1):
		return smallRanges[lo][span+1]
	case span < 12:
		return fullRange(lo, int(span)+1)
	default:
		v := newLazy(opRange, float64(span)+1)
		v.lazy().lo, v.lazy().hi = lo, hi
		return v
	}
}

var (
	naturals   = newLazy(opNat, math.Inf(1))
	integers   = newLazy(opInt, math.Inf(1))
	allStrings = newLazy(opString, math.Inf(1))
)

// Naturals returns Nat.
func Naturals() Value { return naturals }

// Integers returns Int.
func Integers() Value { return integers }

// Strings returns STRING.
func Strings() Value { return allStrings }

// PowerSet returns SUBSET s.
func PowerSet(s Value) Value {
	return newLazy(opPowerSet, grow(s.bound(), 0, math.Exp2(s.bound())), s)
}

// SeqSet returns Seq(s).
func SeqSet(s Value) Value {
	if s.bound() == 0 {
		return Set(emptyTuple)
	}
	return newLazy(opSeq, math.Inf(1), s)
}

// FuncSet returns [dom -> rng].
func FuncSet(dom, rng Value) Value {
	d, r := dom.bound(), rng.bound()
	if d == 0 || dom.IsFinite() && dom.IsEmpty() {
		return Set(emptyTuple)
	}
	if r == 0 && dom.IsFinite() {
		return emptySet
	}
	v := newLazy(opFuncSet, grow(d, r, math.Pow(r, d)), rng)
	v.lazy().dom = dom.asElement()
	return v
}

// RecordSet returns the set of the records with the given set of fields, where sets[i] holds the values of the field
// fields.Elems()[i].
func RecordSet(fields Value, sets ...Value) Value {
	bound := 1.0
	for _, s := range sets {
		if s.bound() == 0 {
			return emptySet
		}
		bound = grow(bound, s.bound(), bound*s.bound())
	}
	v := newLazy(opProduct, bound, sets...)
	v.lazy().dom = fields.Norm()
	return v
}

// Product returns sets[0] \X sets[1] \X ....
func Product(sets ...Value) Value { return RecordSet(Range(1, int64(len(sets))), sets...) }

// Filter returns the lazy set {x \in s : keep(x)}. Any goroutine that uses the set may call keep.
func Filter(s Value, keep func(Value) bool) Value {
	v := newLazy(opFilter, s.bound(), s)
	if v.IsLazy() {
		v.lazy().keep = keep
	}
	return v
}

// LazyFunc returns the lazy function [x \in dom |-> at(x)]. Any goroutine that uses the function may call at.
func LazyFunc(dom Value, at func(Value) Value) Value {
	v := newLazy(opFunc, dom.bound())
	if !v.IsLazy() {
		return emptyTuple
	}
	v.p.kind, v.lazy().dom, v.lazy().at = KindFunc, dom, at
	return v
}

func (l *lazy) has(x Value, by Comparison) (bool, *clash) {
	switch l.op {
	case opRange, opNat, opInt:
		if !x.IsInt() {
			return outside(x, l.value())
		}
		i := int64(x.n)
		return l.op == opInt || l.op == opNat && i >= 0 || l.op == opRange && l.lo <= i && i <= l.hi, nil
	case opString:
		if x.Kind() != KindString {
			return outside(x, l.value())
		}
		return true, nil
	case opPowerSet:
		if x.Kind() != KindSet {
			return outside(x, l.value())
		}
		if x.IsLazy() {
			return by.SubsetEq(x, l.args[0]), nil
		}
		return l.args[0].hasAll(x.p.items(), by)
	case opFuncSet, opProduct, opSeq:
		if x.Kind() != KindFunc {
			return outside(x, l.value())
		}
		return l.hasFunc(x, by)
	case opUnion:
		var first *clash
		for _, s := range l.args {
			found, c := s.has(x, by)
			if found {
				return true, nil
			} else if c != nil && by == Strict && l.by == Strict {
				return false, c.onlyStrict()
			} else if first == nil {
				first = c
			}
		}
		return false, first
	case opList:
		for _, e := range l.args {
			if by == Strict && !compatible(x, e) {
				return false, &clash{elem: x, set: l.value()}
			}
			if Equal(x, e) {
				return true, nil
			}
			if by == Strict {
				if c := mixedPair(e, x); c != nil {
					return false, c
				}
			}
		}
		return false, nil
	}
	found, c := l.args[0].has(x, by)
	switch {
	case by == Lenient || l.op == opFilter:
		return found && l.admits(x), c
	case !found && (c == nil || l.op == opMinus):
		return false, c
	}
	other, d := l.args[1].has(x, by)
	if !found && other { // TLC may search the operands of an intersection in the other order
		d = c
	}
	return found && d == nil && other == (l.op == opIntersect), d
}

// admits reports whether a filter, intersection or difference keeps an element of its first operand.
func (l *lazy) admits(x Value) bool {
	if l.op == opFilter {
		return l.keep(x)
	}
	return l.by.Has(l.args[1], x) == (l.op == opIntersect)
}

func (v Value) hasAll(elems []Value, by Comparison) (bool, *clash) {
	for _, e := range elems {
		if found, c := v.has(e, by); !found {
			return false, c
		}
	}
	return true, nil
}

func (l *lazy) hasFunc(x Value, by Comparison) (bool, *clash) {
	f := x.function()
	if l.op == opSeq && f.aux != nil ||
		l.op != opSeq && (!l.dom.IsFinite() && l.dom.IsInfinite() || !f.hasDomain(l.dom.Norm().p)) {
		if by == Strict && l.refusesKeys(f) {
			return false, &clash{elem: x, set: l.value(), strict: true}
		}
		if by == Strict && l.op == opProduct && f.len == l.dom.p.len && f.hasKeys(KindString) {
			for i := 0; Same(f.key(i), l.dom.p.item(i)); i++ { // TLC tests each field before it reads the next name
				if found, c := l.args[i].has(f.item(i), by); !found {
					return false, c.onlyStrict()
				}
			}
		}
		return false, nil
	}
	if l.op != opProduct {
		return l.args[0].hasAll(f.items(), by)
	}
	for i, s := range l.args {
		if found, c := s.has(f.item(i), by); !found {
			return false, c
		}
	}
	return true, nil
}

// refusesKeys reports whether TLC refuses to look for a function in a set of functions that have other domains.
func (l *lazy) refusesKeys(f *header) bool {
	switch {
	case l.op == opSeq:
		return !f.hasKeys(KindInt)
	case l.op == opProduct:
		return !f.hasKeys(l.dom.p.item(0).p.kind)
	case !l.dom.IsFinite() || l.dom.Card() != int64(f.len):
		return false
	}
	return mixedPair(Value{p: f}.Domain(), l.dom) != nil
}

func (l *lazy) isEmpty() bool {
	switch l.op {
	case opFuncSet, opProduct:
		return slices.ContainsFunc(l.args, Value.IsEmpty) && !l.dom.IsEmpty()
	case opUnion:
		return !slices.ContainsFunc(l.args, func(s Value) bool { return !s.IsEmpty() })
	case opFilter, opIntersect, opMinus:
		return !l.value().IsInfinite() && l.each(func(Value) bool { return false })
	}
	return false
}

func (l *lazy) card() int64 {
	switch l.op {
	case opRange:
		return Add(Sub(Int(l.hi), Int(l.lo)), Int(1)).Int()
	case opPowerSet:
		return Pow(Int(2), Int(l.args[0].Card())).Int()
	case opFuncSet:
		return Pow(Int(l.args[0].Card()), Int(l.dom.Card())).Int()
	case opProduct:
		n := Int(1)
		for _, s := range l.args {
			n = Mul(n, Int(s.Card()))
		}
		return n.Int()
	}
	return int64(len(l.value().members()))
}
