package limit

import (
	"context"
	"math"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/internal/base/memory"
)

// pressure is how the memory that the process holds compares with a limit.
type pressure int

const (
	within   pressure = iota
	exceeded          // by more than garbage: the work should stop
	critical          // beyond the ceiling: there is no time to wait for the work
)

// ceiling returns how much the process may hold while work that has exceeded limit stops. From 200 MiB up, it leaves
// enough time to end the process before it holds 1.25 times the limit.
func ceiling(limit uint64) uint64 {
	const least, margin = 200 << 20, 18 << 20
	if limit < least {
		return min(2*limit+32<<20, ceiling(least))
	}
	return limit + limit/4 - max(margin, limit/32)
}

// Bounds on the time between two measurements. Between them it is the time in which the fastest work reaches the limit.
const (
	shortestPause = 2 * time.Millisecond
	longestPause  = 20 * time.Millisecond
	fastestGrowth = 4 // bytes per nanosecond
)

// watch reports the pressure on limit again and again, until ctx ends. Meanwhile it keeps garbage within the limit.
func watch(ctx context.Context, limit uint64, report func(pressure)) {
	var collecting, collected atomic.Bool // a collection is running; one has ended since the limit was exceeded
	defer collector.aim(&limit, 0)
	if memory.Resident() > limit {
		debug.FreeOSMemory() // what earlier work has left
	}
	for ctx.Err() == nil {
		resident := memory.Resident()
		// The collector knows nothing of tables outside its heap, nor of the executable's pages.
		outside := resident - min(resident, memory.Managed())
		goal := limit - limit/16
		if collected.Load() { // work that stops needs room to make its result
			goal = limit + limit/16
		}
		collector.aim(&limit, max(limit/8, goal-min(goal, outside)))
		switch {
		case resident+uint64(announced.Load()) > ceiling(limit):
			report(critical)
		case resident <= limit:
			collected.Store(false)
			report(within)
		case collected.Load(), collecting.Load() && resident > limit+limit/32: // or the collection cannot keep up
			report(exceeded)
		case !collecting.Swap(true):
			go func() {
				debug.FreeOSMemory()
				collected.Store(memory.Resident() > limit)
				collecting.Store(false)
			}()
		}
		time.Sleep(max(shortestPause, min(longestPause, time.Duration((limit-min(limit, resident))/fastestGrowth))))
	}
}

// announced is the size of the allocations that wait in Announce.
var announced atomic.Int64

// Announce is called before one large allocation, which would be over before a watcher sees it. If there is no room for
// it, Announce waits long enough for the work to be abandoned.
func Announce(bytes int64) {
	fits := func() bool { return memory.Resident()+uint64(bytes) <= collector.ceiling() }
	if fits() {
		return
	}
	debug.FreeOSMemory()
	if !fits() {
		announced.Add(bytes)
		time.Sleep(WhileSearching)
		announced.Add(-bytes)
	}
}

// goals holds the size that each watcher wants the garbage collector to stay within. The least one applies.
type goals struct {
	mu       sync.Mutex
	of       map[*uint64]uint64 // by the address of the watcher's limit
	original int64              // from GOMEMLIMIT or the host program
	applied  int64
}

var collector = goals{of: map[*uint64]uint64{}}

// ceiling returns the least ceiling of the watchers.
func (g *goals) ceiling() uint64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	least := uint64(math.MaxUint64)
	for limit := range g.of {
		least = min(least, ceiling(*limit))
	}
	return least
}

// aim sets the goal of a watcher, or removes it if bytes is 0.
func (g *goals) aim(watcher *uint64, bytes uint64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.of) == 0 {
		g.original = debug.SetMemoryLimit(-1)
		g.applied = g.original
	}
	delete(g.of, watcher)
	if bytes > 0 {
		g.of[watcher] = min(bytes, math.MaxInt64)
	}
	least := g.original
	for _, goal := range g.of {
		least = min(least, int64(goal))
	}
	// A change stops the world, so small ones are left out.
	if change := max(least-g.applied, g.applied-least); change > least/64 || len(g.of) == 0 {
		debug.SetMemoryLimit(least)
		g.applied = least
	}
}
