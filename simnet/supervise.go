package simnet

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// supervise ends a run that has failed or takes too long, and shows mcheck sim that simulated time advances. It returns
// when done is closed.
func (r *simulation) supervise(done <-chan struct{}) {
	quiet(1) // marks the goroutine as the simulator's
	hide(1)
	for {
		now, limit := r.now(), time.Duration(r.limit.Load())
		if r.ended.Load() {
			limit = now + time.Hour
		} else if now >= limit && confirming() {
			r.confirmDeadlock()
			return
		} else if now >= limit {
			if r.task != nil && r.task.Plan == nil { // not while shrinking, which makes hundreds of runs
				r.pause()
			}
			if r.task != nil {
				reportBlockedPanic()
			}
			r.failWithGoroutines(ReportDeadlock)
		}
		r.checkBusyLoops()
		r.reportOrphans()
		step := min(max(100*time.Millisecond, now/50), 5*time.Second)
		if r.ordinary() && r.ended.Load() {
			step = max(step, min(now/2, 5*time.Second))
		}
		next := min(now+step, limit)
		r.report(Report{Kind: ReportBeat, At: next})
		select {
		case <-done:
			return
		case <-time.After(next - now):
		}
		r.stopIfFailed()
	}
}

// realPause returns a function that waits for a moment of real time, once, in a bubble. Call realPause outside it.
//
// An hour of simulated time passes at once, so a test that waits for a goroutine outside the bubble looks deadlocked.
// The pause lets that goroutine answer, upon which the runtime names the real problem.
func realPause() (pause, stop func()) {
	begin, end := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(end)
		if _, ok := <-begin; ok {
			for range 10 { // in parts, so that other goroutines run even if the process is suspended for all of the time
				time.Sleep(10 * time.Millisecond)
			}
		}
	}()
	return func() { begin <- struct{}{}; <-end }, func() { close(begin) }
}

// maxBusy is the simulated time that a test may spend in busy loops. Each second of it takes many iterations, so the
// Timeout would be reached only after a long time.
const maxBusy = 2 * time.Minute

// maxBusyOrdinary is maxBusy for an ordinary test. A stress test looks like a busy loop until it ends, and this lets it
// pass one place 60 million times.
const maxBusyOrdinary = 50 * time.Minute

func (r *simulation) ordinary() bool { return r.task != nil && r.task.Ordinary }

func (r *simulation) checkBusyLoops() {
	most := maxBusy
	if r.ordinary() {
		most = maxBusyOrdinary
	}
	if !scheduled || r.ended.Load() || time.Duration(current.Load().busy.Load()) < most {
		return
	}
	time.Sleep(time.Nanosecond) // until the loops are asleep
	idle := func(traceback string) bool { return !strings.Contains(traceback, "simnet.(*scheduler).rest(") }
	if busy := slices.DeleteFunc(otherGoroutines(), idle); len(busy) > 0 {
		r.fail(ReportSpin, strings.Join(busy, "\n\n"))
	}
}

// leavesTraces is set once an ordinary test has started a child process.
// leavesTraces is set when a test starts a child process, or changes a file outside the copy of its module.
var leavesTraces atomic.Bool

// hasFailed is replaced by a function that the race detector does not see, since the test may have ended.
var hasFailed = (*testing.T).Failed

// failsByPanic reports whether the first failure has come during a panic that is still under way. If that ends the
// process, it is the cause.
var failsByPanic = func() bool { return false }

// reportBlockedPanic sends a ReportPanicking if a panic is under way.
var reportBlockedPanic = func() {}

// stopIfFailed ends the process of mcheck sim at the first failure, so that the story ends there. A test whose
// changes to real files may stay only reports it, and goes on to clean up.
func (r *simulation) stopIfFailed() {
	if r.task == nil || r.t == nil || r.finishing.Load() || !hasFailed(r.t) || failsByPanic() {
		return
	}
	r.reportOrphans()
	var dump []string
	if r.task.Logs && r.clustered {
		showWaits()
		dump = otherGoroutines()
	}
	goroutines := strings.Join(dump, "\n\n")
	if r.ordinary() && !leavesTraces.Load() || !reportedWrite.Load() {
		r.fail(ReportFailed, goroutines)
	}
	r.finishing.Store(true)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sendEvents()
	Report{Kind: ReportFailed, At: r.now(), Text: goroutines}.send()
}

// fail ends a run. It returns only under plain go test, and only after a leak.
func (r *simulation) fail(kind ReportKind, goroutines string) {
	switch {
	case r.task != nil:
		reportOutsiders()
		r.mu.Lock() // never unlocked, so that nothing else is reported
		r.sendEvents()
		Report{Kind: kind, At: r.now(), Text: goroutines}.exit()
	case kind != ReportLeak:
		panic(fmt.Sprintf("simnet: %s has not returned after %v of simulated time\n\n%s", r.t.Name(), r.now(), goroutines))
	default:
		r.t.Errorf("simnet: goroutines are left after the test has returned; if that is intended, "+
			"pass simnet.AllowLeaks() to simnet.Test\n\n%s", goroutines)
	}
}

