package simnet

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
)

// A real crash ends a process with all its goroutines and locks. A simulated one leaves the goroutines behind, and a
// lock held forever if it is shared, as a package-level one is. This file keeps them from causing an accusation.

// What crashes have done in this process. Under mcheck sim it has one run.
var (
	crashedIDs sync.Map
	anyStopped atomic.Bool
)

// noteCrash is called with the lock of the network.
func (p *Node) noteCrash() {
	if assigned() != nil {
		crashedIDs.Store(p.id, true)
		expectCrashes()
		p.unlockFiles()
	}
}

// unlockFiles releases the locks of flock, as the end of a process does.
func (p *Node) unlockFiles() {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	for _, f := range p.files {
		if raw, err := f.Value().SyscallConn(); err == nil {
			_ = raw.Control(unlockFile) // it may be closed
		}
	}
}

var nodeLabel = regexp.MustCompile(`^.*\bnode"?: "?s(\d+)`)

// leftByCrash reports whether a goroutine may belong to a crashed node, or wait for one that a crash has stopped.
func leftByCrash(traceback string) bool {
	label := nodeLabel.FindStringSubmatch(traceback)
	if label == nil {
		return anyStopped.Load()
	}
	id, _ := strconv.Atoi(label[1])
	_, crashed := crashedIDs.Load(id)
	return crashed
}

// stop blocks forever a goroutine that has used a crashed node.
func (p *Node) stop() {
	hide(1)
	quiet(1)
	anyStopped.Store(assigned() != nil)
	if w := lockWatcher.Load(); w != nil && w.holders {
		goroutine, _ := goroutineIDs()
		w.mu.Lock()
		w.stopped[goroutine] = p
		w.mu.Unlock()
	}
	select {}
}

// killing is set by Task.Kill, and once variables have been reset, which crashed nodes must then leave alone.
var killing atomic.Bool

// killAt stops a goroutine of a crashed node at a point, unless it is about to release a lock.
func killAt(op uint8, pc uintptr) {
	p := (*Node)(owner())
	if p != nil && p.unwatched && op != atUnlocking && siteAt(op, pc) != nil && p.net.mu.TryLock() {
		p.net.mu.Unlock()
		p.stop()
	}
}

// crashedNode returns the life whose crash would have ended a goroutine, or nil.
func (w *lockWatch) crashedNode(use LockUse) *Node {
	if use.Node != nil && !use.Node.Up() {
		return use.Node
	}
	return w.stopped[use.Goroutine]
}

// orphaned describes a lock that a crashed node keeps from a live one, or returns "". A goroutine of the test counts
// only if it has begun to wait after the restart, since it may otherwise have called the crashed instance.
func (w *lockWatch) orphaned() string {
	var found []string
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, l := range w.locks {
		for _, hold := range l.holds {
			dead := w.crashedNode(hold)
			if dead == nil {
				continue
			}
			next := dead.net.up[dead.id]
			harmed := func(wait LockWait) bool {
				return w.crashedNode(wait.Waiter) == nil &&
					(wait.Waiter.Node != nil || next != nil && !wait.Since.Before(next.startedAt))
			}
			if slices.ContainsFunc(slices.Collect(maps.Values(l.waits)), harmed) {
				found = append(found, fmt.Sprintf("the crash of s%d has left the lock at %s held, and others wait for it",
					dead.id, lockPlace(hold.Stack)))
			}
		}
	}
	if found == nil {
		return ""
	}
	return slices.Min(found)
}

func lockPlace(stack []uintptr) string {
	for frames := runtime.CallersFrames(stack); ; {
		if f, more := frames.Next(); !more || ownCode(packageOf(f.Function), f.File) {
			return fmt.Sprintf("%s:%d", path.Base(f.File), f.Line)
		}
	}
}

// reportOrphans tells mcheck sim the present result of orphaned and the changed variables, if it has asked.
func (r *simulation) reportOrphans() {
	if w := lockWatcher.Load(); w != nil && r.task != nil && r.task.Locks {
		r.report(Report{Kind: ReportOrphan, Text: w.orphaned()})
		r.net.reportShared()
	}
}
