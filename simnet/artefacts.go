//go:build simnet_net

package simnet

import (
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
	_ "unsafe" // for go:linkname
)

// This file answers the hooks of artefacts.go in package toolchain. It keeps an ordinary test from failing because of
// the simulator's clock, allocations or goroutines.

//go:linkname osChild os.simChild
var osChild func(p *os.Process, running bool)

//go:linkname osChanges os.simChanges
var osChanges func(name string, entry bool, to ...string)

//go:linkname osSignals os.simSignals
var osSignals func()

//go:linkname osDates os.simDates
var osDates func(pc uintptr)

//go:linkname osReads os.simReads
var osReads func(name string)

//go:linkname runtimeMeasures runtime.simMeasures
var runtimeMeasures func(pc uintptr)

//go:linkname runtimeDumps runtime.simDumps
var runtimeDumps func(dump []byte) int

//go:linkname runtimeCounts runtime.simCounts
var runtimeCounts func() int

//go:linkname runtimeSignalled runtime.simSignalled
var runtimeSignalled bool

//go:linkname runtimeSingle runtime.simSingle
var runtimeSingle func()

//go:linkname runtimeCandid runtime.simCandid
var runtimeCandid bool

//go:linkname runtimeCollected runtime.simCollected
func runtimeCollected() bool

func init() {
	if bubbleID() != 0 { // the whole process is simulated
		osChild, runtimeMeasures, runtimeDumps = watchChild, refuseMeasuring, hideSimulator
		runtimeCounts = countGoroutines
		osSignals = func() { reportInexact("it sends a signal") }
		runtimeSingle = func() { reportInexact("it sets GOMAXPROCS to 1, with which Go runs goroutines in a fixed order") }
		showSimulator, collected = setCandid, runtimeCollected
		signalled = func() bool { return runtimeSignalled }
		osChanges, osDates, osReads = watchFile, watchDate, watchKernel
	} else if task := assigned(); task != nil && task.Journal != "" {
		osChanges, osDates = watchFile, watchDate
		osChild = func(*os.Process, bool) { reportLack("a child process") }
	}
}

// setCandid needs no lock, since one goroutine runs at a time.
//
//go:norace
func setCandid(on bool) { runtimeCandid = on }

// watchDate notes that the program's own code reads the time of a file.
func watchDate(pc uintptr) {
	hide(1)
	defer hide(-1)
	if caller, _ := runtime.CallersFrames([]uintptr{pc}).Next(); ownCode(packageOf(caller.Function), caller.File) {
		reportInexact("it reads the time of a file, which follows the real clock")
		reportLack("the time of a real file")
	}
}

// watchKernel notes that a test reads what the kernel knows of the process or the machine. Many libraries do so when
// they are initialized, which says nothing about a test.
func watchKernel(name string) {
	if !strings.HasPrefix(name, "/proc/") && !strings.HasPrefix(name, "/sys/") && !strings.HasPrefix(name, "/dev/fd") {
		return
	}
	test, _, _ := strings.Cut(assigned().Test, " ") // the name of a Mixed test goes on
	if assigned().Together {
		test = ""
	}
	if _, begun := served.Load(test); begun {
		reportInexact("it reads " + name + ", which describes the real machine")
	}
}

// children has the processes that have been started and not waited for.
var children sync.Map

// watchChild refuses the run if the clock advances while a child process runs. No real time has passed for the child,
// so it would miss any timeout. The clock stands still while a goroutine waits for the child or reads its output.
func watchChild(p *os.Process, running bool) {
	hide(1)
	defer hide(-1)
	if !running {
		children.Delete(p)
		return
	}
	children.Store(p, true)
	leavesTraces.Store(true)
	reportWrites()
	Report{Kind: ReportChild}.send()
	reportInexact("it starts a child process, which sees the real machine")
	defer returnTo(leaveNested())
	quiet(1) // the timer is not the test's
	defer quiet(-1)
	time.AfterFunc(time.Nanosecond, func() {
		if _, running := children.Load(p); running { // the test goes on to its cleanup
			Report{Kind: ReportUnsupported, Text: "simulated time would pass while its child process runs"}.send()
			time.AfterFunc(time.Minute, func() { _ = p.Kill() }) // in case it does not get there
		}
	})
}

// refuseMeasuring ends the run if the test itself reads the statistics of the allocator. A library may do so for its
// metrics, which only makes a failure doubtful.
func refuseMeasuring(pc uintptr) {
	caller, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	if caller.Function == "testing.AllocsPerRun" || strings.HasSuffix(caller.File, "_test.go") {
		Report{Kind: ReportUnsupported, Text: "it measures memory, which the simulator allocates too"}.exit()
	}
	reportInexact("it reads statistics of the runtime, which describe the simulator")
}

// countGoroutines is runtime.NumGoroutine without the simulator's goroutines.
func countGoroutines() int { return 1 + len(slices.DeleteFunc(allGoroutines()[1:], isSimulator)) }
