package inside

import (
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

const (
	// maxRequests is the budget of a random run of Raft. Heartbeats every 10 ms use less than a third of it.
	maxRequests = 50_000

	// entriesPerRequest is how many log entries in requests count as one more request.
	entriesPerRequest = 40

	// Each random run may keep so many goroutines and bytes. They are counted at every checkEvery-th request and
	// iteration of a loop.
	maxGoroutines, maxMemory, checkEvery = 50_000, 256 << 20, 256
)

// A budget is what a random run may use. The process ends, with the stack of the caller, when it is used up.
type budget struct {
	begin             time.Time
	goroutines        int // that earlier runs have left
	memory            uint64
	storms            bool // too many requests are a finding
	requests, entries atomic.Int64
}

// spending is the budget of the present run, or nil.
var spending atomic.Pointer[budget]

// limitRun gives the run on n a budget. With storms, too many requests are a finding. A key-value lab has no such
// limit, because its clerks may retry without a pause.
func limitRun(n *simnet.Network, storms bool) {
	b, describe := &budget{begin: time.Now(), goroutines: runtime.NumGoroutine(), memory: liveMemory()}, n.Describe
	b.storms = storms
	spending.Store(b)
	n.Describe = func(name string, reply bool, message any) (v any) {
		if h := halted.Load(); h != nil && !haltRun(h.words) {
			select {}
		}
		if describe != nil {
			v = describe(name, reply, message)
		}
		if !reply {
			b.request(v)
		}
		return v
	}
}

func (b *budget) request(v any) {
	if q, ok := v.(figure2.AppendEntries); ok {
		b.entries.Add(int64(len(q.Entries)))
	}
	requests, entries := b.requests.Add(1), b.entries.Load()
	if b.storms && requests+entries/entriesPerRequest > maxRequests {
		b.stop(task.StormMark, fmt.Sprintf("the servers send %d requests with %d log entries", requests, entries))
	}
	if requests%checkEvery == 0 && !b.storms { // a storm has a better explanation, and is stopped soon enough
		b.check()
	}
}

// check ends the process if the run keeps too many goroutines or too much memory. A nil budget has no limits.
func (b *budget) check() {
	switch {
	case b == nil:
	case runtime.NumGoroutine() > b.goroutines+maxGoroutines:
		b.stop(task.BudgetMark, fmt.Sprintf("more than %d goroutines", maxGoroutines))
	case !watched && liveMemory() > b.memory+maxMemory: // recorded variables are not the lab's memory
		b.stop(task.BudgetMark, fmt.Sprintf("more than %d MiB", maxMemory>>20))
	}
}

func (b *budget) stop(mark, text string) {
	if mark == task.StormMark {
		text += fmt.Sprintf(" in %v of simulated time", time.Since(b.begin).Round(time.Millisecond))
	}
	fmt.Fprintf(os.Stderr, "\n%s%s%s\n\n%s\n", task.ExitMark, mark, text, debug.Stack())
	exit(1)
}

// liveMemory returns the size of the heap that the last garbage collection has kept.
func liveMemory() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
