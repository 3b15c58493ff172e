package value

import "math/rand/v2"

// CardUpTo returns the size of a set, if it is at most limit or the set has no structure from which Pick can draw.
func (v Value) CardUpTo(limit int64) (n int64, ok bool) {
	if v.bound() > float64(limit) && v.structured() {
		return 0, false
	}
	return v.Card(), true
}

// structured reports whether the bound of a set is its size, and its elements can be drawn without enumerating it.
func (v Value) structured() bool {
	if !v.IsLazy() || !v.IsFinite() {
		return !v.IsLazy()
	}
	l := v.lazy()
	for _, part := range l.args {
		if !part.structured() {
			return false
		}
	}
	return l.op == opRange || l.op == opPowerSet || l.op == opProduct || l.op == opFuncSet && l.dom.structured()
}

// Pick returns an element of a finite set that is not empty. Each has the same probability.
func (v Value) Pick(r *rand.Rand) Value {
	if !v.IsLazy() || !v.structured() {
		all := v.Elems()
		return all[r.IntN(len(all))]
	}
	var parts []Value
	switch l := v.lazy(); l.op {
	case opRange:
		return Int(l.lo + int64(r.Uint64N(max(1, uint64(l.hi-l.lo)+1))))
	case opPowerSet:
		for _, x := range l.args[0].Elems() {
			if r.IntN(2) == 0 {
				parts = append(parts, x)
			}
		}
		return Set(parts...)
	default:
		for k := range l.dom.Elems() {
			parts = append(parts, l.args[min(k, len(l.args)-1)].Pick(r))
		}
		return Func(l.dom.Norm(), parts...)
	}
}
