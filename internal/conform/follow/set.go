package follow

import "slices"

// set is a set of numbers. But for add, it is not changed once it is made.
type set []uint64

func (s set) has(k int) bool { return k >= 0 && k>>6 < len(s) && s[k>>6]>>(k&63)&1 != 0 }

func (s set) hasAll(elems []int) bool {
	return !slices.ContainsFunc(elems, func(k int) bool { return !s.has(k) })
}

// with returns the set with more elements.
func (s set) with(elems []int) set {
	if s.hasAll(elems) {
		return s
	}
	out := make(set, max(len(s), slices.Max(elems)>>6+1))
	copy(out, s)
	for _, k := range elems {
		out[k>>6] |= 1 << (k & 63)
	}
	return out
}

// add adds an element to a set that nothing else shares.
func (s *set) add(k int) {
	for len(*s) <= k>>6 {
		*s = append(*s, 0)
	}
	(*s)[k>>6] |= 1 << (k & 63)
}

// within reports whether all elements are in t. No set ends with a 0.
func (s set) within(t set) bool {
	if len(s) > len(t) {
		return false
	}
	for k, word := range s {
		if word&^t[k] != 0 {
			return false
		}
	}
	return true
}