// failWithGoroutines ends a run with a dump of its goroutines, first those that the test has started.
func (r *simulation) failWithGoroutines(kind ReportKind) {
	own, earlier := r.byOrigin(otherGoroutines())
	r.fail(kind, strings.Join(append(own, earlier...), "\n\n"))
}

// awaitIdle is synctest.Wait, which an ordinary test may call only in a bubble of its own.
var awaitIdle = synctest.Wait

// checkLeaks gives the goroutines of the test ten minutes to exit. An ordinary test has lingered before.
func (r *simulation) checkLeaks() {
	var left []string
	var fired func(traceback string) bool
	waits := []time.Duration{0}
	if !r.ordinary() {
		waits = append(waits, time.Second, 9*time.Second, 50*time.Second, 9*time.Minute)
	}
	for _, wait := range waits {
		if wait == time.Second {
			r.report(Report{Kind: ReportOutlasted})
		}
		time.Sleep(wait)
		awaitIdle()
		if left, _ = r.byOrigin(slices.DeleteFunc(otherGoroutines(), leftByCrash)); fired == nil {
			fired = firedAfter(left)
		}
		if left = slices.DeleteFunc(left, fired); len(left) == 0 {
			return
		}
	}
	r.fail(ReportLeak, strings.Join(left, "\n\n"))
}

// firedAfter returns a function that reports whether a goroutine is that of a timer, and is not among those that a test
// has left. The timer has then fired only because they have kept the clock running.
func firedAfter(left []string) func(traceback string) bool {
	known := map[string]bool{}
	name := func(traceback string) string {
		before, _, _ := strings.Cut(traceback, " [")
		return before
	}
	for _, g := range left {
		known[name(g)] = true
	}
	return func(g string) bool { return !known[name(g)] && strings.Contains(g, "\ncreated by time.goFunc") }
}

// byOrigin separates the tracebacks of the goroutines that were started before the test.
func (r *simulation) byOrigin(tracebacks []string) (own, earlier []string) {
	for _, g := range tracebacks {
		var number uint64
		if _, err := fmt.Sscanf(g, "goroutine %d", &number); err == nil && number < r.first {
			earlier = append(earlier, g)
		} else {
			own = append(own, g)
		}
	}
	return own, earlier
}

// allGoroutines returns the tracebacks of the process, the caller's first.
func allGoroutines() []string {
	showSimulator(true)
	defer showSimulator(false)
	var dump []byte
	for size := 64 << 10; len(dump) == cap(dump); size *= 4 {
		dump = make([]byte, size)
		dump = dump[:runtime.Stack(dump, true)]
	}
	return strings.Split(strings.TrimSpace(string(dump)), "\n\n")
}

// otherGoroutines returns the tracebacks of the test's goroutines in the caller's simulation, except the caller.
func otherGoroutines() (tracebacks []string) {
	all := allGoroutines()
	whole := ordinaryProcess() // every bubble is part of the simulation
	for _, g := range all[1:] {
		ours := strings.Contains(g, "\ntesting/synctest.") || strings.Contains(g, "simnet.(*simulation).supervise(") ||
			strings.Contains(g, "\ntesting.(*M).Run(") || strings.Contains(g, "\ntesting.runTests.func1(")
		if (bubbleOf(g) == bubbleOf(all[0]) || whole && bubbleOf(g) != "") && !ours {
			tracebacks = append(tracebacks, g)
		}
	}
	return tracebacks
}

// bubbleOf returns the number of the bubble that the first line of a traceback names, or "".
func bubbleOf(traceback string) string {
	header, _, _ := strings.Cut(traceback, "\n")
	_, rest, _ := strings.Cut(header, "synctest bubble ")
	return rest[:len(rest)-len(strings.TrimLeft(rest, "0123456789"))]
}

func (r *simulation) report(report Report) {
	if r.task != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		report.send()
	}
}

// observe keeps an event for mcheck sim. Stalls are also reported as steps, at once.
func (r *simulation) observe(e Event) {
	if _, hidden := e.Value.(Annotation); hidden || r.task == nil {
		return
	}
	r.stopIfFailed() // before this event
	r.mu.Lock()
	defer r.mu.Unlock()
	if step, ok := e.Value.(Step); ok && e.Kind == Stalled {
		Report{Kind: ReportStep, At: e.At, Step: &step}.send()
		e.Text, e.Value = "", nil
		if step.Turns == 0 {
			e.Text = "for " + step.For.String()
		} else {
			number, _ := goroutineIDs()
			e.Call = int(number)
		}
	}
	if !r.task.NoEvents {
		r.unsent = append(r.unsent, e)
		r.limitTraffic(e)
	}
	if r.task.AllEvents {
		r.sendEvents()
	}
}

// sendEvents reports the events that have not been reported. The caller holds r.mu.
func (r *simulation) sendEvents() {
	quiet(1) // String methods must not stall
	defer quiet(-1)
	for _, e := range r.unsent {
		if e.Text == "" && e.Value != nil {
			e.Text = fmt.Sprintf("%.200s", fmt.Sprintf("%+v", e.Value))
		}
		e.Value = nil
		Report{Kind: ReportEvent, At: e.At, Event: &e}.send()
	}
	r.unsent, r.traffic = nil, 0
}
