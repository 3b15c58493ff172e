package value

import (
	"slices"
	"unsafe"
)

var emptyTuple = Value{&header{kind: KindFunc}, funcSeed}

// domain returns the domain of a function, or nil for a sequence.
func (h *header) domain() *header { return (*header)(h.aux) }

// key returns the i-th element of the domain of a function.
func (h *header) key(i int) Value {
	if h.aux == nil {
		return Int(int64(i + 1))
	}
	return h.domain().item(i)
}

// asDomain returns an enumerated set, or nil if it is 1..n.
func asDomain(set *header) *header {
	if n := int(set.len); n == 0 || set.item(0) == Int(1) && set.item(n-1) == Int(int64(n)) {
		return nil
	}
	return set
}

func (h *header) hasDomain(set *header) bool {
	if h.aux == nil {
		return h.len == set.len && asDomain(set) == nil
	}
	return h.domain() == set || sameItems(h.domain(), set)
}

// sealFunc completes a function whose values are in place. dom is a result of asDomain.
func sealFunc(h, dom *header) Value {
	h.aux = unsafe.Pointer(dom)
	hash, flags, norm := uint64(funcSeed), uint8(0), true
	if dom != nil {
		flags = dom.flags
	}
	for i := range int(h.len) {
		x, key := h.item(i), uint64(i+1)
		if x.n == unhashed {
			x = x.asElement()
			h.items()[i], norm = x, norm && x.IsNorm()
		}
		if dom != nil {
			key = dom.item(i).n
		}
		hash += pairTerm(key, x.n)
		flags |= x.p.flags
	}
	if h.flags = flags & hasModel; !norm {
		hash = unhashed
	}
	return Value{h, hash}
}

// Tuple returns <<elems...>>.
func Tuple(elems ...Value) Value { return Concat(elems, nil) }

// Concat returns the sequence of the elements of a, followed by those of b.
func Concat(a, b []Value) Value {
	if len(a)+len(b) == 0 {
		return emptyTuple
	}
	h, vals := alloc(KindFunc, len(a)+len(b))
	copy(vals[copy(vals, a):], b)
	return sealFunc(h, nil)
}

// Append returns the sequence v followed by x.
func (v Value) Append(x Value) Value {
	old := v.Seq()
	h, vals := alloc(KindFunc, len(old)+1)
	vals[copy(vals, old)] = x
	if v.n == unhashed || x.n == unhashed {
		return sealFunc(h, nil)
	}
	h.flags = (v.p.flags | x.p.flags) & hasModel
	return Value{h, v.n + pairTerm(uint64(len(vals)), x.n)}
}

// Func returns the function that maps dom.Elems()[i] to vals[i]. The domain of a record is a set of strings.
func Func(dom Value, vals ...Value) Value {
	dom.mustBeSet()
	var keys *header
	size := dom.Card()
	if !dom.isRange() || dom.lazy().lo != 1 {
		keys = asDomain(dom.Norm().p)
	}
	if size != int64(len(vals)) {
		panic("value.Func: the number of values differs from the size of the domain")
	}
	h, items := alloc(KindFunc, len(vals))
	copy(items, vals)
	return sealFunc(h, keys)
}

// FromPairs returns the function that maps keys[i] to vals[i]. The first of equal keys wins.
func FromPairs(keys, vals []Value) Value {
	dom := Set(keys...).Norm()
	h, items := alloc(KindFunc, int(dom.p.len))
	for i, k := range slices.Backward(keys) {
		items[dom.p.find(k.Norm())] = vals[i]
	}
	return sealFunc(h, asDomain(dom.p))
}

// Merge returns f @@ g: the function that agrees with f on its domain, and with g on the rest of the domain of g.
func Merge(f, g Value) Value {
	x, y := f.function(), g.function()
	if x.len == 0 {
		return g
	}
	fd, gd := f.Domain().Norm(), g.Domain().Norm()
	dom := Union(fd, gd).Norm()
	if dom.p.len == x.len {
		return f
	}
	h, vals := alloc(KindFunc, int(dom.p.len))
	i, j := 0, 0
	for at, k := range dom.p.items() {
		if j < int(y.len) && Same(k, gd.p.item(j)) {
			vals[at] = y.item(j)
			j++
		}
		if i < int(x.len) && Same(k, fd.p.item(i)) {
			vals[at] = x.item(i)
			i++
		}
	}
	return sealFunc(h, asDomain(dom.p))
}

// function returns the enumerated object of a function.
func (v Value) function() *header {
	if v.n != unhashed && v.p != nil && v.p.kind == KindFunc {
		return v.p
	}
	return v.enumerateFunc()
}

func (v Value) enumerateFunc() *header {
	if v.Kind() != KindFunc {
		v.expected("a function, record or sequence")
	}
	if !v.IsLazy() {
		return v.p
	}
	return v.lazy().enumerate().p
}

// IsSeq reports whether v is a function on 1..n.
func (v Value) IsSeq() bool {
	if v.Kind() != KindFunc || v.IsLazy() && !v.lazy().dom.IsFinite() {
		return false
	}
	return v.function().aux == nil
}

