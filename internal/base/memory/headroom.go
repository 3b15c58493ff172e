package memory

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// KeepHeadroom lets the heap grow by at least the given number of bytes between garbage collections, for the rest of
// the process. By default a small heap is collected each time it doubles, which is most of the cost of short-lived
// objects. It has no effect on a larger heap or if GOGC is set, and a memory limit takes precedence.
func KeepHeadroom(bytes uint64) {
	if os.Getenv("GOGC") != "" {
		return
	}
	const smallestHeap = 4 << 20 // that the runtime assumes
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	debug.SetGCPercent(int(max(100, 100*bytes/max(sample[0].Value.Uint64(), smallestHeap))))
	runtime.AddCleanup(new(*byte), KeepHeadroom, bytes) // after the next collection
}
