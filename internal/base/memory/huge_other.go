//go:build !linux

package memory

// Table returns n zero values on the heap, for random access. The type must have no pointers.
func Table[T any](n int) []T { return make([]T, n) }
