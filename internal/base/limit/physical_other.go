//go:build !darwin && !windows

package limit

// physicalMemory returns 0, for unknown. Linux has files that say more.
func physicalMemory() uint64 { return 0 }
