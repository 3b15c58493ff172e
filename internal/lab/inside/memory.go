package inside

import (
	"runtime"
	"runtime/debug"
	"time"

	"github.com/mcheck/mcheck/internal/lab/task"
)

// headroom is never used. It makes the garbage collector run less often: runs allocate much and keep little.
var headroom []byte

// reserveHeadroom allocates headroom, unless the memory limit is too low for that.
func reserveHeadroom(limit uint64) {
	const size = 8 << 20
	if limit == 0 || limit >= 32*size {
		headroom = make([]byte, size)
		runtime.KeepAlive(headroom)
	}
}

// limitMemory ends the process once it holds more than limit bytes that the garbage collector cannot release.
// It must be started outside of simulated time.
func limitMemory(limit uint64) {
	exceeded := func() bool {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.Sys-m.HeapReleased > limit
	}
	for range time.Tick(20 * time.Millisecond) {
		if !exceeded() {
			continue
		}
		if debug.FreeOSMemory(); exceeded() {
			exit(task.StatusMemory)
		}
	}
}
