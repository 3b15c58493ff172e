package inside

import (
	"slices"
	"time"

	"github.com/mcheck/mcheck/internal/lab/locks"
	"github.com/mcheck/mcheck/simnet"
)

// The edited runtime tells simnet who waits for a lock. With an unchanged runtime, the lab's code imports package locks
// in the place of sync, which does so instead.

// traceLocks says whether the holders of locks are recorded. Call it before the first run.
func traceLocks(holders bool) { locks.Trace, locks.Alive, locks.Now = holders, alive, moment }

// watchLocks forgets the waits of earlier runs, and records those on n.
func watchLocks(n *simnet.Network) {
	locks.Forget()
	n.WatchLocks(locks.Trace)
}

// lockWaits lists the goroutines of live servers that have waited so long for a lock that was not released meanwhile.
func lockWaits(long time.Duration) []locks.Wait {
	n, waits := present.Load(), locks.Waits(long)
	if n == nil {
		return waits
	}
	for _, w := range n.LockWaits(long) {
		if lives(n, w.Waiter.Node) {
			waits = append(waits, locks.Wait{
				Since: w.Since, Waiter: int64(w.Waiter.Goroutine), Holder: int64(w.Holder.Goroutine), Locked: w.Holder.Stack,
				Began: momentOf(w.Waiter.Node, w.Waiter.Events), Taken: momentOf(w.Holder.Node, w.Holder.Events),
			})
		}
	}
	return waits
}

// lives reports whether a server is up. If p is nil the server is not known, so it may be any that has crashed.
func lives(n *simnet.Network, p *simnet.Node) bool {
	if p != nil {
		return p.Up()
	}
	return !slices.ContainsFunc(n.Events(), func(e simnet.Event) bool { return e.Kind == simnet.Crashed })
}

func momentOf(p *simnet.Node, events int) locks.Moment {
	if p == nil {
		return locks.Moment{Node: simnet.NoNode, Events: events}
	}
	return locks.Moment{Node: p.ID(), Events: events}
}

// moment implements locks.Now.
func moment() locks.Moment {
	if n := present.Load(); n != nil {
		return momentOf(n.Running(), len(n.Events()))
	}
	return momentOf(nil, 0)
}

// alive implements locks.Alive.
func alive() func() bool {
	n := present.Load()
	if n == nil {
		return func() bool { return true }
	}
	p := n.Running()
	return func() bool { return lives(n, p) }
}
