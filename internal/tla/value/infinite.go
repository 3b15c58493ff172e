package value

// This file handles a listed set whose elements cannot be enumerated, such as {Nat, Int}.

import (
	"cmp"
	"slices"
)

// listsInfinite reports whether v is a listed set that has an infinite set, or another such set, as an element.
func (v Value) listsInfinite() bool {
	return v.IsLazy() && v.lazy().op == opList && slices.ContainsFunc(v.lazy().args, func(x Value) bool {
		return x.Kind() == KindSet && !x.IsFinite() || x.listsInfinite()
	})
}

// members is like Elems, but leaves the elements of a set such as {Nat, Int} as they are.
func (v Value) members() []Value {
	if !v.listsInfinite() {
		return v.Elems()
	}
	all := slices.SortedFunc(slices.Values(v.lazy().args), compareMembers)
	return slices.CompactFunc(all, func(a, b Value) bool { return compareMembers(a, b) == 0 })
}

// EachMember is like Each, but also works for a set such as {Nat, Int}. It may therefore yield lazy values.
func (v Value) EachMember(yield func(Value) bool) {
	if !v.listsInfinite() {
		v.each(yield)
		return
	}
	for _, x := range v.members() {
		if !yield(x) {
			return
		}
	}
}

func (v Value) isNumbers() bool { return v == naturals || v == integers }

// comparedUnenumerated reports whether a and b are sets that compareMembers orders without enumerating them.
func comparedUnenumerated(a, b Value) bool {
	return a.isNumbers() && b.isNumbers() ||
		a.Kind() == KindSet && b.Kind() == KindSet && (a.listsInfinite() || b.listsInfinite())
}

// compareMembers extends Compare as TLC does: Nat comes before Int, and model values come before both.
func compareMembers(a, b Value) int {
	switch {
	case a == b:
		return 0
	case a.Kind() != b.Kind() && compatible(a, b):
		return cmp.Compare(a.Kind(), b.Kind())
	case !comparedUnenumerated(a, b):
		return Compare(a, b)
	case a.isNumbers() && b.isNumbers():
		return cmp.Compare(a.lazy().op, b.lazy().op)
	}
	x, y := a.members(), b.members()
	if len(x) != len(y) {
		return cmp.Compare(len(x), len(y))
	}
	return slices.CompareFunc(x, y, compareMembers)
}
