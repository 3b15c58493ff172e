package value

import (
	"math"
	"slices"
)

func (l *lazy) mustBeFinite() {
	if !math.IsInf(l.bound, 1) {
		return
	}
	if l.op == opFunc {
		Fail("cannot enumerate a function whose domain is %v", l.dom)
	}
	Fail("cannot enumerate %v: it is infinite or defined by an infinite set", l.value())
}

// enumerate returns the elements of l as a set, or the graph of l as a function.
func (l *lazy) enumerate() Value {
	if v := l.cache.Load(); v != nil {
		return *v
	}
	l.mustBeFinite()
	tooLarge := func() {
		failLimit("cannot enumerate %v: it has more than %d elements, which is the limit", l.value(), MaxSize)
	}
	if l.op <= opProduct && l.bound > MaxSize && (l.bound > 1e18 || l.card() > MaxSize) {
		tooLarge()
	}
	var v Value
	var all []Value
	switch l.op {
	case opRange:
		v = fullRange(l.lo, int(l.bound))
	case opList:
		v = SortedSet(mustSort(slices.Clone(l.args)))
	case opUnion:
		for _, s := range l.args {
			all = append(all, s.Elems()...)
		}
		v = l.withOrigin(mustSort(all))
	case opFunc:
		for _, k := range l.dom.Elems() {
			all = append(all, l.at(k))
		}
		v = Func(l.dom, all...)
	default:
		l.generate(func(e Value) bool {
			if all = append(all, e); len(all) > MaxSize {
				tooLarge()
			}
			return true
		})
		v = l.withOrigin(all)
	}
	l.cache.Store(&v)
	return v
}

func (l *lazy) each(yield func(Value) bool) bool {
	reused := l.passes.Load() >= 2 && l.bound <= reuseLimit
	if reused || l.op == opUnion || l.op == opList || l.cache.Load() != nil {
		return l.enumerate().each(yield)
	}
	l.mustBeFinite()
	if !l.generate(yield) {
		return false
	}
	l.passes.Add(1)
	return true
}

// generate yields the elements of a finite set in order, and reports whether it reached the end.
func (l *lazy) generate(yield func(Value) bool) bool {
	switch l.op {
	case opRange:
		for i := l.lo; yield(Int(i)); i++ {
			if i == l.hi {
				return true
			}
		}
		return false
	case opPowerSet:
		elems := l.args[0].Elems()
		for k := 0; k <= len(elems); k++ {
			if !Subsets(elems, k, yield) {
				return false
			}
		}
		return true
	case opFuncSet:
		return functions(l.dom.Norm(), slices.Repeat([][]Value{l.args[0].Elems()}, len(l.dom.Elems())), yield)
	case opProduct:
		choices := make([][]Value, len(l.args))
		for i, s := range l.args {
			choices[i] = s.Elems()
		}
		return functions(l.dom, choices, yield)
	}
	return l.args[0].each(func(e Value) bool { return !l.admits(e) || yield(e) })
}

// Subsets yields the subsets of size k of the Elems of a set, in order, and reports whether it reached the end.
func Subsets(elems []Value, k int, yield func(Value) bool) bool {
	if k < 0 || k > len(elems) {
		return true
	}
	picks := make([]int, k)
	for i := range picks {
		picks[i] = i
	}
	for {
		h, items := alloc(KindSet, k)
		for i, p := range picks {
			items[i] = elems[p]
		}
		if !yield(sealSet(h, items)) {
			return false
		}
		i := k - 1
		for i >= 0 && picks[i] == len(elems)-k+i {
			i--
		}
		if i < 0 {
			return true
		}
		for picks[i]++; i+1 < k; i++ {
			picks[i+1] = picks[i] + 1
		}
	}
}

// functions yields the functions on dom whose i-th value is one of choices[i]. The last value varies fastest.
func functions(dom Value, choices [][]Value, yield func(Value) bool) bool {
	if slices.ContainsFunc(choices, func(c []Value) bool { return len(c) == 0 }) {
		return true
	}
	picks, keys := make([]int, len(choices)), asDomain(dom.p)
	for {
		h, vals := alloc(KindFunc, len(picks))
		for i, p := range picks {
			vals[i] = choices[i][p]
		}
		if !yield(sealFunc(h, keys)) {
			return false
		}
		i := len(picks) - 1
		for ; i >= 0 && picks[i] == len(choices[i])-1; i-- {
			picks[i] = 0
		}
		if i < 0 {
			return true
		}
		picks[i]++
	}
}
