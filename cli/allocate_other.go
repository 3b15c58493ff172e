//go:build !unix && !windows

package cli

import "math"

// canAllocate reports whether size bytes are addressable; this system cannot be asked for more.
func canAllocate(size uint64) bool { return size <= math.MaxInt }
