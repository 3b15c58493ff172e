//go:build !linux || !cgo

package limit

// SaveAddressSpace does nothing: only the C library of Linux reserves address space for each thread.
func SaveAddressSpace() {}
