// Package sorting sorts as package slices does, more slowly but without a copy of the algorithm for each element type.
// Each copy adds about 15 KB to every user's program.
package sorting

import "sort"

// Func is slices.SortFunc.
func Func[T any](s []T, compare func(a, b T) int) {
	sort.Slice(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
}

// StableFunc is slices.SortStableFunc.
func StableFunc[T any](s []T, compare func(a, b T) int) {
	sort.SliceStable(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
}
