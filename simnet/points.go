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
	// sleeps their length doubles, up to a second.
	Patience int
}

var policy PointPolicy

// SetPointPolicy sets the policy of the process. Call it before the first simulation.
func SetPointPolicy(p PointPolicy) { policy = p }

// operations has the names of the points at which the runtime calls the hook, in the runtime's order.
var operations = []string{
	"before send", "before receive", "after receive", "before select", "after select", "before close",
	"before Lock", "after Unlock", "after go", "at Gosched", "after send",
	"before an atomic operation", "before a sync.Map operation", "before a sync.Cond operation", "before Context.Err",
	"before a sync.WaitGroup operation", "before cancel", "before Unlock", "before TryLock",
	"before cancelling a derived context", "before a write", "before an HTTP handler", "before a call of package os",
}

// firstFine is the first of the operations that are not points during a Cluster, whose stalls they would dilute.
const firstFine = 11

// Operations that can be points in the standard library.
const (
	atUnlocked = 7
	atChildren = 19
	atWrite    = 20
	atHandler  = 21
	atFile     = 22
)

// These are set by the files with the build tag simnet_net, if the standard library has the hooks.
var (
	showWaits  = func() {}                  // tracebacks say for how long a goroutine has been blocked
	watchNodes = func(*simulation, bool) {} // the argument says whether nodes may crash

	setProcessors = func(int) {}  // what GOMAXPROCS and NumCPU return in a simulation
	switchInOnce  = func(bool) {} // whether there are points inside sync.Once.Do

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
}

// Only the hook uses these caches.
var (
	sitesByPC   = map[uint64]*site{} // nil for code that is left alone
	sitesByName = map[string]*site{} // inlining gives a site several addresses
)

// siteAt returns the site of an operation that returns to pc, or nil.
func siteAt(op uint8, pc uintptr) *site {
	alone := false // the goroutine runs nothing but package context
	switch {
	case op >= atWrite && !ordinaryProcess():
		return nil
	case op == atChildren:
		pc, alone = callerOf(func(f runtime.Frame) bool { return packageOf(f.Function) == "context" })
	case op == atFile:
		pc, _ = callerOf(onBehalf)
	}
	key := uint64(pc)<<5 | uint64(op)
	s, known := sitesByPC[key]
	if known {
		return s
	}
	frame, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	if pkg := packageOf(frame.Function); (alone || hidesRaces(op, pkg) || ownCode(pkg, frame.File)) &&
		(policy.Exempt == nil || !policy.Exempt(frame.Function, frame.File)) {
		place := fmt.Sprintf("%s/%s:%d", pkg, path.Base(frame.File), frame.Line)
		name := place + " " + operations[op]
		if s = sitesByName[name]; s == nil {
			h := fnv.New64a()
			_, _ = h.Write([]byte(name))
			s = &site{place, operations[op], fmt.Sprintf("%s:%d", frame.File, frame.Line), h.Sum64()}
			sitesByName[name] = s
		}
	}
	sitesByPC[key] = s
	return s
}

// hidesRaces reports whether an operation is a point for an ordinary test in any package. The race detector takes
// writes and logging for synchronization, so without a switch there, it would find all handlers of a server in order.
func hidesRaces(op uint8, pkg string) bool {
	logs := op == atUnlocked && (pkg == "log" || pkg == "log/slog")
	return ordinaryProcess() && (op == atWrite || op == atHandler || logs)
}

// onBehalf reports whether a frame of the standard library acts for its caller. Package testing does not: it holds
// locks that the hook needs.
func onBehalf(f runtime.Frame) bool {
	pkg := packageOf(f.Function)
	return strings.HasPrefix(f.File, standardSource()) && pkg != "runtime" && pkg != "testing"
}

// callerOf returns where the running goroutine has called a sequence of frames that are inside. If it has begun with
// them, as that of a context's deadline does, callerOf returns the first, and true.
func callerOf(inside func(runtime.Frame) bool) (pc uintptr, alone bool) {
	var stack [64]uintptr
	for _, caller := range stack[:runtime.Callers(2, stack[:])] {
		switch frame, _ := runtime.CallersFrames([]uintptr{caller}).Next(); {
		case inside(frame):
			pc = caller
		case pc != 0 && packageOf(frame.Function) == "runtime":
			return pc, true
		case pc != 0:
			return caller, false
		}
	}
	return 0, false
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
	if !strings.HasSuffix(file, ".go") || strings.HasPrefix(file, standardSource()) {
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