// IsRecord reports whether v is a function on a non-empty set of strings.
func (v Value) IsRecord() bool {
	if v.Kind() != KindFunc || v.IsLazy() && !v.lazy().dom.IsFinite() {
		return false
	}
	h := v.function()
	return h.aux != nil && h.key(0).p.kind == KindString
}

// Vals returns the values of a function in the order of its domain. The caller must not modify them.
func (v Value) Vals() []Value { return v.function().items() }

// Seq returns the elements of a sequence. The caller must not modify them.
func (v Value) Seq() []Value {
	if v.Kind() == KindFunc {
		if h := v.function(); h.aux == nil {
			return h.items()
		}
	}
	v.expected("a sequence")
	return nil
}

// At returns v.Vals()[i].
func (v Value) At(i int) Value { return v.function().items()[i] }

// KeyAt returns v.Domain().Elems()[i].
func (v Value) KeyAt(i int) Value {
	h := v.function()
	_ = h.items()[i]
	return h.key(i)
}

// Domain returns DOMAIN v.
func (v Value) Domain() Value {
	if v.IsLazy() && v.p.kind == KindFunc {
		return v.lazy().dom
	}
	h := v.function()
	if h.aux == nil {
		return Range(1, int64(h.len))
	}
	if h.domain().origin() != nil {
		return SortedSet(h.domain().items())
	}
	hash := uint64(setSeed)
	for _, k := range h.domain().items() {
		hash += elemTerm(k.n)
	}
	return Value{h.domain(), hash}
}

// Find returns the position of key in the domain of a function, or -1. It enumerates a lazy function.
func (v Value) Find(key Value) int { return v.function().position(key) }

func (h *header) position(key Value) int {
	if h.aux != nil {
		return h.domain().find(key.Norm())
	}
	if key.p == &intHeader && key.n-1 < uint64(h.len) {
		return int(key.n - 1)
	}
	return -1
}

// Lookup returns v[key], and whether key is in the domain.
func (v Value) Lookup(key Value) (Value, bool) {
	if v.IsLazy() && v.p.kind == KindFunc {
		if !v.lazy().dom.Has(key) {
			return Value{}, false
		}
		return v.lazy().at(key), true
	}
	h := v.function()
	if i := h.position(key); i >= 0 {
		return h.item(i), true
	}
	return Value{}, false
}

// Apply returns v[key].
func (v Value) Apply(key Value) Value {
	if h := v.p; h != nil && h.kind == KindFunc && v.n != unhashed {
		if dom := h.domain(); dom == nil {
			if key.p == &intHeader && key.n-1 < uint64(h.len) {
				return h.item(int(key.n - 1))
			}
		} else if dom.len <= 12 {
			for i := range int(dom.len) {
				if dom.item(i) == key {
					return h.item(i)
				}
			}
		}
	}
	return v.apply(key)
}

func (v Value) apply(key Value) Value {
	if v.Kind() != KindFunc {
		if key.Kind() == KindString {
			Fail("cannot select the field %s of %s %v, which is not a record", key.Text(), v.noun(), v)
		}
		Fail("cannot apply %s %v to %v: it is not a function", v.noun(), v, key)
	}
	x, ok := v.Lookup(key)
	switch {
	case ok:
	case !v.IsLazy() && v.IsSeq() && key.IsInt():
		Fail("index %v is out of range for the sequence %v of length %d", key, v, v.p.len)
	case !v.IsLazy() && v.IsRecord() && key.Kind() == KindString:
		Fail("the record %v has no field %s", v, key.Text())
	default:
		Fail("%v is not in the domain of %s %v", key, v.noun(), v)
	}
	return x
}

// Replace returns the function v with x at a position that Find returned. It returns v if that changes nothing.
func (v Value) Replace(i int, x Value) Value {
	from := v.function()
	old := from.items()[i]
	if Same(old, x) {
		return v
	}
	h, vals := alloc(KindFunc, int(from.len))
	copy(vals, from.items())
	vals[i] = x
	if v.n == unhashed || x.n == unhashed {
		return sealFunc(h, from.domain())
	}
	h.aux, h.flags = from.aux, (from.flags|x.p.flags)&hasModel
	key := h.key(i).n
	return Value{h, v.n - pairTerm(key, old.n) + pairTerm(key, x.n)}
}

// Except returns [v EXCEPT ![key] = x], which is v if key is outside the domain.
func (v Value) Except(key, x Value) Value {
	if v.IsLazy() && v.p.kind == KindFunc && v.lazy().bound > settleLimit {
		return LazyFunc(v.lazy().dom, func(k Value) Value {
			if Equal(k, key) {
				return x
			}
			return v.lazy().at(k)
		})
	}
	if i := v.Find(key); i >= 0 {
		return v.Replace(i, x)
	}
	return v
}

// Borrow is like Func, or like Tuple if dom is the zero Value, for the values block[1:]. It allocates nothing: the
// result lives in block, and overwrites block[0]. It may only be looked up in a set or function that is not lazy.
func Borrow(dom Value, block []Value) Value {
	block[0] = Value{}
	h := (*header)(unsafe.Pointer(&block[0]))
	h.kind, h.len = KindFunc, uint32(len(block)-1)
	return sealFunc(h, dom.p)
}
