package simnet

import (
	"fmt"
	"hash/fnv"
	"path"
	"runtime"
	"slices"
	"strings"
)

// This file finds the program's call for a point that is reached through other code.

// synchronizes reports whether a frame is in a package whose methods are points.
func synchronizes(f runtime.Frame) bool {
	packages := []string{"sync", "context", "time", "io", "net", "testing"}
	return slices.Contains(packages, packageOf(f.Function)) || inOnceFunc(f) || inHelper(f)
}

// inHelper reports whether a frame is in a standard package that reaches points only in functions that it is given,
// or in sync/atomic, which has the wrappers of Pointer's methods. Inlining gives such frames other names.
func inHelper(f runtime.Frame) bool {
	dir, standard := strings.CutPrefix(path.Dir(f.File), standardSource())
	return standard && slices.Contains([]string{"bytes", "iter", "maps", "slices", "sort", "strings", "sync/atomic"}, dir)
}

// inOnceFunc reports whether a frame is in a result of sync.OnceFunc or the like, which inlining gives another name.
func inOnceFunc(f runtime.Frame) bool { return f.File == standardSource()+"sync/oncefunc.go" }

// onBehalf reports whether a frame of the standard library acts for its caller. Package testing does not: it holds
// locks that the hook needs.
func onBehalf(f runtime.Frame) bool {
	pkg := packageOf(f.Function)
	return strings.HasPrefix(f.File, standardSource()) && pkg != "runtime" && pkg != "testing"
}

// inDisk reports whether a frame belongs to a Disk or to package disk.
func inDisk(f runtime.Frame) bool {
	_, rest, _ := strings.Cut(f.Function, "/mcheck/simnet")
	return strings.HasPrefix(rest, ".(*Disk)") || strings.HasPrefix(rest, ".(*diskFile)") ||
		strings.HasPrefix(rest, "/disk.")
}

// callerOf returns where the running goroutine has called a sequence of frames that are inside. If it has begun with
// them, as that of a context's deadline does, callerOf returns the first, and true.
func callerOf(inside func(runtime.Frame) bool) (pc uintptr, alone bool) {
	var stack [256]uintptr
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

// callersHash identifies the innermost lines of the program on the caller's stack, in any build of it.
func callersHash() string {
	var stack [32]uintptr
	hash := fnv.New64a()
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for frame, _ := frames.Next(); frame.PC != 0; frame, _ = frames.Next() {
		if ownCode(packageOf(frame.Function), frame.File) {
			_, _ = fmt.Fprintln(hash, frame.File, frame.Line)
		}
	}
	return fmt.Sprintf("%x", hash.Sum64())
}
