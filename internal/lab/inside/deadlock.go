package inside

import (
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// inVain is longer than the network of a plan delays any call.
const inVain = 5 * time.Second

// deadlocks are those at the end of the present run.
var deadlocks []task.Deadlock

// shrinking says that deadlocks need no tracebacks, which take longer with each run that leaves goroutines behind.
var shrinking bool

// lastingDeadlocks looks for deadlocks that remain when the network is whole again: before that, a goroutine that
// holds a lock may only be repeating a call until it succeeds.
func lastingDeadlocks(n *simnet.Network, nodes int) []task.Deadlock {
	found := findDeadlocks(inVain)
	if len(found) == 0 {
		return nil
	}
	for a := range nodes {
		for b := range nodes {
			n.Join(a, b)
		}
	}
	time.Sleep(2 * inVain)
	return findDeadlocks(inVain)
}

// findDeadlocks looks for goroutines that wait for a lock in vain. Those of crashed servers do not count, since
// crashed servers hold their locks for ever.
func findDeadlocks(long time.Duration) []task.Deadlock {
	waits := lockWaits(long)
	if len(waits) == 0 {
		return nil
	}
	stack := map[string]string{} // by goroutine number; a deadlock gathers thousands of handlers
	if !shrinking {
		for _, s := range stacks() {
			id, _, _ := strings.Cut(strings.TrimPrefix(s, "goroutine "), " ")
			stack[id] = s
		}
	}
	var found []task.Deadlock
	for _, w := range waits {
		found = append(found, task.Deadlock{
			Wants: stack[fmt.Sprint(w.Waiter)], Holds: stack[fmt.Sprint(w.Holder)], Locked: traceback(w.Locked),
			Node: max(w.Began.Node, w.Taken.Node), Taken: w.Taken.Events, Began: w.Began.Events,
		})
	}
	// While the service waits for a lock, it does not read applyCh. Holders of other locks may only be waiting for that.
	if i := slices.IndexFunc(found, func(d task.Deadlock) bool { return serviceCall.MatchString(d.Wants) }); i > 0 {
		found[0], found[i] = found[i], found[0]
	}
	return found
}

// serviceCall matches the traceback of a service that calls its server between two messages on applyCh.
var serviceCall = regexp.MustCompile(`\)\.(CondInstall)?Snapshot\(`)

// stacks are the tracebacks of all goroutines.
func stacks() []string {
	b := make([]byte, 8<<20)
	return strings.Split(string(b[:runtime.Stack(b, true)]), "\n\n")
}
