//go:build simnet_net

package simnet

import (
	"os"
	"runtime"
	"testing"
	"time"
	_ "unsafe" // for go:linkname
)

// This file answers the hooks of tests.go and process.go in package toolchain.

//go:linkname testingWrap testing.simWrap
var testingWrap func(func(*testing.T)) func(*testing.T)

//go:linkname testingOrdinary testing.simOrdinary
var testingOrdinary bool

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

//go:linkname runtimeProcs runtime.simProcs
var runtimeProcs int

//go:linkname runtimeCPUs runtime.simCPUs
var runtimeCPUs int

//go:linkname syncInOnce sync.simInOnce
var syncInOnce bool

func init() {
	setProcessors = func(n int) { runtimeProcs, runtimeCPUs = n, n }
	switchInOnce = func(on bool) { syncInOnce = on }
	synctestWake = func() bool { return bubbleID() != 0 && current.Load().planned.Load().wakeStalled() }
	testingWrap = func(f func(*testing.T)) func(*testing.T) {
		task := assigned()
		testingOrdinary = task != nil
		if task == nil || !task.Ordinary {
			return f
		}
		return func(t *testing.T) { process.serveOrdinary(t, f) }
	}
	if bubbleID() != 0 { // the whole process is simulated
		if date := assigned().Confirm; !date.IsZero() {
			time.Sleep(time.Until(date))
		}
		current.Store(&scheduler{sites: map[*site]*visits{}})
		setHook(atPoint)
		awaitIdle = synctestWait
		runtimeExact(1) // the times of stalls count from here
		processNet = New(assigned().Seed, Conditions{})
		runtimeExact(-1)
		runtimeLonger = int64(assigned().Longer)
		// A test may start its own binary, which then runs as it does under go test.
		for _, name := range []string{TaskVariable, "MCHECK_SIM_PROCESS", "MCHECK_SIM_DAYS", "GOMAXPROCS"} {
			_ = os.Unsetenv(name)
		}
		process = beginProcess(assigned())
	}
}

// processNet is the network of an ordinary test, and of the servers that were started before it.
var processNet *Network

// process is the simulation of an ordinary test. It includes the initialization of packages, and TestMain.
var process *simulation

func beginProcess(task *Task) *simulation {
	s := settings{timeout: time.Hour, allowLeaks: !task.Leaks, maxStall: task.MaxStall, switches: task.MaxStall == 0}
	r := &simulation{settings: s, seed: task.Seed, task: task, pause: func() {}}
	r.begin(processNet)
	osExits = func() { // a goroutine that is left may still run, and panics if it logs
		r.endStalls()
		for range maxTurns {
			runtime.Gosched()
		}
	}
	return r
}

// serveOrdinary runs a test in the simulation that began with the process.
func (r *simulation) serveOrdinary(t *testing.T, f func(*testing.T)) {
	if _, again := served.LoadOrStore(t.Name(), true); again {
		Report{Kind: ReportUnsupported, Text: "TestMain runs it more than once"}.exit()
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

// renew keeps the stalls so far from counting against maxStalls.
func (d *disturbance) renew() {
	d.net.mu.Lock()
	defer d.net.mu.Unlock()
	d.drawn = 0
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
