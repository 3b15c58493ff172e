//go:build simnet_net

package simnet

import (
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	_ "unsafe" // for go:linkname
)

// This file answers the hooks of tests.go and process.go in package toolchain.

//go:linkname testingWrap testing.simWrap
var testingWrap func(func(*testing.T)) func(*testing.T)

//go:linkname testingWrapAll testing.simWrapAll
var testingWrapAll func(func(*testing.T)) func(*testing.T)

//go:linkname testingLeftOut testing.simLeftOut
var testingLeftOut func(subtest string)

//go:linkname testingAsserts testing.simAsserts
var testingAsserts func()

//go:linkname testingFails testing.simFails
var testingFails func(test string)

//go:linkname testingSkips testing.simSkips
var testingSkips func(test string)

//go:linkname testingEnds testing.simEnds
var testingEnds func(test string, panicked bool)

//go:linkname testingFailed testing.simFailed
func testingFailed(t *testing.T) bool

//go:linkname testingOrdinary testing.simOrdinary
var testingOrdinary bool

//go:linkname testingCompleted testing.simCompleted
var testingCompleted bool

//go:linkname testingDeadline testing.simDeadline
var testingDeadline time.Time

//go:linkname osExits os.simExits
var osExits func()

//go:linkname synctestWake testing/synctest.simWake
var synctestWake func() bool

//go:linkname synctestWait internal/synctest.Wait
func synctestWait()

//go:linkname runtimeLonger runtime.simLonger
var runtimeLonger int64

//go:linkname runtimeOverdue runtime.simOverdue
func runtimeOverdue() time.Duration

//go:linkname runtimeBrief runtime.simBriefTimers
func runtimeBrief() (longest time.Duration, pending bool)

//go:linkname runtimeCPUs runtime.simCPUs
var runtimeCPUs int

//go:linkname runtimePauses runtime.simPausesAlways
var runtimePauses bool

//go:linkname syncInOnce sync.simInOnce
var syncInOnce bool

//go:linkname runtimePoint runtime.simPoint
func runtimePoint(op uint8, pc uintptr)

//go:linkname runtimePanicking runtime.simPanicking
func runtimePanicking(anywhere bool) any

func init() {
	failsByPanic = func() bool { return failedInPanic.Load() && runtimePanicking(true) != nil }
	reportBlockedPanic = func() { reportPanic(runtimePanicking(true)) }
	diskPoint = func() { runtimePoint(atDisk, 0) }
	socketPoint = func() { runtimePoint(atSocket, 0) }
	overdue = runtimeOverdue
	briefTimers = runtimeBrief
	forbidLogs = setCompleted
	hasFailed = testingFailed
	simulatesCPUs = runtimeCPUs != 0
	switchInOnce = func(on bool) { syncInOnce = on }
	pauseAtTies = func(on bool) { runtimePauses = on }
	synctestWake = func() bool { return bubbleID() != 0 && current.Load().planned.Load().wakeStalled() }
	testingWrap, testingWrapAll = simulateIf(false), simulateIf(true)
	testingLeftOut = func(subtest string) { Report{Kind: ReportLeftOut, Text: subtest}.sendQuietly() }
	testingAsserts = Report{Kind: ReportAssertion}.sendQuietly
	testingSkips = func(test string) { Report{Kind: ReportBubbleSkips, Text: test}.sendQuietly() }
	testingFails, testingEnds = reportFailing, reportEnd
}

// reportEnd says that a test or subtest is over, which package testing prints only when its parent is too.
func reportEnd(test string, panicked bool) {
	hide(1)
	defer hide(-1)
	if panicked {
		Report{Kind: ReportPanicked, Text: test}.sendQuietly()
	} else {
		Report{Kind: ReportEnded, Text: test}.sendQuietly()
	}
}

var reportedFailing, failedInPanic atomic.Bool

// reportFailing names the first test that fails, and the program's call that makes it fail.
func reportFailing(test string) {
	reportCaller(test, func(f runtime.Frame) bool { return packageOf(f.Function) == "testing" })
}

// reportCaller sends the first ReportFailing, with the program's call of the frames that are inside.
func reportCaller(test string, inside func(runtime.Frame) bool) {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	if reportedFailing.Swap(true) {
		return
	}
	failedInPanic.Store(runtimePanicking(true) != nil)
	reportPanic(runtimePanicking(false))
	if f := failingCall(inside); f.File != "" {
		test += fmt.Sprintf("\n%s:%d", f.File, f.Line) + callerPlaces()
	}
	Report{Kind: ReportFailing, Text: test}.sendQuietly()
	reportPosthumous()
}

