package lab

import (
	"fmt"
	"slices"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// explainDeadlock adds the operations on the lock of a deadlock to the run, and makes them the cause of a stall so that
// Story shows them. The run then ends with the wait. It does nothing unless the locks were traced.
func (f *Failure) explainDeadlock() {
	if len(f.Deadlocks) == 0 || len(f.Verdict.Violations) > 0 || len(f.Locked) == 0 {
		return
	}
	d := f.Deadlocks[0]
	end := max(d.Taken, d.Began)
	if min(d.Taken, d.Began) == 0 || end > len(f.Run) {
		return
	}
	node := d.Node
	if node == simnet.NoNode { // the function of a timer
		node = f.Run[end-1].Node
	}
	// The holder may still answer a request in the moment in which it acquires the lock.
	for end < len(f.Run) && f.Run[end].At == f.Run[d.Taken-1].At {
		end++
	}
	step := func(at int, frames []Frame, format string) simnet.Event {
		return simnet.Event{
			At: f.Run[at-1].At, Kind: simnet.Effect, Node: node, Name: "Lock",
			Text: fmt.Sprintf(format, node), Site: places(frames),
		}
	}
	taken := step(d.Taken, f.Locked, "s%d acquires the lock")
	held := step(end, nil, "a function of s%d has returned without releasing the lock")
	if f.HolderSends {
		held = step(end, f.Holds, "s%d is blocked sending on a channel while it holds the lock")
	} else if len(f.Holds) > 0 {
		held = step(end, f.Holds, "s%d is blocked while it holds the lock")
	}
	waits := step(end, f.Wants, "s%d waits for the lock forever")
	run := slices.Concat(f.Run[:d.Taken], []simnet.Event{taken}, f.Run[d.Taken:end], []simnet.Event{held, waits})

	because := append(lastActs(run[:d.Taken], node, 0, stepsBeforeLock), d.Taken, len(run)-2)
	because = append(because, lastActs(run, node, d.Taken, stepsWithLock)...)
	f.Run, f.Verdict.Stall = run, &figure2.Finding{
		Mistake: figure2.Mistake{Name: "Deadlock freedom", Rule: "a goroutine that waits for a lock acquires it"},
		Text:    fmt.Sprintf("s%d waits for a lock that is never released", node),
		At:      len(run) - 1, Because: because,
	}
}

// quoteDeadlock quotes the send at which the holder of the lock is blocked, or else the line that acquired the lock.
func (p *Program) quoteDeadlock(f *Failure) []Quote {
	if f.HolderSends && len(f.Holds) > 0 {
		return p.quote("the holder of the lock is blocked", places(f.Holds))
	}
	return p.quote("the lock is acquired", places(f.Locked))
}

// The trace of a deadlock shows so many messages and effects of the server before and after it acquires the lock.
const stepsBeforeLock, stepsWithLock = 3, 4

// lastActs returns the indexes of the last n messages and effects of a server, from an index on.
func lastActs(run []simnet.Event, node, from, n int) (acts []int) {
	for at := len(run) - 1; at >= from && len(acts) < n; at-- {
		switch e := run[at]; e.Value.(type) {
		case figure2.Variables, figure2.TimerSet, figure2.Persisted, simnet.Step, nil:
		default:
			if e.Node == node && e.Kind != simnet.Lost && e.Kind != simnet.ReplyLost {
				acts = append(acts, at)
			}
		}
	}
	return acts
}
