package simnet

import (
	"fmt"
	"hash/fnv"
	"net/url"
	"path"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

// A PointPolicy restricts where goroutines yield and stall. They never do in mcheck, and in the standard library
// only while a context is cancelled and at a few operations of ordinary tests.
type PointPolicy struct {
	// Exempt, if set, reports whether the code of a function in a file is left alone. It is called once for each place.
	Exempt func(function, file string) bool

	// NodesOnly leaves goroutines unstalled that do not belong to a node.
	NodesOnly bool

	// Patience, if positive, is how often one place may be passed in one instant before the goroutine sleeps for a
	// millisecond, so that a busy loop does not stop the clock. By default it is 20,000, and after a few consecutive
	// sleeps they grow longer, up to a second.
	Patience int
}

var policy PointPolicy

// SetPointPolicy sets the policy of the process. Call it before the first simulation.
func SetPointPolicy(p PointPolicy) { policy = p }

// operations has the names of the points at which the runtime calls the hook, in the runtime's order.
var operations = []string{
	"before send", "before receive", "after receive", "before select", "after select", "before close",
	"before Lock", "after Unlock", "after go", "at Gosched", "after send",
	"before an atomic operation", "before a sync.Map operation", "before a sync.Cond operation",
	"before a context operation", "before a sync.WaitGroup operation", "before cancel", "before Unlock", "before TryLock",
	"before cancelling a derived context", "before a write", "before an HTTP handler", "before a call of package os",
	"before Once.Do", "before a timer operation", "before removing a directory", "before a socket operation",
	"before len of a channel", "at its start", "after the operation", "before a channel operation",
	"before time.Now", "before a method of testing.T", "before a system call", "at its end", "before a disk operation",
	"before a setting of the process", "before setting a finalizer", "before a call of the runtime",
	"between two pages of a write", "before the cleanup that is asked for",
}

// firstFine is the first of the operations at which only Plan.Switches gives a Cluster stalls, which they dilute.
const firstFine = 11

// Operations that need special treatment.
const (
	atSelect    = 3
	atLocking   = 6
	atUnlocked  = 7
	atStarted   = 8
	atSent      = 10
	atAtomic    = 11
	atMap       = 12
	atGroup     = 15
	atUnlocking = 17
	atChildren  = 19
	atWrite     = 20
	atHandler   = 21
	atFile      = 22
	atOnce      = 23
	atRemove    = 25
	atSocket    = 26
	atBegin     = 28
	atSignal    = 29
	atNow       = 31
	atTesting   = 32
	atDisk      = 35
	atFinalizer = 37
	atPage      = 39
	atCleanup   = 40
)

// These are set by the files with the build tag simnet_net, if the standard library has the hooks.
var (
	showWaits      = func() {}    // tracebacks say for how long a goroutine has been blocked
	aboutToPanic   = func(any) {} // may block forever
	watchNodes     = func(*simulation) {}
	startTicking   = func() {} // see Task.Today
	allowOldTimers = func() {} // lets a bubble begin with the timers of a module before Go 1.23
	expectCrashes  = func() {}

	simulatesCPUs bool            // mcheck sim has set what GOMAXPROCS and NumCPU return
	forbidLogs    = func(bool) {} // whether t.Log panics, as it does after go test has completed the test
	switchInOnce  = func(bool) {} // whether there are points inside sync.Once.Do
	pauseAtTies   = func(bool) {} // whether goroutines may run between any two timers of one instant

	diskPoint     = func() {}                    // is a point for the caller of a Disk
	socketPoint   = func() {}                    // is one for the caller of package net
	collected     = func() bool { return false } // the garbage collector has run of its own accord
	signalled     = func() bool { return false } // the process has got a signal that it asked for
	showSimulator = func(bool) {}                // whether runtime.Stack shows the simulator's goroutines and bubble

	nested       = func() bool { return false } // the caller is in an ordinary test's own call of synctest.Test
	nestedRounds = func() uint64 { return 0 }   // changes when the clock of such a call advances
)

// A site is an operation in the source of the program at which goroutines may yield or stall.
type site struct {
	place string // import path, file name and line, which are the same on every machine
	op    string
	file  string // with directory and line
	hash  uint64

	inCall bool // the operation is within a function that the line calls
}

// name describes the operation for a story.
func (s *site) name() string {
	if s.inCall {
		return s.op + " within the call"
	}
	return s.op
}

// Only the hook uses these caches.
var (
	sitesByPC   = map[uint64]*site{} // nil for code that is left alone
	sitesByName = map[string]*site{} // inlining gives a site several addresses
)

// siteAt returns the site of an operation that returns to pc, or nil.
func siteAt(op uint8, pc uintptr) *site {
	alone := false // the goroutine runs nothing but the standard library
	switch {
	case op >= atWrite && op != atBegin && op != atDisk && !allPoints():
		return nil
	case op == atChildren: // package testing holds no lock while it calls a cleanup function
		pc, alone = callerOf(func(f runtime.Frame) bool { return onBehalf(f) || packageOf(f.Function) == "testing" })
	case op == atFile || op == atPage || op == atDisk:
		pc, _ = callerOf(func(f runtime.Frame) bool { return onBehalf(f) || inDisk(f) })
	case op == atMap && pc == 0:
		pc, _ = callerOf(onBehalf)
	case op == atSocket:
		pc, alone = callerOf(onBehalf)
	}
	s := siteOf(op, pc, alone)
	if s == delegated {
		pc, _ = callerOf(onBehalf)
		if s = siteOf(op, pc, false); s == delegated {
			return nil
		} else if s != nil && s != methodValue {
			s.inCall = true
		}
	}
	if s == methodValue {
		pc, _ = callerOf(synchronizes)
		if s = siteOf(op, pc, false); s == methodValue || s == delegated {
			return nil
		}
	}
	return s
}

// methodValue stands for a function that only passes a call on, such as that of the value mu.Lock or of mu.RLocker().
// Its caller has the site.
var methodValue = new(site)

func passesOn(op uint8, f runtime.Frame) bool {
	wrapper := f.File == "<autogenerated>" || strings.HasSuffix(f.Function, "-fm") ||
		strings.HasPrefix(f.Function, "sync.(*rlocker).") || op == atOnce && inOnceFunc(f) || inHelper(f) ||
		op == atStarted && f.Function == "sync.(*WaitGroup).Go" || f.Function == "runtime.deferreturn"
	return wrapper && op != atBegin // which has no caller
}

// delegated stands for code of the standard library that keeps shared values for its caller, which has the site.
var delegated = new(site)

// delegates reports whether an operation in a frame reads or writes such a value.
func delegates(op uint8, f runtime.Frame) bool {
	pkg := packageOf(f.Function)
	top, _, _ := strings.Cut(pkg, "/")
	switch {
	case !allPoints() || !strings.HasPrefix(f.File, standardSource()): // a module may be named log/kv
		return false
	case pkg == "runtime": // whose call16, call32 and so on make the calls of package reflect
		return strings.HasPrefix(f.Function, "runtime.call") && op != atBegin
	case strings.HasPrefix(f.Function, pkg+".(*pipe).") && (pkg == "io" || pkg == "net"):
		return true
	case op == atLocking: // the others have points of their own, or locks that the hook needs
		return onBehalf(f) &&
			!slices.Contains([]string{"context", "internal", "io", "os", "reflect", "sync", "syscall", "time"}, top)
	case op == atOnce:
		return pkg == "context"
	}
	return (op == atAtomic || op == atMap) && slices.Contains([]string{"database", "expvar", "log", "mime"}, top)
}

// siteOf returns the site of an operation at pc, or nil, methodValue or delegated. With always set, any code has one.
func siteOf(op uint8, pc uintptr, always bool) *site {
	key := uint64(pc)<<8 | uint64(op)
	s, known := sitesByPC[key]
	if known {
		return s
	}
	frame, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	if passesOn(op, frame) {
		s = methodValue
	} else if delegates(op, frame) {
		s = delegated
	} else if pkg := packageOf(frame.Function); (always || anywhere(op, frame.Function) || ownCode(pkg, frame.File)) &&
		(policy.Exempt == nil || !policy.Exempt(frame.Function, frame.File)) {
		place := fmt.Sprintf("%s/%s:%d", pkg, path.Base(frame.File), frame.Line)
		name := place + " " + operations[op]
		if s = sitesByName[name]; s == nil {
			h := fnv.New64a()
			_, _ = h.Write([]byte(name))
			s = &site{place: place, op: operations[op], file: fmt.Sprintf("%s:%d", frame.File, frame.Line), hash: h.Sum64()}
			sitesByName[name] = s
		}
	}
	sitesByPC[key] = s
	return s
}

// anywhere reports whether an operation is a point for an ordinary test in any package. The race detector takes
// writes and logging for synchronization, so without a switch there, it would find all handlers of a server in order.
// The removal of a directory is that of t.TempDir too. A goroutine of the standard library, such as that of a
// deadline, can start late, and find several cases of a select ready.
func anywhere(op uint8, function string) bool {
	pkg := packageOf(function)
	logs := op == atUnlocked && (pkg == "log" || pkg == "log/slog")
	done := op == atSignal && strings.Contains(function, "(*WaitGroup).Go.")
	top, _, _ := strings.Cut(pkg, "/")
	begins := op == atBegin &&
		(slices.Contains([]string{"context", "database", "net"}, top) || strings.HasSuffix(function, "-fm"))
	selects := op == atSelect && (top == "database" || top == "net")
	return allPoints() && (selects || op == atWrite || op == atHandler || op == atRemove || logs || done || begins)
}

// packageOf returns the import path in the name of a function.
func packageOf(function string) string {
	function, _, _ = strings.Cut(function, "[")
	dir, name := path.Split(function)
	name, _, _ = strings.Cut(name, ".")
	if plain, err := url.PathUnescape(name); err == nil { // the linker escapes the dots of "yaml.v3"
		name = plain
	}
	return dir + name
}

// standardSource returns the directory of the standard library, with a final slash. It is empty under -trimpath.
var standardSource = sync.OnceValue(func() string {
	f := runtime.FuncForPC(reflect.ValueOf(debug.SetGCPercent).Pointer())
	file, _ := f.FileLine(f.Entry())
	dir, _, _ := strings.Cut(file, "runtime/debug/")
	return dir
})

// ownCode reports whether a file belongs to the program or its dependencies, and not to Go or mcheck.
func ownCode(pkg, file string) bool {
	generated := file == "" || file == "<autogenerated>" || strings.HasPrefix(path.Base(file), "_cgo_")
	if generated || strings.HasSuffix(file, ".s") || strings.HasPrefix(file, standardSource()) {
		return false
	}
	if pkg == reflect.TypeFor[site]().PkgPath() { // which may be a copy in the user's module
		return strings.HasSuffix(file, "_test.go")
	}
	mcheck := strings.TrimSuffix(reflect.TypeFor[site]().PkgPath(), "simnet")
	rest, ours := strings.CutPrefix(pkg, mcheck)
	top, _, _ := strings.Cut(rest, "/")
	return !ours || strings.HasSuffix(file, "_test.go") ||
		!slices.Contains([]string{"simnet", "lab", "internal", "history", "trace"}, top)
}
