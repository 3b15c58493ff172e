package inside

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"sync/atomic"

	"github.com/mcheck/mcheck/simnet"
)

// A panic or log.Fatal ends a random run, but not its process: the events before it are judged, and shrinking goes on.
// Where that is not possible, as after os.Exit, the process ends and mcheck reads its last words.

// A halt is the early end of a run.
type halt struct {
	words  string // what the process would have printed
	events int    // how many came before
	node   int    // whose code was running, or simnet.NoNode
}

var (
	catching  atomic.Bool          // a panic ends only the run
	halted    atomic.Pointer[halt] // of the present run
	firstHalt atomic.Pointer[halt] // of the runs since the last report
)

// haltRun ends the present run. It reports whether the calling goroutine executes the plan, and so must go on.
func haltRun(message string) (executesPlan bool) {
	n, stack := present.Load(), string(debug.Stack())
	h := &halt{words: "\n" + message + "\n\n" + stack, events: len(n.Events()), node: simnet.NoNode}
	if node := n.Running(); node != nil {
		h.node = node.ID()
	}
	if halted.CompareAndSwap(nil, h) {
		firstHalt.CompareAndSwap(nil, h)
	}
	return strings.Contains(stack, "simnet.(*Plan).run(")
}

// Catch is deferred by the lab's functions with which a goroutine may begin.
func Catch() {
	if !catching.Load() {
		return
	}
	if v := recover(); v != nil {
		if haltRun(fmt.Sprint("panic: ", v)) {
			panic(v)
		}
		select {}
	}
}

// nodePanicked is simnet.Network.Panicked.
func nodePanicked() {
	if !catching.Load() {
		fatal("panic")
		return
	}
	text, run := "in a server that has crashed", present.Load().Events() // which records nothing
	if last := run[len(run)-1]; last.Kind == simnet.Panicked {
		text = last.Text
	}
	if !haltRun("panic: " + text) {
		select {}
	}
}

// haltLogger ends the run from within log.Fatal. The goroutine unwinds, because it holds the lock of the logger.
func haltLogger(message string) {
	if haltRun(message) {
		panic(message)
	}
	runtime.Goexit()
}

// unlessHalted returns a function that calls f only while the run goes on, and survives a halt in it.
func unlessHalted[T any](f func(T)) func(T) {
	return func(x T) {
		if halted.Load() != nil {
			return
		}
		defer func() {
			if halted.Load() != nil {
				_ = recover()
			}
		}()
		f(x)
	}
}

// untilHalt returns the events of the present run that count.
func untilHalt(run []simnet.Event) []simnet.Event {
	h := halted.Load()
	if h == nil {
		return run
	}
	deadlocks, run = nil, run[:h.events]
	if last := len(run) - 1; run[last].Kind == simnet.Panicked {
		return run[:last]
	}
	return run
}
