package spec

import "iter"

// ForAllIn is [ForAll] over the elements of a slice. The slice is read once, when ForAllIn is called.
func ForAllIn[S, P any](name string, domain []P, act func(*S, P) bool) *Action1[S, P] {
	return ForAll(name, Only(domain...), act)
}

// ForAllIn2 is [ForAll2] over all pairs of an element of ps and an element of qs.
func ForAllIn2[S, P, Q any](name string, ps []P, qs []Q, act func(*S, P, Q) bool) *Action2[S, P, Q] {
	return ForAll2(name, Product(Only(ps...), Only(qs...)), act)
}

// ForEachIn is [ForEach] over a slice that depends on the state before the step, such as the messages in flight.
// The action may change that slice, for example to remove the element that it was given.
func ForEachIn[S, P any](name string, domain func(*S) []P, act func(*S, P) bool) *Action1[S, P] {
	if domain == nil {
		return ForEach(name, nil, act) // reported when the model is compiled
	}
	return ForEach(name, func(s *S) iter.Seq[P] { return Only(domain(s)...) }, act)
}
