//go:build !linux

package memory

// mapPages returns nil: the heap will do.
func mapPages(int) []byte { return nil }

func residentPages() uint64 { return 0 }

func remapPages([]byte, int) []byte { return nil }

func unmapPages([]byte) bool { return false }
