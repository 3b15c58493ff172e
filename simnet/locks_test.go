//go:build simnet_sched

package simnet_test

import (
	"sync"
	"testing"
	"time"

	"github.com/mcheck/mcheck/simnet"
)

// A goroutine in a queue that moves is not listed. One that waits for a lock that is never released is.
func TestLockWaits(t *testing.T) {
	for _, holders := range []bool{false, true} {
		simnet.Bubble(t, func(t *testing.T) {
			n := simnet.New(1, simnet.Conditions{})
			n.WatchLocks(holders)
			var slow sync.Mutex
			for range 100 {
				go func() {
					slow.Lock()
					defer slow.Unlock()
					time.Sleep(100 * time.Millisecond)
				}()
			}
			var stuck sync.RWMutex
			reader, writer := n.Start(0), n.Start(1)
			reader.Do(stuck.RLock)
			go writer.Do(stuck.Lock)
			time.Sleep(8 * time.Second)
			waits := n.LockWaits(5 * time.Second)
			if len(waits) != 1 || waits[0].Waiter.Node != writer || (waits[0].Holder.Node == reader) != holders {
				t.Errorf("holders %t: got %+v, expected only the writer", holders, waits)
			}
			stuck.RUnlock()
			time.Sleep(8 * time.Second)
			if waits := n.LockWaits(0); len(waits) > 0 {
				t.Errorf("holders %t: %+v still wait", holders, waits)
			}
		})
	}
}
