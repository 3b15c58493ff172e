package toolchain

import (
	"slices"
	"strings"
)

const (
	readsDate      = "if simDates != nil { simDates(sys.GetCallerPC()) }"
	readsFile      = "if simReads != nil { simReads(name) }"
	readsStatistic = "if simMeasures != nil { simMeasures(0) }"
)

// These environment variables make runtime.Caller, by which tests find their fixtures, name the files of a copy. It
// replaces the first directory by the second.
const (
	SourceVariable = "MCHECK_SIM_SOURCE"
	MovedVariable  = "MCHECK_SIM_MOVED"
)

// fileChanges calls a hook before package os changes a file.
func fileChanges() (edits []edit) {
	const system = "file_unix.go file_windows.go"
	for _, in := range []struct{ files, functions, call string }{
		{"file.go root.go", "OpenFile", "if flag&(O_WRONLY|O_RDWR|O_CREATE|O_TRUNC) != 0 { simChanges(@name, false) }"},
		{"file.go root.go", "Mkdir Chmod", "simChanges(@name, false)"},
		{"file.go", "Rename", "simChanges(oldpath, true, newpath)"},
		{"file.go", "File.Chmod", "if f != nil { simChanges(f.name, false) }"},
		{"file_posix.go root.go", "Chtimes Chown Lchown", "simChanges(@name, false)"},
		{"path.go", "RemoveAll", "simChanges(path, true)"},
		{system, "Truncate", "simChanges(name, false)"},
		{system + " root.go", "Remove", "simChanges(@name, true)"},
		{system + " root.go", "Link Symlink", "simChanges(@newname, true)"},
		{"root.go", "MkdirAll RemoveAll", "simChanges(@name, true)"},
		{"root.go", "Rename", "simChanges(@oldname, true, @newname)"},
	} {
		for file := range strings.FieldsSeq(in.files) {
			receiver, dir := "", "" // the latter replaces @
			if file == "root.go" {
				receiver, dir = "Root.", `r.Name()+"/"+`
			}
			text := "if simChanges != nil { " + strings.ReplaceAll(in.call, "@", dir) + " }"
			for function := range strings.FieldsSeq(in.functions) {
				edits = append(edits, edit{"os/" + file, receiver + function, "", text})
			}
		}
	}
	return edits
}

