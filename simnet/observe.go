//go:build simnet_net

package simnet

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"unsafe"
	"weak"
)

// This file answers the hooks of observe.go in package toolchain.

//go:linkname osOpens os.simOpens
var osOpens func(name string)

//go:linkname osPrints os.simPrints
var osPrints func(text string)

//go:linkname osEnds os.simEnds
var osEnds func()

//go:linkname osOpened os.simOpened
var osOpened func(*os.File)

//go:linkname osNode os.simNode
var osNode func() (host string, pid int)

//go:linkname runtimePanics runtime.simPanics
var runtimePanics func(value any)

//go:linkname runtimeVariables runtime.simVariables
var runtimeVariables []variable

//go:linkname runtimeObject runtime.simObject
func runtimeObject(address uintptr) []byte

//go:linkname runtimeClosed runtime.simClosed
func runtimeClosed(channel unsafe.Pointer) *uint32

//go:linkname runtimeResumes runtime.simResumes
var runtimeResumes func()

//go:linkname runtimeQueues runtime.simQueues
var runtimeQueues func(semaphore *uint32) *uint32

//go:linkname runtimeStartTicking runtime.simStartTicking
func runtimeStartTicking(shift int64, ticks func() bool)

//go:linkname runtimeSwapTimers runtime.simSwapTimers
func runtimeSwapTimers(value int32) int32

//go:linkname runtimeShowWaits runtime.simShowWaits
var runtimeShowWaits bool

//go:linkname runtimeExact runtime.simExact
func runtimeExact(delta int)

func init() {
	showWaits = func() { runtimeShowWaits = true }
	if assigned() == nil {
		return
	}
	var logging atomic.Pointer[simulation] // other goroutines are running when it is set
	watchNodes = func(r *simulation) {
		if r.task.Logs {
			logging.Store(r)
		}
	}
	variables = func() []variable { return runtimeVariables }
	heapObject, closedFlag = runtimeObject, runtimeClosed
	onResume = func(f func()) { runtimeResumes = f }
	onQueue = func(f func(*uint32) *uint32) { runtimeQueues = f }
	startTicking = func() { runtimeStartTicking(assigned().shift(), programUsesClock) }
	allowOldTimers = func() { runtimeSwapTimers(0) } // package time has its own copy of the setting
	var files realWrites
	osOpens, expectCrashes = files.opens, files.expectCrashes
	osEnds, osNode, osOpened = nodeExits, nodeIdentity, nodeOpens
	runtimePanics = func(value any) { stopIfCrashed("has panicked: ", value) }
	aboutToPanic = runtimePanics
	osPrints = func(text string) { logging.Load().prints(text) }
}

// runningNode returns the node of the caller, or nil if r is nil. Unlike Network.Running it takes no lock.
func (r *simulation) runningNode() *Node {
	if p := (*Node)(owner()); p != nil && r != nil && p.net == r.net {
		return p
	}
	return nil
}

// nodeIdentity returns zero values outside a node. The process ID is above those of Linux, so no signal reaches it.
func nodeIdentity() (host string, pid int) {
	if p := (*Node)(owner()); p != nil {
		return fmt.Sprint("s", p.id), 5_000_000 + p.life
	}
	return "", 0
}

// nodeOpens remembers a real file of a node. The pointer is weak, so that a forgotten file is still closed.
func nodeOpens(f *os.File) {
	hide(1)
	defer hide(-1)
	if p := (*Node)(owner()); p != nil {
		p.files = append(p.files, weak.Make(f))
	}
}

// nodeExits precedes os.Exit.
func nodeExits() {
	if stopIfCrashed("has called os.Exit"); owner() != nil {
		reportCaller("", onBehalf)
	}
}

var warnedOfEnd atomic.Bool

// stopIfCrashed keeps a goroutine of a crashed node from ending the process. A real crash would have ended it before.
func stopIfCrashed(what ...any) {
	p := (*Node)(owner())
	if p == nil || p.Up() {
		return
	}
	if !warnedOfEnd.Swap(true) {
		text, _, _ := strings.Cut(fmt.Sprint(what...), "\n")
		text = fmt.Sprintf("after its crash, s%d %s; the goroutine was stopped", p.id, text)
		Report{Kind: ReportNote, Text: text}.sendQuietly()
	}
	p.stop()
}

// reportPosthumous tells mcheck sim if the caller belongs to a crashed node, and is not the test in Node.Do.
func reportPosthumous() {
	if p := (*Node)(owner()); p != nil && !p.Up() && !bytes.Contains(debug.Stack(), []byte("\ntesting.tRunner(")) {
		Report{Kind: ReportPosthumous, Text: fmt.Sprint("s", p.id)}.send()
	}
}

// realWrites warns of the first real file that a node opens for writing, once nodes are known to crash.
type realWrites struct {
	first           atomic.Pointer[string]
	crashes, warned atomic.Bool
}

func (w *realWrites) opens(name string) {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	if owner() != nil && name != os.DevNull {
		w.first.CompareAndSwap(nil, &name)
		w.warn()
	}
}

func (w *realWrites) expectCrashes() {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	w.crashes.Store(true)
	w.warn()
}

func (w *realWrites) warn() {
	if name := w.first.Load(); name != nil && w.crashes.Load() && !w.warned.Swap(true) {
		Report{Kind: ReportNote, Text: WritesRealFile + (*name)[strings.LastIndexAny(*name, `/\`)+1:] +
			", which a crash does not affect; use Node.Disk to test recovery"}.send()
	}
}

// prints turns what a node writes to standard output or standard error into events, apart from the indented messages
// of package testing and the simulator's own reports.
func (r *simulation) prints(text string) {
	p := r.runningNode()
	if p == nil || strings.HasPrefix(text, ReportMark) || strings.HasPrefix(text, "    ") ||
		strings.HasPrefix(text, "=== ") || !r.mu.TryLock() {
		return
	}
	defer r.mu.Unlock()
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			r.unsent = append(r.unsent, Event{At: r.now(), Kind: Logged, Node: p.id, Text: line})
		}
	}
	if r.task.AllEvents {
		r.sendEvents()
	}
}

// programUsesClock reports whether package time has been called by other code than the simulator.
func programUsesClock() bool {
	hide(1)
	defer hide(-1)
	quiet(1)
	defer quiet(-1)
	var stack [16]uintptr
	inTime := false
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])]), true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if pkg := packageOf(f.Function); pkg == "time" {
			inTime = true
		} else if inTime {
			return pkg != reflect.TypeFor[site]().PkgPath() || ownCode(pkg, f.File)
		}
	}
	return false
}
