//go:build !amd64 && !arm64

package memory

import "unsafe"

// Prefetch asks the processor to bring the memory at an address into its cache. Here it does nothing.
func Prefetch(unsafe.Pointer) {}