// artefacts tells simnet when an ordinary test would observe the simulator instead of the program: its clock, which
// does not wait for a child process, its allocations, its goroutines or its bubble. The clock does not wait for
// finalizers either, so runtime.GC does.
var artefacts = patch{
	edits: slices.Concat(fileChanges(), []edit{
		{"runtime/extern.go", "Caller", "frame.File", "simMoved($0)"},
		{"os/exec.go", "StartProcess", "startProcess(name, argv, attr)", "simStarted($0)"},
		{"os/exec.go", "Process.Wait", "", "if simChild != nil { defer simChild(p, false) }"},
		{"os/exec.go", "Process.Signal", "", "if simSignals != nil { simSignals() }"},
		{"os/file.go", "OpenFile", "", "if flag&(O_WRONLY|O_TRUNC|O_APPEND) == 0 { " + readsFile + " }"},
		{"os/file.go", "openDir", "", readsFile},
		{"os/types_unix.go", "", "", importSys},
		{"os/types_unix.go", "fileStat.ModTime", "", readsDate},
		{"os/types_windows.go", "", "", importSys},
		{"os/types_windows.go", "fileStat.ModTime", "", readsDate},
		{"runtime/mstats.go", "ReadMemStats", "", "if simMeasures != nil { simMeasures(sys.GetCallerPC()) }"},
		{"runtime/metrics.go", "readMetrics", "", readsStatistic},
		{"runtime/mprof.go", "goroutineProfileWithLabels", "", readsStatistic},
		{"runtime/mstats.go", "", "", importSys},
		{"runtime/sigqueue.go", "sigsend", "Send:", "simSignalled = true; $0"},
		{"time/time.go", "Now", "Local}", "simLocal()}"},
		{"runtime/mfinal.go", "SetFinalizer", "", before(atFinalizer)},
		{"runtime/mcleanup.go", "AddCleanup", "", before(atFinalizer)},
		{"runtime/mgc.go", "GC", "", "if simWhole && simulated(getg()) { defer simFinalize() }"},
		{"runtime/debug.go", "NumGoroutine", "",
			"simPoint(" + atState + ", simsys.GetCallerPC()); if simCounts != nil { return simCounts() }"},
		{"runtime/mprof.go", "Stack", "return n",
			"if n < len(buf) && simDumps != nil && !simCandid { n = simDumps(buf[:n:len(buf)]) }; $0"},
		{"runtime/traceback.go", "goroutineheader", "bubble := gp.bubble; bubble != nil", "$0 && !simHides(gp)"},
		{"runtime/traceback.go", "goroutineheader", `print(" [", status)`, "status = simStatus(gp, status); $0"},
	}),
	files: map[string]string{
		"os/mcheck_child.go": `package os

var simChanges func(name string, entry bool, to ...string)
var simChild func(p *Process, running bool)
var simDates func(pc uintptr)
var simReads func(name string)
var simSignals func()

func simStarted(p *Process, err error) (*Process, error) {
	if simChild != nil && err == nil {
		simChild(p, true)
	}
	return p, err
}
`,
		"time/mcheck_local.go": linked("time", "simIsSimulator() bool") + `
// simLocal keeps the simulator's readings of the clock from racing with a test that sets Local.
func simLocal() *Location {
	if simIsSimulator() {
		return simUnseenLocal()
	}
	return Local
}

//go:norace
func simUnseenLocal() *Location { return Local }
`,
		"runtime/mcheck_artefacts.go": `package runtime

import (
	"internal/stringslite"
	_ "unsafe"
)

var (
	simSignalled bool
	simCandid   bool // the simulator itself calls Stack
	simMeasures func(pc uintptr)
	simDumps    func([]byte) int
	simCounts   func() int
)

func simMoved(file string) string {
	if source := gogetenv("` + SourceVariable + `"); source != "" && stringslite.HasPrefix(file, source) {
		return gogetenv("` + MovedVariable + `") + file[len(source):]
	}
	return file
}

// simIsSimulator reports whether the caller is a hook, the supervisor of a run, or the function of a timer.
//
//go:linkname simIsSimulator
func simIsSimulator() bool {
	gp := getg()
	return gp != gp.m.curg || gp.sim.inHook || gp.sim.quiet > 0
}

// simHides reports whether Stack is printing a goroutine that the program does not expect to be in a bubble.
func simHides(gp *g) bool {
	return getg().writebuf != nil && !simCandid && gp.bubble != nil && gp.bubble == sim.world
}

func simStatus(gp *g, status string) string {
	if simHides(gp) && gp.simBody != nil {
		return "runnable"
	} else if simHides(gp) {
		return stringslite.TrimSuffix(status, " (durable)")
	}
	return status
}

// simPanicking returns the value of a panic that has not been recovered, for which the caller runs deferred calls,
// or with anywhere set, any goroutine.
//
//go:linkname simPanicking
func simPanicking(anywhere bool) (value any) {
	mp := acquirem() // so that no stack moves
	forEachGRace(func(gp *g) {
		if p := gp._panic; p != nil && !p.goexit && !p.recovered && (anywhere || gp == mp.curg) {
			value = p.arg
		}
	})
	releasem(mp)
	return value
}

//go:linkname simCollected
func simCollected() bool { return memstats.numgc > memstats.numforcedgc }

func simFinalize() {
	const patience = 1e9 // a finalizer may wait for the caller
	if fing != nil {
		blockUntilEmptyFinalizerQueue(patience)
	}
	gcCleanups.blockUntilEmpty(patience)
}
`,
	},
}