// reportPanic sends the value of a panic that is under way, unless that is nil. Go never prints it if a deferred call
// blocks or calls t.Fatal. No method of the program is called, since it may block too.
func reportPanic(value any) {
	if value == nil {
		return
	}
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	text := fmt.Sprintf("%T", value)
	switch pkg, _, _ := strings.Cut(strings.TrimPrefix(text, "*"), "."); {
	case pkg == "string", pkg == "runtime", pkg == "fmt", text == "*errors.errorString":
		text = fmt.Sprintf("%.200v", value)
	default:
		text = "a value of type " + text
	}
	Report{Kind: ReportPanicking, Text: text}.send()
}

// callerPlaces has a line for each call on the stack.
func callerPlaces() (lines string) {
	var stack [128]uintptr
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])]), true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		lines += fmt.Sprintf("\n%s:%d", f.File, f.Line)
	}
	return lines
}

// failingCall returns the program's call that has led to the frames that are inside. During a panic that is the one
// that has panicked. Assertions of testify count as their callers.
func failingCall(inside func(runtime.Frame) bool) (found runtime.Frame) {
	var stack [128]uintptr
	entered := false
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])]), true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch pkg := packageOf(f.Function); {
		case f.Function == "runtime.gopanic":
			found = runtime.Frame{}
		case inside(f):
			entered = true
		case entered && found.File == "" && ownCode(pkg, f.File) && !strings.Contains(pkg, "/stretchr/testify/"):
			found = f
		}
	}
	return found
}

// sendQuietly is send without a switch of goroutines. It does nothing under plain go test.
func (r Report) sendQuietly() {
	if assigned() != nil {
		quiet(1)
		defer quiet(-1)
		r.send()
	}
}

// simulateIf returns the wrapper of a test function, or with together set of the function that runs all of them.
func simulateIf(together bool) func(func(*testing.T)) func(*testing.T) {
	return func(f func(*testing.T)) func(*testing.T) {
		task := assigned()
		if together { // no test has begun
			testingOrdinary = task != nil
		}
		switch {
		case task == nil || !task.Ordinary || together && !task.Together:
			return f
		case together == task.Together:
			return func(t *testing.T) { process.serveOrdinary(t, f) }
		}
		return func(t *testing.T) { // one of several, each of which may have maxStalls
			quiet(1)
			current.Load().planned.Load().renew()
			quiet(-1)
			f(t)
		}
	}
}

// setCompleted needs no lock, since one goroutine runs at a time.
//
//go:norace
func setCompleted(on bool) { testingCompleted = on }

// serveOrdinary runs a test in the simulation that began with the process.
func (r *simulation) serveOrdinary(t *testing.T, f func(*testing.T)) {
	code := reflect.ValueOf(f).Pointer()
	switch first, again := served.LoadOrStore(t.Name(), code); {
	case again && first == code:
		Report{Kind: ReportUnsupported, Text: "TestMain runs it more than once"}.exit()
	case again:
		Report{Kind: ReportUnsupported, Text: "two tests have this name, as in a package and its _test package"}.exit()
	}
	Report{Kind: ReportBegin, Text: t.Name()}.send()
	current.Load().planned.Load().renew()
	r.first, _ = goroutineIDs()
	testingDeadline = time.Now().Add(2 * r.timeout) // a test that hangs is a deadlock before that
	r.run(t, func(t *testing.T) {
		r.nestBubbles()
		before := current.Load().started.Load()
		defer func() {
			if t.Skipped() && current.Load().started.Load() > before {
				r.report(Report{Kind: ReportConcurrent})
			}
		}()
		f(t)
	})
}

// wakeStalled ends the stalls that are under way, and reports whether there were any. They must not count as blocked
// for synctest.Wait.
func (d *disturbance) wakeStalled() (woken bool) {
	if d == nil {
		return false
	}
	d.net.mu.Lock()
	defer d.net.mu.Unlock()
	for _, timer := range d.asleep {
		if timer.Stop() {
			timer.Reset(0)
			woken = true
		}
	}
	d.asleep = nil
	return woken
}
