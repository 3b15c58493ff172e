//go:build !unix && !windows

package memory

// PeakResident returns the memory that the process holds now, in bytes: what
// comes closest where there is no getrusage.
func PeakResident() uint64 { return Resident() }
