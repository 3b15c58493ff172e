package inside

import (
	"math/rand"
	"strings"
	"sync/atomic"
	"time"
)

// A server encodes its whole log on each write. In real time that slows its clients down as the log grows. In
// simulated time it does not, so the CPU time of a test without snapshots grows with the square of its length.
const (
	longWorkload = 5 * time.Second // shorter ones are not throttled
	smallState   = 16 << 10        // bytes of Raft state up to which clients do not pause
	pausePerByte = 32 * time.Microsecond
	longestPause = 2 * time.Second
)

// latencyOf returns the most that a message takes in a test of a service. Clients call as often as they can and
// computing takes no simulated time, so the network is slow, except where a correct solution could miss a deadline.
func latencyOf(test string) time.Duration {
	switch {
	case strings.Contains(test, "Speed"), test == "TestJoinLeave5B": // a deadline for a fixed number of calls
		return 100 * time.Microsecond
	case test == "TestProgressJoin5A": // as many reads as fit in four seconds, which must be at least 100
		return 2 * time.Millisecond
	}
	return 10 * time.Millisecond
}

// workloadEnd is when the throttled clients of the present run are told to stop, in Unix nanoseconds.
var workloadEnd atomic.Int64

// StartClients is called when the tester starts clients that send requests for the duration d.
func StartClients(d time.Duration) {
	if d >= longWorkload {
		workloadEnd.Store(time.Now().Add(d).UnixNano())
	}
}

// PauseClient delays a client of the tester between two operations, for a random time that grows with the largest Raft
// state. No pause lasts beyond the end of the workload, so none can make a test exceed a time limit.
func PauseClient() {
	left := time.Until(time.Unix(0, workloadEnd.Load()))
	if left <= 0 {
		return
	}
	if most := min(time.Duration(largestState()-smallState)*pausePerByte, longestPause); most > 0 {
		time.Sleep(min(time.Duration(rand.Int63n(int64(most))), left))
	}
}

// largestState returns the size of the largest Raft state of a running server.
func largestState() (size int) {
	for p, d := range disks.Range {
		if p, ok := p.(interface{ RaftStateSize() int }); ok && d.(*usedDisk).node.Up() {
			size = max(size, p.RaftStateSize())
		}
	}
	return size
}
